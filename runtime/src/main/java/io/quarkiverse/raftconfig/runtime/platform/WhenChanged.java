package io.quarkiverse.raftconfig.runtime.platform;

import java.util.function.Consumer;

/** Leaves an object as Quarkus or the application has set it up, until its settings differ from those of the start. */
final class WhenChanged<T> implements Consumer<T> {
    private final Consumer<T> applier;
    private T used;

    WhenChanged(T atStart, Consumer<T> applier) {
        this.used = atStart;
        this.applier = applier;
    }

    @Override
    public synchronized void accept(T value) {
        if (!value.equals(used)) {
            applier.accept(value);
            used = value;
        }
    }
}
