package io.quarkiverse.raftconfig.runtime.boot;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import jakarta.enterprise.inject.Any;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.init.InitializationTaskRecorder;

/** Decides how the start of the application has ended, and reports that to the store (docs/design/checks.md). Thread-safe. */
final class StartReporter {
    /** A start is good if the application still runs after this time. Some services connect to other systems late. */
    private static final Duration GOOD_AFTER = Duration.ofSeconds(30);
    /** How the JDK names the thread that handles a signal. That thread runs until the process ends. */
    private static final Pattern SIGNAL_HANDLER = Pattern.compile("SIG[A-Z]+ handler");

    private final Fleet fleet;
    private final boolean isReported;
    private final BiConsumer<Duration, Runnable> later;
    private final Supplier<@Nullable StartInputs> inputs;
    /** Null if this start is not reported, or if its final outcome has been reported. */
    private @Nullable InstanceStart open;
    private CompletionStage<Void> sent = CompletableFuture.completedFuture(null);
    private boolean hasStarted;
    private boolean isCommand;

    /** @param inputs what may have made the start fail; gives null before the config source exists */
    StartReporter(Fleet fleet, ValidatedSettings settings, BiConsumer<Duration, Runnable> later,
            Supplier<@Nullable StartInputs> inputs) {
        this.fleet = fleet;
        this.isReported = settings.isStartRecorded();
        this.later = later;
        this.inputs = inputs;
    }

    /** @param revision of the values that the application reads first */
    synchronized void begin(ApplicationBuild build, long revision) {
        if (isReported) {
            open = new InstanceStart(new SecureRandom().nextLong(), build, fleet.node().status().nodeName(), revision,
                    fleet.node().clock().wallClockMillis(), 0, Outcome.OPEN);
            report(Outcome.OPEN);
        }
    }

    /** The observers of the start have run. */
    synchronized void started() {
        if (open != null) {
            hasStarted = true;
            isCommand = !Arc.container().beanManager().getBeans(QuarkusApplication.class, Any.Literal.INSTANCE).isEmpty();
            later.accept(GOOD_AFTER, () -> report(Outcome.GOOD));
        }
    }

    /** Quarkus begins to stop the application. The outcome is reported now, because a slow stop may end with a kill. */
    synchronized void applicationStops() {
        if (open != null) {
            report(endsByItself() ? outcomeOfExit() : Outcome.STOPPED);
        }
    }

    /** The process is about to end because a restart was asked for. That is no failure, however young it is. */
    void stopsOnPurpose() {
        report(Outcome.STOPPED);
    }

    /** A command is meant to end. If it has called {@code System.exit}, its exit code is not known. */
    private Outcome outcomeOfExit() {
        if (!hasStarted) {
            return Outcome.FAILED;
        } else if (!isCommand || ApplicationLifecycleManager.getExitCode() != 0) {
            return Outcome.EXITED;
        }
        return ApplicationLifecycleManager.isVmShuttingDown() ? Outcome.STOPPED : Outcome.GOOD;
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
            boolean hasFailed = outcome == Outcome.FAILED || outcome == Outcome.EXITED;
            InstanceStart report = start.with(outcome).withInputs(hasFailed ? inputs.get() : null);
            NodeEventLoop.unlessStopped(() -> sent = fleet.reportStart(report));
        }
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
