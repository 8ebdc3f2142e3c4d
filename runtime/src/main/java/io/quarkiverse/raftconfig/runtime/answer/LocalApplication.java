package io.quarkiverse.raftconfig.runtime.answer;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.cluster.ask.Application;
import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Inquiry;
import io.quarkiverse.raftconfig.cluster.ask.model.Instances;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdict;
import io.quarkiverse.raftconfig.cluster.follow.Frame;
import io.quarkiverse.raftconfig.cluster.follow.Reply;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.trial.HealthSample;
import io.quarkiverse.raftconfig.cluster.trial.Judge.Phase;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.secrets.Encryption;
import io.quarkiverse.raftconfig.properties.state.ClearState;
import io.quarkiverse.raftconfig.runtime.source.LiveParts;
import io.quarkiverse.raftconfig.runtime.uses.PropertyUses;

/**
 * The application on this node, as other nodes ask it (ADR 0091). Thread-safe. {@link #judge} takes these steps, and
 * {@link InquiryChecks} has their code:
 *
 * <pre>
 * wait for the member's revision → types → usage of each name → linearizable read → next start
 * </pre>
 *
 * Shortly before the timeout, it answers with the steps that are done, and the verdict is incomplete.
 */
public final class LocalApplication implements Application {
    /** A validator may hang. While this many checks are overdue, new ones fail at once. */
    private static final int LATE_MAX = 8;

    private final Build build;
    private final Node node;
    private final Encryption encryption;
    private final LiveParts parts;
    private final Function<Inquiry, InquiryChecks> checksOf;
    private final Supplier<Instances> condition;
    private final Trials trials;
    private final Executor workers;
    private final BiConsumer<Duration, Runnable> timer;
    private final AtomicInteger late = new AtomicInteger();

    /**
     * What the application needs to take part in trials.
     *
     * @param uses knows which properties it reads
     * @param values as {@link Application#tries}
     * @param monitor null if the application does not get new values
     */
    public record Trials(PropertyUses uses, Consumer<Frame.@Nullable Try> values, @Nullable TrialHealthMonitor monitor) {
    }

    /**
     * @param checksOf may block, and throws while the application starts
     * @param condition may block
     * @param workers may block
     * @param timer runs a task that does not block after a delay
     */
    public LocalApplication(Build build, Node node, Encryption encryption, LiveParts parts,
            Function<Inquiry, InquiryChecks> checksOf, Supplier<Instances> condition, Trials trials, Executor workers,
            BiConsumer<Duration, Runnable> timer) {
        this.build = build;
        this.node = node;
        this.encryption = encryption;
        this.parts = parts;
        this.checksOf = checksOf;
        this.condition = condition;
        this.trials = trials;
        this.workers = workers;
        this.timer = timer;
    }

    @Override
    public Build build() {
        return build;
    }

    @Override
    public CompletionStage<Reply.Checked> judge(Inquiry inquiry, long timeoutMillis) {
        if (late.get() >= LATE_MAX) {
            return CompletableFuture.failedFuture(new IllegalStateException("earlier checks have not ended"));
        }
        AtomicReference<@Nullable Verdict> soFar = new AtomicReference<>();
        CompletableFuture<Reply.Checked> whole = node.awaitRevision(inquiry.revision(), Math.max(1, timeoutMillis / 4))
                .handle((state, failure) -> failure == null)
                .thenComposeAsync(isRecent -> check(checksOf.apply(inquiry), isRecent, soFar::set, timeoutMillis), workers)
                .toCompletableFuture();
        CompletableFuture<Reply.Checked> inTime = whole.copy();
        timer.accept(Duration.ofMillis(timeoutMillis - timeoutMillis / 5), () -> {
            Verdict verdict = soFar.get();
            if (verdict != null) {
                inTime.complete(accepted(verdict));
            }
            if (!whole.isDone()) {
                late.incrementAndGet();
                var unused = whole.whenComplete((done, failure) -> late.decrementAndGet());
            }
        });
        return inTime;
    }

    /** @param isRecent whether this node has the revision of the member */
    private CompletionStage<Reply.Checked> check(InquiryChecks checks, boolean isRecent, Consumer<Verdict> soFar,
            long timeoutMillis) {
        if (checks.inquiry().topic() == Inquiry.Topic.SCHEMA) {
            return CompletableFuture.completedFuture(
                    new Reply.Checked(List.of(), Verdict.NONE, checks.describe()));
        } else if (checks.inquiry().topic() == Inquiry.Topic.USAGE) {
            return CompletableFuture.completedFuture(accepted(new Verdict(isRecent, checks.findingsNow(parts.rejections()))));
        }
        List<Violation> problems = checks.problemsOfValues(encryption.clear(node.state()));
        if (!problems.stream().allMatch(checks::isOfPlaceholder)) {
            return CompletableFuture.completedFuture(rejected(problems, checks));
        }
        soFar.accept(Verdict.NONE);
        Verdict partial = new Verdict(false, checks.findingsAfterWrite());
        Verdict verdict = new Verdict(isRecent && problems.isEmpty(), partial.findings());
        soFar.accept(partial);
        if (!checks.mayPreventNextStart()) {
            return CompletableFuture.completedFuture(accepted(verdict));
        }
        return node.readLinearizable(timeoutMillis).thenApplyAsync(read -> {
            ClearState state = encryption.clear(read);
            List<Violation> ofStart = checks.problemsOfNextStart(state, problems);
            if (ofStart.isEmpty()) {
                return accepted(verdict);
            }
            return ofStart.stream().allMatch(checks::isOfPlaceholder) || checks.mayBeRollback(state) ? accepted(partial)
                    : rejected(ofStart, checks);
        }, workers).exceptionally(failure -> {
            // The message may contain a value.
            RaftConfigLog.LOG.debugf("The next start was not checked: %s",
                    RequestFailedException.unwrapped(failure).getClass());
            return accepted(partial);
        });
    }

    private static Reply.Checked accepted(Verdict verdict) {
        return new Reply.Checked(List.of(), verdict, null);
    }

    private static Reply.Checked rejected(List<Violation> problems, InquiryChecks checks) {
        return new Reply.Checked(problems.stream().filter(it -> !checks.isOfPlaceholder(it))
                .map(it -> new Reply.Problem(it.name(), it.message())).toList());
    }

    @Override
    public CompletionStage<Instances> condition() {
        // Unlike supplyAsync, this does not throw if the workers have ended.
        return CompletableFuture.completedFuture(condition).thenApplyAsync(Supplier::get, workers);
    }

    @Override
    public CompletableFuture<List<RejectedValues>> catchUpWith(long revision) {
        return parts.catchUpWith(revision);
    }

    @Override
    public boolean declares(List<String> names) {
        return names.stream().anyMatch(name -> !trials.uses().isOfInactiveProfile(name) && trials.uses().mayUse(name));
    }

    @Override
    public void tries(Frame.@Nullable Try values) {
        trials.values().accept(values);
    }

    @Override
    public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
        TrialHealthMonitor monitor = trials.monitor();
        return monitor == null ? Application.super.sampleHealth(now, phase) : monitor.sampleHealth(now, phase);
    }
}
