package io.quarkus.mongodb.panache.common.reactive;

import java.util.function.Supplier;

import io.smallrye.mutiny.Uni;

/** Stands for the class of the extension for MongoDB, which the build knows by its name. */
public final class Panache {
    private Panache() {
    }

    public static <T> Uni<T> withTransaction(Supplier<Uni<T>> work) {
        return work.get();
    }
}
