package io.quarkiverse.raftconfig.runtime;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Singleton;
import jakarta.validation.Validator;

import org.jboss.logging.MDC;

import io.quarkiverse.raftconfig.ApplicationView;
import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.node.call.CallingThread;
import io.quarkiverse.raftconfig.health.HealthDataSource;
import io.quarkiverse.raftconfig.runtime.answer.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.boot.ApplicationReadyPhase;
import io.quarkiverse.raftconfig.runtime.boot.ConfigReadyPhase;
import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkiverse.raftconfig.runtime.boot.FollowersPort;
import io.quarkiverse.raftconfig.runtime.boot.QuarkusCallingThread;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.uses.OutdatedValueFinder;
import io.quarkiverse.raftconfig.runtime.uses.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.runtime.uses.UsageReporter;
import io.quarkiverse.raftconfig.writes.client.BlockingConfigStore;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.UniConfigStore;
import io.quarkus.runtime.StartupEvent;

/**
 * The beans of this extension. The two stores are application-scoped, so that the tests of an application can replace them with
 * mocks.
 */
@Singleton
public class RaftConfigProducers {
    /** For log formats: {@code %X{raftConfigRevision}}. */
    private static final String LOGGED_REVISION = "raftConfigRevision";

    @Produces
    @Singleton
    Node node() {
        return RaftConfigHolder.running().node();
    }

    /** Also before the node has started. */
    @Produces
    @Singleton
    TimeLimits timeLimits() {
        return TimeLimits.ofThisProcess();
    }

    @Produces
    @Singleton
    HealthDataSource health() {
        return RaftConfigHolder.running();
    }

    @Produces
    @Singleton
    Schema schema() {
        return application().sourcePhase().schema();
    }

    @Produces
    @Singleton
    LocalValueChecks checks(Validator validator) {
        return application().checks(validator);
    }

    @Produces
    @Singleton
    DeclaredValueValidator declaredValues(LocalValueChecks checks) {
        return checks.values();
    }

    @Produces
    @Singleton
    PropertyUsageAnalyzer usageAnalyzer() {
        return application().usageAnalyzer();
    }

    @Produces
    @Singleton
    OutdatedValueFinder outdatedValueFinder() {
        return application().outdatedValueFinder();
    }

    @Produces
    @Singleton
    UsageReporter usageReporter() {
        return application().usageReporter();
    }

    @Produces
    @Singleton
    ApplicationBuild build() {
        return application().build();
    }

    @Produces
    @Singleton
    LiveComponentRegistry liveComponents() {
        return application().components();
    }

    @Produces
    @Singleton
    OverrideResolver overrideResolver() {
        return application().overrideResolver();
    }

    @Produces
    @Singleton
    CallingThread callingThread() {
        EmbeddedNode node = RaftConfigHolder.running();
        return new QuarkusCallingThread(application().configPhase().classes(), application().configPhase().name(),
                node.times(), node.node());
    }

    @Produces
    @Singleton
    ConfigClient client(LocalValueChecks checks, CallingThread thread) {
        return application().client(checks, thread);
    }

    /** From the start on, the writes of followers must leave this application able to start. */
    void checkWritesOfFollowers(@Observes StartupEvent started, Instance<ConfigClient> client) {
        EmbeddedNode embedded = RaftConfigHolder.runningOrNull();
        FollowersPort port = embedded == null ? null : embedded.followersPort();
        if (port != null) {
            port.writer().set(client.get().writer());
        }
    }

    /** The same revision for a whole request: that of the first use. From then on, log lines of the request can show it. */
    @Produces
    @RequestScoped
    public ConfigSnapshot snapshot() {
        ConfigSnapshot snapshot = RaftConfigHolder.running().decryptedState().table();
        MDC.put(LOGGED_REVISION, String.valueOf(snapshot.revision()));
        return snapshot;
    }

    void endOfRequest(@Disposes ConfigSnapshot snapshot) {
        MDC.remove(LOGGED_REVISION);
    }

    /** For every type: the build has checked the injection point. */
    @Produces
    @Dependent
    @LiveValueQualifier(name = "", type = "", mapping = false)
    @SuppressWarnings("unchecked")
    <T> LiveValue<T> liveValue(InjectionPoint point) {
        LiveValueSpec live = LiveValueSpec.of(point);
        EmbeddedNode node = RaftConfigHolder.runningOrNull();
        ConfigReadyPhase configPhase = node == null ? null : node.configPhase();
        return (LiveValue<T>) (configPhase == null ? new LiveValueSpec.Lazy<>(() -> live.in(application().configPhase()))
                : live.in(configPhase));
    }

    @Produces
    @ApplicationScoped
    ApplicationView view() {
        return application().view();
    }

    @Produces
    @ApplicationScoped
    ConfigStore store(ConfigClient client, CallingThread thread) {
        return new BlockingConfigStore(client, thread);
    }

    @Produces
    @ApplicationScoped
    ReactiveConfigStore reactiveStore(ConfigClient client) {
        return new UniConfigStore(client);
    }

    private static ApplicationReadyPhase application() {
        return RaftConfigHolder.running().application();
    }
}
