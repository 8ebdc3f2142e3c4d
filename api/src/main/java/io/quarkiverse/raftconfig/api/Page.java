package io.quarkiverse.raftconfig.api;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** A part of a long list. */
public interface Page<E> {

    List<E> entries();

    /** The parameter {@code after} for the next page; null on the last one. */
    @Nullable
    String next();
}
