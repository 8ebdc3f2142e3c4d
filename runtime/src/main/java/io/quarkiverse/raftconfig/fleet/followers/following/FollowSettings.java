package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Settings of a node that follows.
 *
 * @param addresses of the members' ports for followers, or of other nodes that serve. The host resolves names. Without
 *        any, the node never gets a state
 * @param address at which this node serves others; null if it doesn't
 * @param redialMillisMax the longest random delay before a new attempt, after several that have failed
 * @param moveMillisMin the node moves to another source after a random time from this one
 * @param moveMillisMax to this one
 */
public record FollowSettings(List<String> addresses, @Nullable String address,
        long redialMillisMax, long moveMillisMin, long moveMillisMax) {

    private static final long MINUTE = 60_000;

    public FollowSettings {
        addresses = List.copyOf(addresses);
    }

    public static FollowSettings of(List<String> addresses, @Nullable String address) {
        return new FollowSettings(addresses, address, 10_000, 30 * MINUTE, 60 * MINUTE);
    }
}
