package io.quarkiverse.raftconfig.runtime;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import jakarta.validation.Validator;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.runtime.boot.MappingValidator;
import io.quarkiverse.raftconfig.runtime.boot.ProcessArguments;
import io.quarkiverse.raftconfig.runtime.boot.StartSequence;
import io.quarkiverse.raftconfig.runtime.boot.ThisProcess;
import io.quarkiverse.raftconfig.runtime.checks.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.live.BeanFindings;
import io.quarkiverse.raftconfig.runtime.live.BeanRehearser;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.telemetry.NodeMetrics;
import io.quarkiverse.raftconfig.runtime.telemetry.WriteSpans;
import io.quarkiverse.raftconfig.runtime.trial.HttpRequestObserver;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.ShutdownContext;
import io.quarkus.runtime.annotations.Recorder;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.runtime.metrics.MetricsFactory;
import io.quarkus.runtime.shutdown.ShutdownListener;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.SmallRyeConfig;

/** The steps of the application's start and stop that concern the node. */
@Recorder
public class RaftConfigRecorder {
    /** Looks up the application's validator when it is first needed. */
    private static final ConfigValidator VALIDATOR = new MappingValidator(RaftConfigRecorder::validator);

    private static Validator validator() {
        return Arc.container().instance(Validator.class).get();
    }

    /**
     * Recorded at static init, before the node starts, so that the node is stopped whatever fails later. It stops last, because
     * beans may use it until then. The container must exist already, because the other tasks run in reverse order.
     */
    public void stopWithTheApplication(ShutdownContext shutdown) {
        shutdown.addShutdownTask(() -> RaftConfigHolder.ifRunning(start -> start.beansStop(RaftConfigRecorder::validator)));
        shutdown.addLastShutdownTask(RaftConfigHolder::stop);
    }

    /** Recorded at static init, for an application with live beans. */
    public void useFindings(BeanFindings findings) {
        ConfigScopeContext.ofApplication().use(findings);
    }

    /** Recorded at static init. See {@link BeanRehearser#use}. */
    public void rehearseBeans(Set<String> identifiers, Set<String> needingInstance, boolean injectsAnyNames) {
        Arc.container().instance(BeanRehearser.class).get().use(identifiers, needingInstance, injectsAnyNames);
    }

    /** Only for an application with an HTTP server. See {@link HttpRequestObserver#ignore}. */
    public void trialsIgnoreRequests(String root, List<String> paths) {
        Arc.container().instance(HttpRequestObserver.class).get().ignore(root, paths);
    }

    /** Only for an application with an HTTP server and GraphQL. See {@link HttpRequestObserver#expectGraphQlAt}. */
    public void trialsExpectGraphQl(String path) {
        Arc.container().instance(HttpRequestObserver.class).get().expectGraphQlAt(path);
    }

    /** Recorded at static init, for a packaged application. */
    public void offerTool(Supplier<String[]> commandLine) {
        ProcessArguments.readFrom(commandLine);
    }

    /** Recorded at static init, for a packaged application. */
    public void release(long checksum) {
        ThisProcess.setRelease(checksum);
    }

    /** Recorded before {@link #configurationIsComplete}, which finds the names to which these refer. */
    public void loginReads(List<String> globs) {
        RaftConfigHolder.ifRunning(start -> start.node().nameRules().restrictLogin(globs));
    }

    /** Recorded at run time init: from now on the application's configuration is complete. */
    public void configurationIsComplete() {
        // This thread has the right class loader. The thread that first uses a bean may have another one.
        RaftConfigHolder.ifRunning(start -> start.configIsComplete(ConfigProvider.getConfig().unwrap(SmallRyeConfig.class),
                Thread.currentThread().getContextClassLoader(), VALIDATOR));
    }

    /** Recorded after the configuration is complete, for an application with only the core. */
    public void warnIfAlone() {
        RaftConfigHolder.ifRunning(StartSequence::warnIfAlone);
    }

    /** Recorded after the configuration is complete: from now on, other nodes can ask this application about new values. */
    public void checksValues() {
        RaftConfigHolder.ifRunning(start -> {
            start.analyzeApplication();
            Executor others = task -> Arc.container().instance(CallingThread.class).get().others().execute(task);
            start.answerOtherNodes(start.localApplication(() -> Arc.container().instance(LocalValueChecks.class).get(),
                    others, start.trialMonitor(others)));
        });
    }

    /**
     * Recorded for each live value, after the configuration is complete. As with a field, the application does not start
     * without a valid value.
     */
    public void liveValue(String name, String type, boolean mapping, String defaultValue) {
        LiveValueSpec live = new LiveValueSpec(name, type, mapping, defaultValue);
        require(name, type, () -> RaftConfigHolder.ifRunning(start -> live.in(start.liveValues())));
    }

    /** As {@link #liveValue}, for an application that was built without a node. */
    public void deployedLiveValue(String name, String type, boolean mapping, String defaultValue) {
        require(name, type, new LiveValueSpec(name, type, mapping, defaultValue)::asDeployed);
    }

    private static void require(String name, String type, Runnable reading) {
        try {
            reading.run();
        } catch (RuntimeException e) {
            // Its message may contain the value, which may be secret.
            String why = e instanceof NoSuchElementException
                    ? "no value for it. Set one, or add a default value at the injection point"
                    : "a value that can't be converted to " + type + " (" + e.getClass().getName() + ")";
            throw new ConfigurationException("The LiveValue of " + name
                    + " has no valid value, so the application does not start: the configuration has " + why + ".",
                    Set.of(name));
        }
    }

    public Consumer<MetricsFactory> metrics() {
        return factory -> RaftConfigHolder
                .ifRunning(start -> new NodeMetrics(start.node(), start.valueCounts(), factory).register());
    }

    /** Shows writes in the application's traces. To be recorded only with OpenTelemetry. */
    public void traces() {
        RaftConfigHolder.ifRunning(start -> start.node().times().traceWith(WriteSpans.ofApplication(start.node())));
    }

    public ShutdownListener shutdownListener() {
        return new StopListener();
    }

    /**
     * Makes the node not ready as soon as the application begins to stop, waits if the cluster needs it, and ends watches when
     * Quarkus waits for open requests. The node itself runs until the last bean is gone.
     */
    private static final class StopListener implements ShutdownListener {
        @Override
        public void preShutdown(ShutdownNotification notification) {
            StartSequence start = RaftConfigHolder.sequenceOrNull();
            if (start == null) {
                notification.done();
            } else {
                start.applicationStops(notification::done);
            }
        }

        @Override
        public void shutdown(ShutdownNotification notification) {
            RaftConfigHolder.ifRunning(start -> start.node().endWatchesAndTrials());
            notification.done();
        }
    }
}
