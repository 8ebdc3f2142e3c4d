package io.quarkiverse.raftconfig.cluster.node.request;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.CoreHost;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.ReschedulableTimer;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.node.host.ThresholdTaskQueue;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Quorum;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

/**
 * Sends the requests of this node's callers to the leader, which may be this node: writes ({@link WriteToLeader}), reads and
 * changes of the members. If the leader changes, it sends a request again, but only if that can't apply it twice.
 *
 * <pre>
 *            ┌──── certainly not done, or harmless to repeat ────┐
 *            v                                                   │
 *         WAITING ─────── a leader is known ───────→ ASKED ──────┤
 *            │                                                   ├─ rejected → fails with the reason
 *            └─ timeout → NO_LEADER, or OUTCOME_UNKNOWN          └─ done     → completes
 *                         if an earlier attempt may have succeeded
 * </pre>
 *
 * A leader that is asked answers by the deadline of the caller. Lives on the loop.
 */
final class LeaderCalls extends NodeComponent {
    private final int retryMillis;
    private final Set<Call<?>> open = new LinkedHashSet<>();
    private final Set<Call<?>> waiting = new LinkedHashSet<>();
    private final ReschedulableTimer retry;

    /** What a leader is asked for. */
    interface Question<T> {
        /**
         * Asks once.
         *
         * @param leader null for this node
         * @param timeoutMillis after which the stage is done at the latest
         * @return fails with {@link RequestFailedException}, or as {@link PeerTransport#request}
         */
        CompletionStage<T> ask(@Nullable NodeId leader, long timeoutMillis);

        /** Whether asking twice has the same effect as asking once. */
        default boolean isRepeatable() {
            return false;
        }

        /** Whether {@code result} is the outcome even if an earlier attempt may have succeeded. */
        default boolean isConclusive(T result) {
            return true;
        }
    }

    LeaderCalls(SharedNodeServices services) {
        super(services);
        this.retryMillis = services.settings().raft().heartbeatIntervalMillis();
        this.retry = new ReschedulableTimer(loop, this::tryAgain);
    }

    /**
     * @param deadlineMillis on the clock of {@link NodeEventLoop#nowMillis}
     * @return fails with {@link RequestFailedException}: of kind {@code OUTCOME_UNKNOWN} if it may have been done, or may
     *         yet be; of any other if it was certainly not done
     */
    <T> CompletableFuture<T> ask(Question<T> question, long deadlineMillis) {
        Call<T> call = new Call<>(question, deadlineMillis);
        open.add(call);
        call.send();
        return call.answer;
    }

    /** The result in {@code response}, unless it is a failure. */
    static <R extends PeerResponse> R resultOf(PeerResponse response, Class<R> type) {
        if (response instanceof PeerResponse.Failed failed) {
            throw new RequestFailedException(failed.kind(), failed.reason());
        }
        if (!type.isInstance(response)) {
            throw new RequestFailedException(RequestFailure.OUTCOME_UNKNOWN, "the answer is of another kind");
        }
        return type.cast(response);
    }

    /** Adds what the operator can do, if too few voters are connected for an election. */
    String withCause(String reason) {
        Membership membership = host.core().membership();
        Predicate<ReplicaId> isReached = it -> it.equals(self) || transport.isConnected(it);
        if (membership.isBlank() || Quorum.hasMajority(membership, isReached)) {
            return reason;
        }
        // Of a joint membership, the half that lacks its majority.
        Set<ReplicaId> voters = Quorum.isMajorityOf(membership.voters(), isReached) ? membership.oldVoters()
                : membership.voters();
        return reason + ". The store lacks its majority: it needs " + (voters.size() / 2 + 1) + " of its " + voters.size()
                + " voting replicas, and this node reaches " + voters.stream().filter(isReached).count();
    }

    int open() {
        return open.size();
    }

    /** To be called when there may be a way to the leader again, or another leader. */
    void tryAgain() {
        retry.cancel();
        open.forEach(Call::leaveFormerLeader);
        List.copyOf(waiting).forEach(Call::send);
        appender.flush();
    }

    void failAll(String reason) {
        retry.cancel();
        List.copyOf(open).forEach(call -> call.end(reason));
    }

    /** Fails those that no leader has got; the others still get their answers. */
    void failWaiting(String reason) {
        retry.cancel();
        List.copyOf(waiting).forEach(call -> call.end(reason));
    }

    private final class Call<T> {
        private final Question<T> question;
        private final long deadlineMillis;
        private final CompletableFuture<T> answer = new CompletableFuture<>();
        private final ThresholdTaskQueue.Slot deadline;
        /** The leader that was asked, if it is another node and has not answered yet. */
        private @Nullable NodeId asked;
        private int attempts;
        /** Whether an earlier attempt may have succeeded, or may yet. */
        private boolean inDoubt;
        private String lastReason = "no leader is known";

        Call(Question<T> question, long deadlineMillis) {
            this.question = question;
            this.deadlineMillis = deadlineMillis;
            this.deadline = deadlines.add(deadlineMillis, this::timeIsOver);
        }

        void send() {
            NodeId leader = host.otherLeader();
            // Read once: the timeout that is sent must be the one that was checked.
            long leftMillis = deadlineMillis - loop.nowMillis();
            if (host.isLeader() || (leader != null && leftMillis > 0)) {
                waiting.remove(this);
                asked = leader;
                int attempt = ++attempts;
                availability.whenDone(question.ask(leader, leftMillis),
                        (result, failure) -> answered(result, failure, attempt == attempts));
            } else {
                waitForLeader();
            }
        }

        /** A leader that is cut off does not answer, while another one leads by now. */
        private void leaveFormerLeader() {
            NodeId leader = host.otherLeader();
            boolean isAnother = host.isLeader() || (leader != null && !leader.equals(asked));
            if (asked != null && isAnother && question.isRepeatable()) {
                asked = null;
                attempts++;
                inDoubt = true;
                waiting.add(this);
            }
        }

        /** @param awaited whether this is the answer to the last attempt; of others only a result counts */
        private void answered(@Nullable T result, @Nullable Throwable failure, boolean awaited) {
            if (!open.contains(this) || (result == null && !awaited)) {
                return;
            }
            asked = null;
            if (result != null && inDoubt && !question.isConclusive(result)) {
                fail(RequestFailure.OUTCOME_UNKNOWN, "what became of the request is forgotten by now");
            } else if (result != null) {
                close();
                answer.complete(result);
            } else {
                failed(failure);
            }
        }

        private void failed(@Nullable Throwable failure) {
            switch (RequestFailedException.cause(failure)) {
                case PeerTransport.NotConnectedException _ -> tryLater("the leader is not connected");
                // An earlier attempt may still succeed.
                case RejectedWrite rejected when inDoubt && question.isRepeatable() ->
                    tryLater(String.valueOf(rejected.getMessage()));
                case RejectedWrite rejected -> {
                    close();
                    answer.completeExceptionally(rejected);
                }
                case RequestFailedException rejected -> rejected(rejected.kind(), String.valueOf(rejected.getMessage()));
                case null, default -> rejected(RequestFailure.OUTCOME_UNKNOWN, RequestFailedException.describe(failure));
            }
        }

        /** The last attempt was rejected; an earlier one may still have succeeded. */
        private void rejected(RequestFailure kind, String reason) {
            inDoubt |= kind == RequestFailure.OUTCOME_UNKNOWN;
            if (kind == RequestFailure.NO_LEADER || (inDoubt && question.isRepeatable())) {
                tryLater(reason);
            } else {
                fail(kind, reason);
            }
        }

        private void tryLater(String reason) {
            lastReason = reason;
            retry.setToEarlierOf(loop.nowMillis() + retryMillis);
            waitForLeader();
        }

        /** A node that was removed is not informed of later leaders. */
        private void waitForLeader() {
            waiting.add(this);
            if (host.isRemoved()) {
                end(CoreHost.REMOVED);
            } else if (loop.nowMillis() >= deadlineMillis) {
                timeIsOver();
            }
        }

        /** If a leader was asked, its answer arrives at this time too, and is more precise. */
        private void timeIsOver() {
            if (waiting.contains(this)) {
                end(withCause("no leader has answered in time: " + lastReason));
            }
        }

        void end(String reason) {
            boolean certainlyNotDone = waiting.contains(this) && !inDoubt;
            fail(certainlyNotDone ? RequestFailure.NO_LEADER : RequestFailure.OUTCOME_UNKNOWN, reason);
        }

        private void fail(RequestFailure kind, String reason) {
            close();
            answer.completeExceptionally(new RequestFailedException(kind, reason));
        }

        private void close() {
            open.remove(this);
            waiting.remove(this);
            deadlines.remove(deadline);
        }
    }
}
