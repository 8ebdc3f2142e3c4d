package io.quarkiverse.raftconfig.writes.client;

import io.quarkiverse.raftconfig.ReadOptions;

/**
 * The parameters of a watch.
 *
 * @param prefix the beginning of the names; empty for all
 * @param from the last revision that the reader has seen; {@link #SNAPSHOT} to begin with a snapshot
 * @param clusterId as {@link ConfigClient#clusterId}, of the cluster in which the reader has seen that revision; empty if
 *        unknown
 * @param options the options of the first read
 * @param inClearText whether events have secrets in clear text: for the application only
 */
public record WatchParameters(String prefix, long from, String clusterId, ReadOptions options, boolean inClearText) {

    private static final long SNAPSHOT = -1;

    public static WatchParameters withSnapshot(String prefix, ReadOptions options) {
        return new WatchParameters(prefix, SNAPSHOT, "", options, false);
    }

    /** @throws IllegalArgumentException for a negative revision */
    public static WatchParameters after(long from, String prefix, ReadOptions options) {
        if (from < 0) {
            throw new IllegalArgumentException("a revision must not be negative: " + from);
        }
        return new WatchParameters(prefix, from, "", options, false);
    }

    public WatchParameters in(String clusterId) {
        return new WatchParameters(prefix, from, clusterId, options, inClearText);
    }

    WatchParameters withClearText() {
        return new WatchParameters(prefix, from, clusterId, options, true);
    }

    boolean isOfAnotherCluster(String current) {
        return !clusterId.isEmpty() && !clusterId.equals(current);
    }

    boolean isWithSnapshot() {
        return from == SNAPSHOT;
    }
}
