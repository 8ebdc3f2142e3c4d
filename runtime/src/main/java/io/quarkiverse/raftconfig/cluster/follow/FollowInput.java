package io.quarkiverse.raftconfig.cluster.follow;

/** All that can happen to a {@link FollowerProtocol}. */
public sealed interface FollowInput {
    record TimePassed() implements FollowInput {
    }

    /** The connection of {@link FollowEffects.Dial} is open. */
    record Connected(long link) implements FollowInput {
    }

    /** A frame of the source. */
    record Received(long link, FeedFrame frame) implements FollowInput {
    }

    /** The connection has failed or ended, or delivered a malformed frame. */
    record Closed(long link) implements FollowInput {
    }

    /** Nothing listens at the address of a {@link FollowEffects.Dial}, so the attempt has cost no other node anything. */
    record Unreachable(long link) implements FollowInput {
    }

    /** A request of the application of this node, or of one of its followers ({@link FeedProtocol#received}). */
    record Ask(ReturnAddress returnAddress, long timeoutMillis, FeedRequest request) implements FollowInput {
    }
}
