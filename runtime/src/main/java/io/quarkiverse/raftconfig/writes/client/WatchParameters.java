package io.quarkiverse.raftconfig.writes.client;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;

/**
 * The parameters of a watch.
 *
 * @param prefix the beginning of the names; empty for all
 * @param from the last revision that the reader has seen; {@link #SNAPSHOT} to begin with a snapshot
 * @param clusterId as {@link ConfigClient#clusterId}, of the cluster in which the reader has seen that revision; empty if
 *        unknown
 * @param options the options of the first read
 * @param inClearText whether events have secrets in clear text: for the application only
 * @param owners whose history the watch needs, as in {@link PropertyOwners}; null for that of the prefix
 */
public record WatchParameters(String prefix, long from, String clusterId, ReadOptions options, boolean inClearText,
        @Nullable Set<String> owners) {

    private static final long SNAPSHOT = -1;

    public static WatchParameters withSnapshot(String prefix, ReadOptions options) {
        return new WatchParameters(prefix, SNAPSHOT, "", options, false, null);
    }

    /** @throws IllegalArgumentException for a negative revision */
    public static WatchParameters after(long from, String prefix, ReadOptions options) {
        if (from < 0) {
            throw new IllegalArgumentException("a revision must not be negative: " + from);
        }
        return new WatchParameters(prefix, from, "", options, false, null);
    }

    public WatchParameters in(String clusterId) {
        return new WatchParameters(prefix, from, clusterId, options, inClearText, owners);
    }

    WatchParameters withClearText() {
        return new WatchParameters(prefix, from, clusterId, options, true, owners);
    }

    /** For a reader that gets only the names of these owners. */
    public WatchParameters ofOwners(@Nullable Set<String> only) {
        return new WatchParameters(prefix, from, clusterId, options, inClearText, only);
    }

    ClientVisibleState narrow(ClientVisibleState state) {
        return owners == null ? state.narrowedTo(prefix) : state.narrowedTo(owners);
    }

    boolean isOfAnotherCluster(String current) {
        return !clusterId.isEmpty() && !clusterId.equals(current);
    }

    boolean isWithSnapshot() {
        return from == SNAPSHOT;
    }
}
