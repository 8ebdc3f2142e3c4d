package io.quarkiverse.raftconfig.cluster.node;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.ask.RunningApplications;
import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildConstraints;
import io.quarkiverse.raftconfig.cluster.ask.model.CheckRequest;
import io.quarkiverse.raftconfig.cluster.ask.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.cluster.node.trial.CoordinatedTrial;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;

/**
 * A node that is a member of the cluster, or is to become one: it has the log, and knows the other members and the running
 * applications. Stages fail with {@link RequestFailedException}.
 */
public interface MemberNode extends Node {
    @Override
    default boolean isFollower() {
        return false;
    }

    @Override
    MemberStatus status();

    /** Whether {@link #logMillis} is that of the cluster. After its start, a member first has to learn it from others. */
    boolean knowsLogTime();

    /**
     * How often this node has continued the log's time as the first one after a stop of all nodes. The time in between is
     * missing in {@link #logMillis}.
     */
    int stops();

    /**
     * Changes the cluster, through the leader.
     *
     * @return completes when {@link #status} of this node shows the change, or at the timeout if only the leader knows that
     *         it is made. Fails with the kind {@code OUTCOME_UNKNOWN} if the change was begun and may still be completed, and
     *         with any other if certainly nothing has changed
     */
    <R extends PeerResponse> CompletionStage<R> askLeader(PeerRequest.ToLeader<R> request);

    /**
     * Asks each other application whether it can use new values: one running instance of each build. Takes no time if there is
     * none.
     *
     * @param checkRequest only called if there may be such an application
     * @return completes within {@code timeoutMillis}; never fails
     */
    CompletionStage<CombinedCheckResults> check(Supplier<CheckRequest> checkRequest, boolean isDryRun, long timeoutMillis);

    /** As {@link #check}, for a follower: asks the application on this node too, and shows less of the reasons. */
    CompletionStage<CombinedCheckResults> checkForFollower(Supplier<CheckRequest> checkRequest, boolean isDryRun,
            long timeoutMillis);

    /** The applications on all members and followers. */
    RunningApplications applications();

    /** By build, what its running instances have announced. */
    SortedMap<ApplicationBuild, BuildConstraints> buildConstraints();

    /** Whether another application, or another version of this one, is known to run. */
    boolean knowsOtherBuilds();

    /** Lets instances on all nodes try values before they are written. This member coordinates the trial. */
    CoordinatedTrial startTrial(CoordinatedTrial.Values values);

    /**
     * Why the last trial of a proposal has failed, if this node has learned it since its start; else null.
     *
     * @param proposal its revision
     */
    CoordinatedTrial.@Nullable Failure failedTrial(long proposal);

    /** Whether this node has seen, since its start, the trial that led to {@code revision}. */
    boolean wasTried(Revision revision);

    /**
     * Asks the application on another node.
     *
     * @return the answer of {@link #answerPeers} there; fails with the kind {@code CONFLICT} if the node can't be asked
     */
    CompletionStage<Bytes> askApplication(NodeId node, PeerRequest.ToApplication question);

    /**
     * Sets the function that answers what other nodes ask the application on this one.
     *
     * @param application returns the JSON of {@link PeerResponse.FromApplication}; is called on the loop, and must not block or
     *        throw
     */
    void answerPeers(Function<PeerRequest.ToApplication, CompletionStage<Bytes>> application);

    /** {@link #status}, with every membership that was committed before this call; fails as a linearizable read. */
    CompletionStage<MemberStatus> confirmedStatus(long timeoutMillis);

    /**
     * Waits until {@code revision} is visible on all members that are connected, and their applications have the new values.
     *
     * @return for each member that was done before the timeout, what its application has rejected
     */
    CompletionStage<SortedMap<NodeId, List<RejectedValues>>> awaitOnMembers(long revision, long timeoutMillis);

    /**
     * Delays the stop of this node while the cluster would lose its majority by it, because other voters are not connected. If
     * all connected members are stopping, none of them waits.
     *
     * @return completes when {@link #stop} may be called, at the latest after this time. Never fails
     */
    CompletionStage<Void> delayStop(long timeoutMillis);

    /**
     * Takes a snapshot of the state of this node, unless the newest one has this state.
     *
     * @return the last entry that the newest snapshot covers, once it is durable
     */
    CompletionStage<Position> takeSnapshot(long timeoutMillis);
}
