package io.quarkiverse.raftconfig.properties.command;

/**
 * The limits of the store.
 *
 * @param properties the most properties, {@code quarkus.raft-config.limits.properties}
 * @param bytes the most bytes, as {@code PublishedState.sizeBytes} counts them, {@code quarkus.raft-config.limits.state-size}
 * @param applicationBytes the most of these for the own properties of one application, with their plans and proposals,
 *        {@code quarkus.raft-config.limits.application-size}
 */
public record StoreLimits(int properties, long bytes, long applicationBytes) {

    public static final long UNLIMITED = Long.MAX_VALUE;
    public static final StoreLimits DEFAULTS = new StoreLimits(10_000, 16 << 20);

    public StoreLimits(int properties, long bytes) {
        this(properties, bytes, UNLIMITED);
    }
}
