package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.ReturnAddress;

/** All that can happen to a {@link FollowerProtocol}. */
public sealed interface FollowInput {
    record TimePassed() implements FollowInput {
    }

    /** The connection of {@link FollowEffects.Dial} is open, to this numeric address. */
    record Connected(long link, String address) implements FollowInput {
    }

    /** The numeric addresses of the {@code names} in {@link FollowEffects#resolve}, as far as they were found. */
    record Resolved(List<String> names, List<String> addresses) implements FollowInput {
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

    /** A request of the application of this node, or of one of its followers ({@code FeedProtocol.received}). */
    record Ask(ReturnAddress returnAddress, long timeoutMillis, FeedRequest request) implements FollowInput {
    }

    /**
     * The source has sent a step of a trial. The node keeps this source, because a move would look like a lost instance.
     */
    record TrialInProgress() implements FollowInput {
    }

    /** This node has handed its followers over, and is about to stop. Its source must not count them as lost. */
    record HandedOver() implements FollowInput {
    }

    /** The application of this node has started, or its constraints have changed. They are null until they are known. */
    record ApplicationRuns(ApplicationBuild build, @Nullable BuildConstraints constraints) implements FollowInput {
    }

    /** Whether the application needs a restart, and which of its beans have failed. */
    record ConditionChanged(BuildInstances condition) implements FollowInput {
    }

    /** The current outcome of the application's start. It is reported to the source, and to each later one. */
    record StartChanged(InstanceStart start) implements FollowInput {
    }
}
