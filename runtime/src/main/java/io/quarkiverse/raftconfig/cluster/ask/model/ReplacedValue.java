package io.quarkiverse.raftconfig.cluster.ask.model;

import org.jspecify.annotations.Nullable;

/**
 * The deployed value that an application uses now, and that a write replaces (ADR 0121).
 *
 * @param value null if it is hidden, or too long to be sent
 * @param source for people: the name of a file, or of another config source
 * @param isOverride whether somebody has set it for this deployment, so that it overrides the packaged files and the defaults
 */
public record ReplacedValue(@Nullable String value, String source, boolean isOverride) {

    public ReplacedValue {
        value = value == null || value.length() > ApplicationCodec.TEXT_LENGTH_MAX ? null : value;
    }
}
