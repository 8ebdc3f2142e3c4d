package io.quarkiverse.raftconfig.properties.command;

/** A log entry that changes the state. {@code CommandCodec} encodes it. */
public sealed interface Command permits StampedCommand, RestorePart {
}
