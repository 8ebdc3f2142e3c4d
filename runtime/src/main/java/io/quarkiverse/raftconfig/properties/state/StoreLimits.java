package io.quarkiverse.raftconfig.properties.state;

/**
 * The limits of the store.
 *
 * @param properties the most properties, {@code quarkus.raft-config.limits.properties}
 * @param bytes the most bytes, as {@link PublishedState#sizeBytes} counts them, {@code quarkus.raft-config.limits.state-size}
 */
public record StoreLimits(int properties, long bytes) {
    public static final StoreLimits DEFAULTS = new StoreLimits(10_000, 16 << 20);
}
