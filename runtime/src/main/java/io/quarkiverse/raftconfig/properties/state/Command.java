package io.quarkiverse.raftconfig.properties.state;

/** A log entry that changes the state. {@link CommandCodec} encodes it. */
public sealed interface Command permits StampedCommand, RestorePart {
}
