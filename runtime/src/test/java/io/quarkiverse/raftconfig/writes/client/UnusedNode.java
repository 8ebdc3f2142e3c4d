package io.quarkiverse.raftconfig.writes.client;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.ConnectedFollowers;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.trials.host.PastTrials;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;

/** What the client does not ask a node for. */
abstract class UnusedNode implements MemberNode, Fleet {

    /** Calls wait on the real clock, and a stall of the machine must not end them. */
    TimeLimits limits = new TimeLimits(10);

    @Override
    public Node node() {
        return this;
    }

    @Override
    public @Nullable TokenScope scope() {
        return null;
    }

    @Override
    public CompletionStage<List<Bytes>> send(Predicate<NodeId> members, Bytes message, boolean isForWrite, long timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Executor workers() {
        return ForkJoinPool.commonPool();
    }

    @Override
    public Executor retrying(Executor threads) {
        return threads;
    }

    @Override
    public TimeLimits limits() {
        return limits;
    }

    @Override
    public CompletionStage<Void> firstState() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> caughtUp() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void runs(QueryableApplication application) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ConnectedFollowers followers() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<FeedResponse.Awaited> awaitOnFollowers(long revision, long timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int writesInProgress() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int readsInProgress() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> stop(long timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Bytes> askApplication(NodeId node, PeerRequest.ToApplication question) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void answerPeers(Function<PeerRequest.ToApplication, CompletionStage<Bytes>> application) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<MemberStatus> confirmedStatus(long timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<SortedMap<NodeId, List<RejectedValues>>> awaitOnMembers(long revision, long timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> delayStop(long timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Position> takeSnapshot(long timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public PastTrials pastTrials() {
        return PastTrials.NONE;
    }

    @Override
    public CompletionStage<Void> reportStart(InstanceStart start) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void reportConstraints(BuildConstraints buildConstraints) {
        throw new UnsupportedOperationException();
    }
}
