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

import io.quarkiverse.raftconfig.cluster.ask.Application;
import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Inquiry;
import io.quarkiverse.raftconfig.cluster.ask.model.Instances;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdict;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame;
import io.quarkiverse.raftconfig.cluster.follow.FeedResponse;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.trial.HealthSample;
import io.quarkiverse.raftconfig.cluster.trial.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.reason.CodedViolation;
import io.quarkiverse.raftconfig.runtime.source.LiveParts;
import io.quarkiverse.raftconfig.runtime.uses.PropertyUsageAnalyzer;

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
    private final SecretEncryption encryption;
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
     * @param usageAnalyzer knows which properties it reads
     * @param values as {@link Application#tries}
     * @param monitor null if the application does not get new values
     */
    public record Trials(PropertyUsageAnalyzer usageAnalyzer, Consumer<FeedFrame.@Nullable Try> values,
            @Nullable TrialHealthMonitor monitor) {
    }

    /**
     * @param checksOf may block, and throws while the application starts
     * @param condition may block
     * @param workers may block
     * @param timer runs a task that does not block after a delay
     */
    public LocalApplication(Build build, Node node, SecretEncryption encryption, LiveParts parts,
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
    public CompletionStage<FeedResponse.Checked> judge(Inquiry inquiry, long timeoutMillis) {
        if (late.get() >= LATE_MAX) {
            return CompletableFuture.failedFuture(new IllegalStateException("earlier checks have not ended"));
        }
        AtomicReference<@Nullable Verdict> soFar = new AtomicReference<>();
        CompletableFuture<FeedResponse.Checked> whole = node.awaitRevision(inquiry.revision(), Math.max(1, timeoutMillis / 4))
                .handle((state, failure) -> failure == null)
                .thenComposeAsync(isRecent -> check(checksOf.apply(inquiry), isRecent, soFar::set, timeoutMillis), workers)
                .toCompletableFuture();
        CompletableFuture<FeedResponse.Checked> inTime = whole.copy();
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
    private CompletionStage<FeedResponse.Checked> check(InquiryChecks checks, boolean isRecent, Consumer<Verdict> soFar,
            long timeoutMillis) {
        if (checks.inquiry().topic() == Inquiry.Topic.SCHEMA) {
            return CompletableFuture.completedFuture(
                    new FeedResponse.Checked(List.of(), Verdict.NONE, checks.describe()));
        } else if (checks.inquiry().topic() == Inquiry.Topic.USAGE) {
            return CompletableFuture.completedFuture(accepted(new Verdict(isRecent, checks.findingsNow(parts.rejections()))));
        }
        List<CodedViolation> problems = checks.problemsOfValues(encryption.decrypted(node.state()));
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
            DecryptedState state = encryption.decrypted(read);
            List<CodedViolation> ofStart = checks.problemsOfNextStart(state, problems);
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

    private static FeedResponse.Checked accepted(Verdict verdict) {
        return new FeedResponse.Checked(List.of(), verdict, null);
    }

    private static FeedResponse.Checked rejected(List<CodedViolation> problems, InquiryChecks checks) {
        return new FeedResponse.Checked(problems.stream().filter(it -> !checks.isOfPlaceholder(it))
                .toList());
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
        return names.stream()
                .anyMatch(name -> !trials.usageAnalyzer().isOfInactiveProfile(name) && trials.usageAnalyzer().mayUse(name));
    }

    @Override
    public void tries(FeedFrame.@Nullable Try values) {
        trials.values().accept(values);
    }

    @Override
    public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
        TrialHealthMonitor monitor = trials.monitor();
        return monitor == null ? Application.super.sampleHealth(now, phase) : monitor.sampleHealth(now, phase);
    }
}
