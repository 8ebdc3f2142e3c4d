package io.quarkiverse.raftconfig.writes.client;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ask.ConnectedFollowers;
import io.quarkiverse.raftconfig.cluster.ask.QueryableApplication;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildConstraints;
import io.quarkiverse.raftconfig.cluster.ask.model.InstanceStart;
import io.quarkiverse.raftconfig.cluster.follow.FeedResponse;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.trial.CoordinatedTrial;
import io.quarkiverse.raftconfig.cluster.node.trial.PastTrials;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;

/** What the client does not ask a node for. */
abstract class UnusedNode implements MemberNode {

    /** Calls wait on the real clock, and a stall of the machine must not end them. */
    TimeLimits limits = new TimeLimits(10);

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
    public CoordinatedTrial startTrial(CoordinatedTrial.Values values) {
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
