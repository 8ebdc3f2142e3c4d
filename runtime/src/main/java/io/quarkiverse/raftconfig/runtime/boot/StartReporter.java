package io.quarkiverse.raftconfig.runtime.boot;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.compat.QuarkusLifecycle;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.init.InitializationTaskRecorder;

/** Decides how the start of the application has ended, and reports that to the store (docs/design/checks.md). Thread-safe. */
final class StartReporter {
    /** How the JDK names the thread that handles a signal. That thread runs until the process ends. */
    private static final Pattern SIGNAL_HANDLER = Pattern.compile("SIG[A-Z]+ handler");
    /** How often a liveness check that is down is repeated within the time of a good start. */
    private static final int SAMPLES = 6;

    private final Fleet fleet;
    private final boolean isReported;
    private final BiConsumer<Duration, Runnable> later;
    private final Supplier<@Nullable StartInputs> inputs;
    private final ThisProcess process;
    private final String givenName;
    /** Null if this start is not reported, or if its final outcome has been reported. */
    private @Nullable InstanceStart open;
    private @Nullable InstanceStart reported;
    /**
     * Null unless stored values keep the instance from becoming ready; then the names of those that are known to be invalid.
     */
    private @Nullable List<String> invalid;
    private CompletionStage<Void> sent = CompletableFuture.completedFuture(null);

    /** @param inputs what may have made the start fail; gives null before the config source exists */
    StartReporter(Fleet fleet, ValidatedSettings settings, BiConsumer<Duration, Runnable> later,
            Supplier<@Nullable StartInputs> inputs) {
        this.fleet = fleet;
        this.isReported = settings.isStartRecorded();
        this.later = (delay, task) -> NodeEventLoop.unlessStopped(() -> later.accept(delay, task));
        this.inputs = inputs;
        this.process = new ThisProcess(fleet.node(), this.later);
        this.givenName = settings.givenNodeId().map(NodeId::value).orElse("");
    }

    ThisProcess process() {
        return process;
    }

    /** @param revision of the values that the application reads first */
    synchronized void begin(ApplicationBuild build, long revision, ProcessOrigin.Role role) {
        process.begin(givenName, build.profiles(), role);
        if (isReported) {
            open = newStart(build, revision);
            report(Outcome.OPEN);
        }
    }

    private InstanceStart newStart(ApplicationBuild build, long revision) {
        return new InstanceStart(new SecureRandom().nextLong(), build, fleet.node().status().nodeName(), revision,
                fleet.node().clock().wallClockMillis(), 0, Outcome.OPEN);
    }

    /**
     * The instance does not become ready with the stored values of {@code revision}. That is a failed start, until
     * {@link #hasRecovered}. A report is never corrected, and covers no later values, so it may have to count as another start.
     *
     * @param names those whose values are invalid
     */
    synchronized void failsFor(long revision, List<String> names) {
        InstanceStart last = reported;
        boolean hasEnded = open == null;
        if (last == null || (hasEnded && last.outcome() != Outcome.GOOD)) {
            return;
        }
        if (last.outcome() != Outcome.OPEN || last.revision() != revision) {
            report(Outcome.STOPPED);
            open = newStart(last.build(), revision);
        }
        invalid = names;
        reportFailureThatMayEnd();
        if (hasEnded) {
            judgeAfter(fleet.node().limits().goodStart());
        }
    }

    /**
     * The start goes on after it has waited for a correction. Its outcome counts as that of another start, because a report is
     * never corrected.
     *
     * @param revision of the values that the application reads first
     */
    synchronized void beginAgain(long revision) {
        InstanceStart last = reported;
        if (last != null) {
            invalid = null;
            open = newStart(last.build(), revision);
            report(Outcome.OPEN);
        }
    }

    /** The application uses valid values now. Its start is judged like any other. */
    synchronized void hasRecovered() {
        invalid = null;
    }

    private void reportFailureThatMayEnd() {
        InstanceStart start = open;
        if (start != null) {
            report(Outcome.FAILED);
            open = start.with(Outcome.FAILED);
        }
    }

    /** Called by the main thread, when the observers of the start have run. */
    void started() {
        process.observersHaveRun(() -> judgeAfter(fleet.node().limits().goodStart()), this::reportRole);
    }

    /**
     * Sends the last report again with the new role, which decides how the store counts a kill or a good start.
     */
    private synchronized void reportRole() {
        if (reported != null) {
            send(reported);
        }
    }

    private synchronized void judgeAfter(Duration delay) {
        if (open != null) {
            later.accept(delay, () -> {
                // A readiness check that fails to answer says nothing about the start.
                var _ = CompletableFuture.completedFuture(process)
                        .thenApplyAsync(ThisProcess::checkHealth, fleet.node().workers())
                        .whenComplete((checked, failure) -> judge(failure == null && checked.hasOpenChecks()));
            });
        }
    }

    /**
     * A process whose liveness check stays down has failed, but may still recover.
     *
     * @param hasOpenChecks whether it is not known yet if the process is live
     */
    private synchronized void judge(boolean hasOpenChecks) {
        if (invalid == null && !hasOpenChecks && !process.liveness().isDown()) {
            report(Outcome.GOOD);
            return;
        }
        if (open != null && open.outcome() == Outcome.OPEN && process.liveness().hasFailed()) {
            reportFailureThatMayEnd();
        }
        judgeAfter(fleet.node().limits().goodStart().dividedBy(SAMPLES));
    }

    /**
     * Quarkus begins to stop the application. The outcome is reported now, because a slow stop may end with a kill. A signal is
     * not a failure, unless it comes because the process is not live.
     */
    synchronized void applicationStops() {
        if (process.hasRunObservers()) {
            // A short run method may have returned before the next poll.
            process.markRunBegun();
        }
        if (open != null) {
            report(endsByItself() ? outcomeOfExit() : process.liveness().staysDown() ? Outcome.FAILED : Outcome.STOPPED);
        }
    }

    /** The process is about to end because a restart was asked for. That is not a failure, however young it is. */
    void stopsOnPurpose() {
        report(Outcome.STOPPED);
    }

    /** Only a job is meant to end. If it has called {@code System.exit}, its exit code is not known. */
    private Outcome outcomeOfExit() {
        if (!process.hasRunObservers()) {
            return Outcome.FAILED;
        } else if (process.origin().isReplica() || ApplicationLifecycleManager.getExitCode() != 0) {
            return Outcome.EXITED;
        } else if (ApplicationLifecycleManager.isVmShuttingDown()) {
            return Outcome.STOPPED;
        }
        return QuarkusLifecycle.hasCommandSucceeded() ? Outcome.GOOD : Outcome.EXITED;
    }

    /**
     * The node is about to stop. If {@link #applicationStops} was not called, the start has failed, perhaps only when Quarkus
     * opened the HTTP port. Waits briefly until the report is sent.
     */
    void nodeStops() {
        lastReport().toCompletableFuture().copy()
                .completeOnTimeout(null, fleet.node().limits().startReportMillis(), TimeUnit.MILLISECONDS).join();
    }

    private synchronized CompletionStage<Void> lastReport() {
        if (open != null) {
            report(endsByItself() && !endsAfterInitTasks() ? Outcome.FAILED : Outcome.STOPPED);
        }
        return sent;
    }

    private synchronized void report(Outcome outcome) {
        InstanceStart start = open;
        if (start != null) {
            open = outcome.isFinal() ? null : start;
            if (outcome.compareTo(start.outcome()) < 0 || (invalid != null && outcome == Outcome.GOOD)) {
                // It has failed before it was stopped, or is a job that has run with an invalid value.
                return;
            }
            boolean hasFailed = outcome == Outcome.FAILED || outcome == Outcome.EXITED;
            StartInputs found = hasFailed ? inputs.get() : null;
            send(start.with(outcome).withInputs(found == null || invalid == null ? found : found.withInvalid(invalid)));
        }
    }

    private synchronized void send(InstanceStart start) {
        InstanceStart report = start.withOrigin(process.origin());
        reported = report;
        NodeEventLoop.unlessStopped(() -> sent = fleet.reportStart(report));
    }

    /**
     * With {@code quarkus.init-and-exit}, Quarkus aborts the start on purpose when Flyway and the other tasks have succeeded.
     * Only the thread that waits for that end shows it.
     */
    static boolean endsAfterInitTasks() {
        return Thread.getAllStackTraces().values().stream().flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().startsWith(InitializationTaskRecorder.class.getName()));
    }

    /** Quarkus does not distinguish a signal from a call of {@code System.exit}, but the threads do. */
    private static boolean endsByItself() {
        Map<Thread, StackTraceElement[]> threads = Thread.getAllStackTraces();
        if (threads.keySet().stream().anyMatch(thread -> SIGNAL_HANDLER.matcher(thread.getName()).matches())) {
            return false;
        }
        return !ApplicationLifecycleManager.isVmShuttingDown() || threads.values().stream().flatMap(Arrays::stream)
                .anyMatch(
                        frame -> frame.getClassName().equals(Runtime.class.getName()) && frame.getMethodName().equals("exit"));
    }
}
