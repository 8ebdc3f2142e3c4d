package io.quarkiverse.raftconfig.api.properties;

import org.jspecify.annotations.Nullable;

/** Has a value, or hides one. */
public interface Valued {

    /** Null if it is {@link #masked}, and for a removal. */
    @Nullable
    String value();

    boolean masked();

    /** False for a removal. */
    default boolean hasValue() {
        return value() != null || masked();
    }
}
