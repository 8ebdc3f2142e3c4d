package io.quarkiverse.raftconfig.cluster.node.request;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.LongFunction;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.LogAppender;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.OpenRequests;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.node.membership.MembershipRequests;
import io.quarkiverse.raftconfig.cluster.node.membership.NodeMembership;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.ports.WriteTracer;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.OutcomeCodec;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.raft.Answer;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.Input;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * What a leader does for the callers of all nodes. Each request is answered by its timeout at the latest. A node that does not
 * lead rejects it, and names no other: the node that asked soon has newer information about the leader. Lives on the loop.
 */
final class LeaderService extends NodeComponent {
    private static final String NOT_LEADING = "the receiving node is not the leader";
    private static final String LATE = "the timeout expired";

    private final NodeMembership membership;
    private final int inFlightMax;

    /** Each peer may have as many requests in progress as it allows its own callers: of one kind, whatever it has of others. */
    private final Map<Use, Semaphore> permits = new HashMap<>();
    /** All but writes. */
    private final OpenRequests open;
    private final Set<Transfer> transfers = new LinkedHashSet<>();

    private record Use(NodeId from, Class<? extends PeerRequest> kind) {
    }

    LeaderService(SharedNodeServices services, NodeMembership membership) {
        super(services);
        this.membership = membership;
        this.inFlightMax = services.settings().inFlightMax();
        this.open = new OpenRequests(deadlines);
    }

    /** For a peer. What is to be appended waits for {@link LogAppender#flush}. */
    CompletionStage<PeerResponse> answerPeer(NodeId from, PeerRequest request) {
        Semaphore semaphore = permits.computeIfAbsent(new Use(from, request.getClass()), use -> new Semaphore(inFlightMax));
        if (!semaphore.tryAcquire()) {
            return PeerResponse.failed(RequestFailure.TOO_MANY_REQUESTS, "too many requests of one node are in progress");
        }
        return answer(request).whenComplete((response, failure) -> semaphore.release());
    }

    CompletionStage<PeerResponse> answer(PeerRequest request) {
        if (!host.isLeader()) {
            return PeerResponse.failed(RequestFailure.NO_LEADER, NOT_LEADING);
        }
        return switch (request) {
            case PeerRequest.Propose propose -> write(propose);
            case PeerRequest.ReadIndex read -> read(read);
            case PeerRequest.ChangeMembership(long timeoutMillis, var asked) ->
                change(timeoutMillis, deadline -> membership.requests().begin(asked, node -> true, deadline));
            case PeerRequest.RaiseFeatureLevel(long timeoutMillis, int level) ->
                change(timeoutMillis, deadline -> membership.requests().raiseFeatureLevel(level, deadline));
            case PeerRequest.Join join -> change(join.timeoutMillis(), deadline -> membership.requests().add(join, deadline))
                    .thenApply(response -> response instanceof PeerResponse.Failed ? response : new PeerResponse.Done());
            case PeerRequest.Transfer transfer -> transfer(transfer);
            case PeerRequest.AwaitRevision _,PeerRequest.ToApplication _,PeerRequest.OfFollowers _ ->
                throw new AssertionError("each member answers " + request.getClass());
            case PeerRequest.Stopping _,PeerRequest.InstallSnapshot _,PeerRequest.CompareState _ ->
                throw new AssertionError("the dispatcher answers " + request.getClass());
        };
    }

    /** How many requests are not answered yet, besides writes. */
    int open() {
        return open.size();
    }

    /** To be called when another node leads, or none, or the same in another term. */
    void leaderChanged() {
        List.copyOf(transfers).forEach(Transfer::leaderChanged);
    }

    void failAll(String reason) {
        open.endAll(reason);
    }

    private CompletionStage<PeerResponse> write(PeerRequest.Propose propose) {
        Command command;
        try {
            command = CommandCodec.decode(propose.command().toArray());
        } catch (MalformedStateException e) {
            // Another leader may read it.
            return PeerResponse.failed(RequestFailure.NO_LEADER, "this version can't read the write: " + e.getMessage());
        }
        CompletableFuture<LogAppender.AppliedCommand> applied = appender.propose(command, propose.inputs(),
                loop.nowMillis() + propose.timeoutMillis());
        if (propose.trace() != null) {
            WriteTracer.Span span = services.times().tracer().commit(propose.trace());
            applied = applied.whenComplete((result, failure) -> end(span, result, failure));
        }
        return applied
                .<PeerResponse> thenApply(
                        it -> new PeerResponse.ProposalApplied(it.index(), Bytes.wrap(OutcomeCodec.encode(it.outcome()))))
                .exceptionally(PeerResponse.Failed::of);
    }

    private static void end(WriteTracer.Span span, LogAppender.@Nullable AppliedCommand applied, @Nullable Throwable failure) {
        Outcome result = applied == null ? null : applied.outcome();
        span.end(WorkTimeMetrics.outcome(result, failure), result, applied == null ? 0 : applied.index());
    }

    private CompletionStage<PeerResponse> read(PeerRequest.ReadIndex read) {
        CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
        long ticket = host.awaitAnswer(reply -> answer.complete(reply instanceof Answer.ReadIndex at
                ? new PeerResponse.ReadIndex(at.index())
                : new PeerResponse.Failed(RequestFailure.NO_LEADER,
                        "the receiving node lost its leadership before the read was confirmed")));
        open.add(answer, loop.nowMillis() + read.timeoutMillis(), LATE, reason -> {
            host.forgetAnswer(ticket);
            answer.complete(new PeerResponse.Failed(RequestFailure.NO_LEADER, reason));
        });
        host.feed(new Input.Read(ticket));
        return answer;
    }

    private CompletionStage<PeerResponse> change(long timeoutMillis, LongFunction<MembershipRequests.Attempt> change) {
        long deadlineMillis = loop.nowMillis() + timeoutMillis;
        MembershipRequests.Attempt attempt = change.apply(deadlineMillis);
        open.add(attempt.answer(), deadlineMillis, LATE, attempt::end);
        return attempt.answer();
    }

    private CompletionStage<PeerResponse> transfer(PeerRequest.Transfer request) {
        NodeId to = request.to();
        ReplicaId target = host.core().membership().voters().stream().filter(voter -> voter.node().equals(to)).findFirst()
                .orElse(null);
        if (to != null && target == null) {
            return PeerResponse.failed(RequestFailure.CONFLICT, to + " is not a voter, so it can't lead");
        } else if (target != null && target.equals(host.core().leader())) {
            return CompletableFuture.completedFuture(new PeerResponse.Done());
        }
        Transfer transfer = new Transfer(target);
        long ticket = host.awaitAnswer(transfer::answered);
        open.add(transfer.answer, loop.nowMillis() + request.timeoutMillis(), LATE, reason -> {
            host.forgetAnswer(ticket);
            transfer.fail(RequestFailure.OUTCOME_UNKNOWN, reason);
        });
        host.feed(new Input.Transfer(ticket, target));
        return transfer.answer;
    }

    private final class Transfer {
        private final CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
        private final @Nullable ReplicaId target;

        Transfer(@Nullable ReplicaId target) {
            this.target = target;
        }

        private void answered(Answer given) {
            if (given instanceof Answer.Transferred) {
                // There is a later term.
                transfers.add(this);
                leaderChanged();
            } else if (!host.isLeader()) {
                fail(RequestFailure.NO_LEADER, NOT_LEADING);
            } else if (given instanceof Answer.Refused refused && refused.reason() == Answer.Refusal.TRANSFER_FAILED) {
                fail(RequestFailure.CONFLICT, "no other node took over within an election timeout: the leader is the same");
            } else {
                fail(RequestFailure.CONFLICT, "the leadership can't be transferred now: a change of the members or another "
                        + "transfer is in progress");
            }
        }

        /** The node that was asked to campaign may lose the election. A node that was removed is not informed of the result. */
        private void leaderChanged() {
            ReplicaId leader = host.core().leader();
            if (host.isRemoved()) {
                fail(RequestFailure.NO_LEADER, NOT_LEADING);
            } else if (leader != null && (target == null ? !host.isLeader() : leader.equals(target))) {
                end(new PeerResponse.Done());
            } else if (leader != null) {
                fail(RequestFailure.CONFLICT, leader.node() + " was elected instead: ask again");
            }
        }

        private void fail(RequestFailure kind, String reason) {
            end(new PeerResponse.Failed(kind, reason));
        }

        private void end(PeerResponse response) {
            transfers.remove(this);
            answer.complete(response);
        }
    }
}
