package io.quarkiverse.raftconfig.cluster.node;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MessageReceiver;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;

/**
 * A node that is a member of the cluster, or is to become one: it has the log, and knows the other members. Stages fail with
 * {@link RequestFailedException}.
 */
public interface MemberNode extends Node {
    @Override
    default boolean isFollower() {
        return false;
    }

    @Override
    MemberStatus status();

    /**
     * How often all nodes were stopped and this node was the first to continue the log's time. That time does not
     * count the time during such a stop.
     */
    int stops();

    /**
     * Changes the cluster, through the leader.
     *
     * @return completes when {@link #status} of this node shows the change, or at the timeout if only the leader knows that
     *         it is made. Fails with the kind {@code OUTCOME_UNKNOWN} if the change was begun and may still be completed, and
     *         with any other if certainly nothing has changed
     */
    <R extends PeerResponse> CompletionStage<R> askLeader(PeerRequest.ToLeader<R> request, OnHungDisk onHungDisk);

    default <R extends PeerResponse> CompletionStage<R> askLeader(PeerRequest.ToLeader<R> request) {
        return askLeader(request, OnHungDisk.WAIT);
    }

    /**
     * Sends a message whose meaning this node does not know to the {@link MessageReceiver} of other members.
     *
     * @param isForWrite whether a write waits for the answers. Such messages have a limit of their own, and others count as
     *        reads
     * @return the answers that arrive in time
     */
    CompletionStage<List<Bytes>> send(Predicate<NodeId> members, Bytes message, boolean isForWrite, long timeoutMillis);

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

    /** {@link #status}, with every membership that was committed before this call; fails as a read over HTTP. */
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
