package io.quarkiverse.raftconfig.cluster.node;

import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ask.Application;
import io.quarkiverse.raftconfig.cluster.ask.Followers;
import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Caveats;
import io.quarkiverse.raftconfig.cluster.ask.model.Inquiry;
import io.quarkiverse.raftconfig.cluster.ask.model.Instances;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdicts;
import io.quarkiverse.raftconfig.cluster.follow.Reply;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.properties.state.Command;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.Scope;
import io.quarkiverse.raftconfig.properties.state.StampedCommand;

/**
 * The node of this process: a member ({@link RaftNode}), or a follower. Its methods can be called from any thread and never
 * block; stages complete on the loop.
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

    /** @param verdicts on a follower, gets those of the applications that the member has asked */
    default CompletionStage<Outcome> propose(Command command, long timeoutMillis, Consumer<Verdicts> verdicts) {
        return propose(command, timeoutMillis);
    }

    /**
     * Completes when {@link #state} shows every write that was acknowledged, by any node, before this call. Fails with
     * {@link RequestFailedException}: of kind {@code NO_LEADER} if no leader confirms this in time, and of kind
     * {@code TOO_MANY_REQUESTS} if there are too many reads.
     */
    CompletionStage<PublishedState> readLinearizable(long timeoutMillis);

    /**
     * As {@link #readLinearizable}, for a dry run of {@code write}. Members accept only some writes of a follower, so this also
     * fails as {@link #propose} would: of kind {@code CONFLICT}.
     *
     * @param verdicts as in {@link #propose(Command, long, Consumer)}
     */
    default CompletionStage<PublishedState> readForDryRun(StampedCommand write, long timeoutMillis,
            Consumer<Verdicts> verdicts) {
        return readLinearizable(timeoutMillis);
    }

    /** Sets the application on this node, which other nodes may ask from now on whether it can use new values. */
    void runs(Application application);

    /**
     * Asks each other application whether it can use new values: one running instance of each build. Takes no time if there is
     * none. On a follower it asks nobody, because members do that for its writes.
     *
     * @param inquiry only called if there may be such an application
     * @return completes within {@code timeoutMillis}; never fails
     */
    CompletionStage<Verdicts> check(Supplier<Inquiry> inquiry, boolean isDryRun, long timeoutMillis);

    /** Announces what writes must know about the application on this node. Called before {@link #runs}, and after changes. */
    default void reportCaveats(Caveats caveats) {
    }

    /** By build, what its running instances have announced. A follower knows none. */
    default SortedMap<Build, Caveats> caveats() {
        return Collections.emptySortedMap();
    }

    /** On a follower, reports to the members whether the application needs a restart, and which beans have failed. */
    default void reportCondition(Instances condition) {
    }

    /** Whether another running application is known to have {@code profile}. A follower knows none. */
    default boolean isProfileOfAnother(String profile) {
        return false;
    }

    /** Whether another application or version may have the stored values. Always on a follower: it does not know the others. */
    default boolean mayMeetOtherBuilds() {
        return true;
    }

    /** Completes when this node has applied {@code revision}; fails as {@link #readLinearizable}. */
    CompletionStage<PublishedState> awaitRevision(long revision, long timeoutMillis);

    /** Whether this node follows the cluster, and is not a member. That never changes while it runs. */
    default boolean isFollower() {
        return cluster() == null;
    }

    /** What this node gets, if it follows with a token for one application; otherwise null. */
    default @Nullable Scope scope() {
        return null;
    }

    /** What only a member can do; null on a follower. */
    @Nullable
    Cluster cluster();

    /** The state as applied: one volatile read. */
    PublishedState state();

    /**
     * The log's time that the next write would get, as far as this node knows, in milliseconds since 1970. Idempotency keys
     * expire by it.
     */
    long logMillis();

    /**
     * How often this node has continued the log's time as the first one after a stop of all nodes. The time in between is
     * missing in {@link #logMillis}.
     */
    int stops();

    /** Whether {@link #logMillis} is that of the cluster. After its start, a member first has to learn it from others. */
    boolean knowsLogTime();

    /** Milliseconds since 1970, by a clock that may be wrong. */
    long wallClockMillis();

    /** As far as this node knows them. */
    default Clocks clocks() {
        return new Clocks(Instant.ofEpochMilli(wallClockMillis()), logMillis());
    }

    /** Monotonic milliseconds, by which this node measures timeouts. */
    long nowMillis();

    TimeLimits limits();

    /** As of the last change: one volatile read. */
    NodeStatus status();

    /**
     * For how long no member has confirmed that {@link #state} is the current one, on a follower; 0 on a member.
     * Without a state, the time since the start.
     */
    long ageMillis();

    /** Those of this node only. */
    Followers followers();

    /** As {@link Followers#await}, for the followers of all members that can be reached. */
    CompletionStage<Reply.Awaited> awaitOnFollowers(long revision, long timeoutMillis);

    /** How many writes and changes of the cluster wait for their outcome. */
    int writesInProgress();

    /** How many reads wait for a leader or for a revision. */
    int readsInProgress();

    /** @param listener is notified of every change from now on */
    void addListener(NodeListener listener);

    /**
     * Stops this node in order: it accepts no new requests, waits briefly for those in progress, disconnects, and closes the
     * store. It stays a member. A second call has no effect and returns the same stage.
     *
     * @return completes on the loop when all is closed; fails with a {@link java.util.concurrent.TimeoutException} if that
     *         takes longer
     */
    CompletionStage<Void> stop(long timeoutMillis);
}
