package io.quarkiverse.raftconfig.properties.command;

import java.time.Duration;

/**
 * The limits of the history.
 *
 * @param revisions the most revisions, {@code quarkus.raft-config.history.revisions}
 * @param ageMillis how long a revision is kept, {@code quarkus.raft-config.history.age}
 * @param bytes the most bytes, as {@link History#sizeBytes()} counts them; the newest revision is kept even if it is larger
 */
public record HistoryLimits(int revisions, long ageMillis, long bytes) {

    public static final HistoryLimits DEFAULTS = new HistoryLimits(1_000, Duration.ofDays(30).toMillis(),
            StoreLimits.DEFAULTS.bytes());

    /** Deletes the history. Replicas then also delete their earlier snapshots and log. */
    public static final HistoryLimits NOTHING = new HistoryLimits(0, 0, 0);

    public HistoryLimits {
        if (revisions < 0 || ageMillis < 0 || bytes < 0) {
            throw new IllegalArgumentException("a limit of the history is not negative: " + revisions + ", " + ageMillis
                    + ", " + bytes);
        }
    }
}
