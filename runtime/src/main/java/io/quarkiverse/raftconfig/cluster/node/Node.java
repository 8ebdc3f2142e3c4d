package io.quarkiverse.raftconfig.cluster.node;

import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ask.ConnectedFollowers;
import io.quarkiverse.raftconfig.cluster.ask.KnownApplications;
import io.quarkiverse.raftconfig.cluster.ask.QueryableApplication;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildConstraints;
import io.quarkiverse.raftconfig.cluster.ask.model.InstanceStart;
import io.quarkiverse.raftconfig.cluster.follow.FeedResponse;
import io.quarkiverse.raftconfig.cluster.node.trial.PastTrials;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.properties.state.Command;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/**
 * What the node of this process does in both roles. It is a {@link MemberNode} or a {@code FollowerNode}, which add what only
 * one role can do. Its methods can be called from any thread and never block; stages complete on the loop.
 */
public interface Node {
    /** Completes when the peer port is open and there is a state to show; fails if the start fails. */
    CompletionStage<Void> firstState();

    /** Completes when {@link NodeStatus#caughtUp} holds for the first time; fails as {@link #firstState}. */
    CompletionStage<Void> caughtUp();

    /**
     * Writes, through the leader.
     *
     * @return completes when the command is applied on this node too; if only the leader has applied it, at the timeout, or at
     *         once if this node was removed from the cluster; fails with {@link RequestFailedException}
     */
    CompletionStage<Outcome> propose(Command command, long timeoutMillis);

    /** As the other method, which waits for a disk that hangs. Only a member has a disk. */
    default CompletionStage<Outcome> propose(Command command, long timeoutMillis, OnHungDisk onHungDisk) {
        return propose(command, timeoutMillis);
    }

    /**
     * Completes when {@link #state} shows every write that was acknowledged, by any node, before this call. Fails with
     * {@link RequestFailedException}: of kind {@code NO_LEADER} if no leader confirms this in time, and of kind
     * {@code TOO_MANY_REQUESTS} if there are too many reads.
     */
    CompletionStage<PublishedState> readLinearizable(long timeoutMillis);

    /** As the other method, which waits for a disk that hangs. Only a member has a disk. */
    default CompletionStage<PublishedState> readLinearizable(long timeoutMillis, OnHungDisk onHungDisk) {
        return readLinearizable(timeoutMillis);
    }

    /** Sets the application on this node, which other nodes may ask from now on whether it can use new values. */
    void runs(QueryableApplication application);

    /** Announces what writes must know about the application on this node. Called before {@link #runs}, and after changes. */
    void reportConstraints(BuildConstraints buildConstraints);

    /**
     * Reports to the members the current outcome of the start of the application on this node.
     *
     * @return completes when the report is sent, or can't be sent now
     */
    CompletionStage<Void> reportStart(InstanceStart start);

    /** Completes when this node has applied {@code revision}; fails as {@link #readLinearizable}. */
    CompletionStage<PublishedState> awaitRevision(long revision, long timeoutMillis);

    /** As the other method, which waits for a disk that hangs. Only a member has a disk. */
    default CompletionStage<PublishedState> awaitRevision(long revision, long timeoutMillis, OnHungDisk onHungDisk) {
        return awaitRevision(revision, timeoutMillis);
    }

    /** Whether this node follows the cluster, and is not a member. That never changes while it runs. */
    boolean isFollower();

    /** Which properties this node gets, if it follows with a token for one application; null if it gets all. */
    @Nullable
    TokenScope scope();

    /** The state as applied: one volatile read. */
    PublishedState state();

    /**
     * The log's time that the next write would get, as far as this node knows, in milliseconds since 1970. Idempotency keys
     * expire by it.
     */
    long logMillis();

    /** Whether {@link #logMillis} is that of the cluster. A member learns it after its start; a follower only estimates it. */
    boolean knowsLogTime();

    /** Milliseconds since 1970, by a clock that may be wrong. */
    long wallClockMillis();

    /** The wall clock and the log's time, as far as this node knows them. */
    default Clocks clocks() {
        return new Clocks(Instant.ofEpochMilli(wallClockMillis()), logMillis());
    }

    /** Monotonic milliseconds, by which this node measures timeouts. */
    long nowMillis();

    TimeLimits limits();

    /** As {@link NodeExecutors#workers}. They never reject a task. */
    Executor workers();

    /** As {@link NodeEventLoop#retrying}. */
    Executor retrying(Executor threads);

    /** The status after the last change. */
    NodeStatus status();

    KnownApplications knownApplications();

    PastTrials pastTrials();

    /** The followers of this node, without those of other members. */
    ConnectedFollowers followers();

    /** As {@link ConnectedFollowers#await}, for the followers of all members that can be reached. */
    CompletionStage<FeedResponse.Awaited> awaitOnFollowers(long revision, long timeoutMillis);

    /** How many writes and changes of the cluster wait for their outcome. */
    int writesInProgress();

    /** How many reads wait for a leader or for a revision. */
    int readsInProgress();

    /** @param listener is notified of every change from now on */
    void addListener(NodeListener listener);

    /**
     * Stops this node in order: it accepts no new requests, waits briefly for those in progress, disconnects, and closes the
     * store. A member stays a member. A second call has no effect and returns the same stage.
     *
     * @return completes on the loop when all is closed; fails with a {@link java.util.concurrent.TimeoutException} if that
     *         takes longer
     */
    CompletionStage<Void> stop(long timeoutMillis);
}
