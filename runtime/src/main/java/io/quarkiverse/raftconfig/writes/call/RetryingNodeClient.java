package io.quarkiverse.raftconfig.writes.call;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

/**
 * Sends reads and writes through the node of this process, and retries them where that is safe. Stages complete on any thread,
 * and fail with a {@link RejectedWrite}, or with an exception of the Java API such as {@link NoLeader}.
 */
public final class RetryingNodeClient {
    private static final long RETRY_MILLIS = 50;

    private final Fleet fleet;
    private final Node node;
    private final CallingThread thread;
    private final ClientSessions sessions;
    private final OnHungDisk onHungDisk;

    public RetryingNodeClient(Fleet fleet, CallingThread thread) {
        this(fleet, thread, new ClientSessions(), OnHungDisk.WAIT);
    }

    private RetryingNodeClient(Fleet fleet, CallingThread thread, ClientSessions sessions, OnHungDisk onHungDisk) {
        this.fleet = fleet;
        this.node = fleet.node();
        this.thread = thread;
        this.sessions = sessions;
        this.onHungDisk = onHungDisk;
    }

    /** The same client, with this choice in each {@link #deadline}. */
    public RetryingNodeClient with(OnHungDisk choice) {
        return new RetryingNodeClient(fleet, thread, sessions, choice);
    }

    public Node node() {
        return node;
    }

    public Fleet fleet() {
        return fleet;
    }

    public CallingThread thread() {
        return thread;
    }

    public Deadline deadline(Duration timeout) {
        return Deadline.after(node.limits().request(timeout), node.clock()).with(onHungDisk);
    }

    public CompletableFuture<PublishedState> reading(ReadOptions options) {
        return reading(options, deadline(options.timeout()));
    }

    /** @param deadline in place of the timeout in {@code options} */
    public CompletableFuture<PublishedState> reading(ReadOptions options, Deadline deadline) {
        CompletionStage<PublishedState> fresh = options.linearizable()
                ? node.readLinearizable(deadline.leftMillis(), deadline.onHungDisk())
                : CompletableFuture.completedFuture(node.state());
        return withApiFailure(
                fresh.thenCompose(state -> state.revision() >= options.minRevision() ? CompletableFuture.completedFuture(state)
                        : node.awaitRevision(options.minRevision(), deadline.leftMillis(), deadline.onHungDisk())));
    }

    /** Lets a member check {@code write}, and returns what the applications say: see {@link FollowerNode#readForDryRun}. */
    public static CompletableFuture<CombinedCheckResults> checkingOnMember(FollowerNode follower, StampedCommand write,
            boolean isRehearsed, Deadline deadline) {
        CompletableFuture<CombinedCheckResults> checkResults = new CompletableFuture<>();
        return withApiFailure(follower.readForDryRun(write, isRehearsed, deadline.leftMillis(), checkResults::complete))
                .thenCompose(_ -> checkResults);
    }

    /**
     * Asks other applications whether they can use the new values of a write that has passed all other checks. The next stage
     * runs on a thread that may block.
     *
     * @param isForFollower whether a follower has sent the write to this member
     * @return fails with a {@link RejectedWrite} if one of them rejects the write
     */
    public CompletableFuture<CombinedCheckResults> askingOthers(Supplier<CheckRequest> checkRequest, boolean isForFollower,
            boolean isDryRun, Deadline deadline) {
        CompletableFuture<CombinedCheckResults> answer = fleet.knownApplications()
                .check(checkRequest, isForFollower, isDryRun, deadline.leftMillis()).toCompletableFuture();
        return (answer.isDone() ? answer : answer.thenApplyAsync(Function.identity(), thread.others()))
                .thenApply(checkResults -> {
                    if (!checkResults.violations().isEmpty()) {
                        throw RejectedWrite.refused(checkResults.violations());
                    }
                    return checkResults;
                });
    }

    /**
     * How a write was checked.
     *
     * @param inputs as in {@link Node#propose(Command, CheckInputs, long, OnHungDisk)}
     * @param isRehearsed on a follower, whether the member is to have the applications rehearse the write
     * @param revision on a follower, as {@link FeedRequest.Write#checkedRevision}
     */
    public record Checks(CheckInputs inputs, boolean isRehearsed, long revision) {

        static final Checks NONE = new Checks(CheckInputs.NONE, false, FeedRequest.Write.NOT_CHECKED);
    }

    /** @param checkResults of the applications that the member has asked for this follower; null on a member */
    public record Answer(Outcome outcome, @Nullable CombinedCheckResults checkResults) {
    }

    /**
     * Sends {@code command} to the leader, and returns any outcome. If no time is left, sends nothing and fails with
     * {@link NoLeader}.
     */
    public CompletableFuture<Outcome> proposing(Command command, Deadline deadline) {
        return proposing(command, Checks.NONE, deadline).thenApply(Answer::outcome);
    }

    private CompletableFuture<Answer> proposing(Command command, Checks checks, Deadline deadline) {
        if (deadline.isOver()) {
            return CompletableFuture.failedFuture(new NoLeader("the timeout expired before the write was sent to a leader"));
        } else if (node instanceof FollowerNode follower) {
            CompletableFuture<CombinedCheckResults> checkResults = new CompletableFuture<>();
            return withApiFailure(follower.propose(command, checks.isRehearsed(), checks.revision(), deadline.leftMillis(),
                    checkResults::complete)).thenApply(outcome -> new Answer(outcome, checkResults.resultNow()));
        }
        return withApiFailure(node.propose(command, checks.inputs(), deadline.leftMillis(), deadline.onHungDisk()))
                .thenApply(outcome -> new Answer(outcome, null));
    }

    /** As the other method, for a command that has passed no checks because it changes no value. */
    public CompletableFuture<Outcome> proposingOnce(StampedCommand write, Deadline deadline) {
        return proposingOnce(write, Checks.NONE, deadline).thenApply(Answer::outcome);
    }

    /**
     * As {@link #proposing}, but the write is applied at most once, even if the leader fails and the node sends it again. A
     * write with an idempotency key needs no session for that.
     */
    public CompletableFuture<Answer> proposingOnce(StampedCommand write, Checks checks, Deadline deadline) {
        if (write.idempotencyKey() != null) {
            return proposing(write, checks, deadline);
        }
        Executor others = thread.others();
        ClientSessions.Session session = sessions.take();
        return proposing(session.next(write, node.state().lastApplied()), checks, deadline)
                .whenComplete((_, _) -> sessions.giveBack(session))
                .thenCompose(answer -> {
                    // The write was not applied, because this node was too far behind for its new session: try again. Not on
                    // the loop, where a write has no span.
                    return answer.outcome() instanceof Outcome.Forgotten
                            ? CompletableFuture.completedFuture(write)
                                    .thenComposeAsync(again -> proposingOnce(again, checks, deadline), others)
                            : CompletableFuture.completedFuture(answer);
                });
    }

    /** Completes when it is worth trying again. */
    public CompletableFuture<Void> afterPause() {
        return CompletableFuture.runAsync(() -> {
        }, CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, node.workers()));
    }

    /** The same result; a failure becomes an exception of the API. */
    private static <T> CompletableFuture<T> withApiFailure(CompletionStage<T> stage) {
        return stage.toCompletableFuture().exceptionally(failure -> {
            throw apiException(failure);
        });
    }

    public static RuntimeException apiException(Throwable failure) {
        Throwable cause = RequestFailedException.unwrapped(failure);
        if (cause instanceof RequestFailedException failed) {
            String reason = String.valueOf(failed.getMessage());
            return switch (failed.kind()) {
                case NO_LEADER -> new NoLeader(reason);
                case OUTCOME_UNKNOWN -> new OutcomeUnknown(reason);
                case STORE_FULL -> new LimitExceeded(LimitExceeded.Kind.STORE_FULL, reason);
                case TOO_MANY_REQUESTS -> new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS, reason);
                // Only changes of the members fail with these.
                case MEMBERSHIP_MISMATCH, CHANGE_IN_PROGRESS, CONFLICT -> failed;
                // The writer checks the write again.
                case CHECKS_OUTDATED -> failed;
            };
        }
        return cause instanceof RuntimeException unexpected ? unexpected : new CompletionException(cause);
    }
}
