package io.quarkiverse.raftconfig.cluster.node.request;

import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.CoreHost;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.node.membership.NodeMembership;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.WriteTracer;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * All requests of this node's callers and of its peers. What only a leader can do goes through {@link LeaderCalls} to the
 * {@link LeaderService} of this node or of another; then the caller waits until this node shows the result too, or until the
 * deadline. Lives on the loop.
 */
public final class NodeRequests extends NodeComponent {
    private final Supplier<MemberStatus> status;
    private final LeaderService service;
    private final LeaderCalls calls;
    private final LinearizableReads reads;
    private final MemberQueryService memberQueries;
    private final HungDiskGate gate;
    private final FeatureLevelGate levelGate;

    /** @param status of this node, as any thread sees it */
    public NodeRequests(SharedNodeServices services, NodeMembership membership, Supplier<MemberStatus> status,
            BooleanSupplier isDiskSilent) {
        super(services);
        this.status = status;
        this.service = new LeaderService(services, membership);
        this.calls = new LeaderCalls(services);
        this.reads = new LinearizableReads(services, calls, new ReadIndex());
        this.memberQueries = new MemberQueryService(services);
        this.gate = new HungDiskGate(() -> isDiskSilent.getAsBoolean() && host.otherLeader() != null);
        this.levelGate = new FeatureLevelGate(services);
    }

    /** @param span the caller ends it */
    public CompletionStage<Outcome> write(Command command, CheckInputs inputs, WriteTracer.Span span, long deadlineMillis,
            OnHungDisk onHungDisk) {
        availability.mustServe();
        mustBeMember();
        gate.admit(onHungDisk);
        return calls.ask(new WriteToLeader(services, levelGate, command, inputs, span), deadlineMillis)
                .thenCompose(result -> gate
                        .limitWait(awaiter.untilIndex(host.isRemoved() ? 0 : result.index(), deadlineMillis), onHungDisk)
                        .thenApply(reason -> result.outcome()));
    }

    /** Completes with a state that has every write that was acknowledged, by any node, before this call. */
    public CompletionStage<PublishedState> read(long deadlineMillis, OnHungDisk onHungDisk) {
        availability.mustServe();
        mustBeMember();
        gate.admit(onHungDisk);
        return gate.limitRead(reads.begin(deadlineMillis), onHungDisk).thenApply(confirmed -> applier.published());
    }

    /** As {@link #read}, also while this node rejects the reads of its callers. */
    public CompletionStage<PublishedState> confirm(long deadlineMillis) {
        return reads.begin(deadlineMillis).thenApply(confirmed -> applier.published());
    }

    public CompletionStage<PublishedState> awaitRevision(long revision, long deadlineMillis, OnHungDisk onHungDisk) {
        availability.mustServe();
        if (applier.published().revision() < revision) {
            mustBeMember();
        }
        return gate.limitWait(awaiter.untilRevision(revision, deadlineMillis), onHungDisk).thenApply(reason -> {
            if (reason != null) {
                throw new RequestFailedException(RequestFailure.NO_LEADER,
                        "this node did not reach the revision: " + reason);
            }
            return applier.published();
        });
    }

    /** What each member answers for itself. */
    public MemberQueryService memberQueries() {
        return memberQueries;
    }

    /** Completes when the status of this node shows the change too. */
    public <R extends PeerResponse> CompletionStage<R> askLeader(PeerRequest.ToLeader<R> request, long deadlineMillis,
            OnHungDisk onHungDisk) {
        availability.mustTakePart();
        gate.admit(onHungDisk);
        return calls
                .ask((leader, leftMillis) -> ask(leader, request.within(leftMillis), leftMillis, request.responseType()),
                        deadlineMillis)
                .thenCompose(response -> gate.limitWait(
                        awaiter.until(() -> host.isRemoved() || request.isShownBy(status.get(), response), deadlineMillis),
                        onHungDisk)
                        .thenApply(reason -> response));
    }

    /** For a peer. What is to be appended waits for {@link #flush}. */
    public CompletionStage<PeerResponse> answer(ReplicaId from, PeerRequest request) {
        return switch (request) {
            case PeerRequest.AwaitRevision question -> memberQueries.answer(question);
            case PeerRequest.ToApplication question -> memberQueries.answer(question);
            case PeerRequest.OfFollowers question -> memberQueries.answer(from.node(), question);
            case PeerRequest.Join join when !host.isLeader() -> passOn(join);
            default -> service.answerPeer(from.node(), request);
        };
    }

    /** Brings the request of a node that is not a member yet to the leader. */
    private CompletionStage<PeerResponse> passOn(PeerRequest.Join join) {
        return calls.ask((leader, leftMillis) -> ask(leader, new PeerRequest.Join(leftMillis, join.replica(), join.address()),
                leftMillis, PeerResponse.Done.class), loop.nowMillis() + join.timeoutMillis())
                .<PeerResponse> thenApply(done -> done).exceptionally(PeerResponse.Failed::of);
    }

    /** To be called after the requests of one turn of the loop: what they need is asked for together. */
    public void flush() {
        appender.flush();
        reads.ask();
    }

    /** There may be a way to the leader again. */
    public void tryAgain() {
        calls.tryAgain();
        reads.ask();
    }

    /** To be called when another node leads, or none, or the same in another term. */
    public void leaderChanged() {
        service.leaderChanged();
        tryAgain();
        gate.update();
    }

    /** To be called when the disk does not answer any more, or does again. */
    public void diskChanged() {
        gate.update();
    }

    /** The cluster has removed this node: it does not receive what is decided from now on. */
    public void removed() {
        endWaits(CoreHost.REMOVED);
    }

    /**
     * Ends reads, and what waits for a leader or for the state of this node. Other requests that a leader has still get their
     * answers.
     */
    public void endWaits(String reason) {
        awaiter.endAll(reason);
        reads.failAll(reason);
        calls.failWaiting(reason);
    }

    public void failAll(String reason) {
        awaiter.endAll(reason);
        reads.failAll(reason);
        calls.failAll(reason);
        service.failAll(reason);
        appender.failAll(reason);
    }

    /** How many requests of this node's own callers are not answered yet. */
    public int openCalls() {
        return calls.open() + reads.open() + awaiter.open();
    }

    /** How many reads nothing but a timeout will answer; there should be none. */
    public int forgottenReads() {
        return reads.forgotten();
    }

    /** How many requests this node works on as the leader. */
    public int openAsLeader() {
        return service.open() + appender.open();
    }

    /** A removed node receives no new entries: it rejects at once, so that the client soon asks another node. */
    private void mustBeMember() {
        if (host.isRemoved()) {
            throw new RequestFailedException(RequestFailure.NO_LEADER, CoreHost.REMOVED);
        }
    }

    /** @param leader null for this node */
    private <R extends PeerResponse> CompletionStage<R> ask(@Nullable NodeId leader, PeerRequest request, long timeoutMillis,
            Class<R> type) {
        return (leader == null ? service.answer(request) : transport.request(leader, request, timeoutMillis))
                .thenApply(response -> LeaderCalls.resultOf(response, type));
    }

    private final class ReadIndex implements LeaderCalls.Question<Long> {
        /** If an answer is lost, all later reads wait too, so the leader is soon asked again. */
        private final long answerMillisMax = 2L * services.settings().raft().electionTimeoutMillis();

        @Override
        public CompletionStage<Long> ask(@Nullable NodeId leader, long timeoutMillis) {
            long answerMillis = Math.min(timeoutMillis, answerMillisMax);
            return NodeRequests.this.ask(leader, new PeerRequest.ReadIndex(answerMillis), answerMillis,
                    PeerResponse.ReadIndex.class).thenApply(PeerResponse.ReadIndex::index);
        }

        @Override
        public boolean isRepeatable() {
            return true;
        }
    }
}
