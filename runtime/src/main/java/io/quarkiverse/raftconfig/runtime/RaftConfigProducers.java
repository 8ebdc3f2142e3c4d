package io.quarkiverse.raftconfig.runtime;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.validation.Validator;

import org.jboss.logging.MDC;

import io.quarkiverse.raftconfig.ApplicationView;
import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.health.HealthDataSource;
import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkiverse.raftconfig.runtime.boot.FollowersPort;
import io.quarkiverse.raftconfig.runtime.boot.StartSequence;
import io.quarkiverse.raftconfig.runtime.checks.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkiverse.raftconfig.writes.client.BlockingConfigStore;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.UniConfigStore;
import io.quarkiverse.raftconfig.writes.rules.Rehearser;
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
    @Typed({ EmbeddedNode.class, HealthDataSource.class })
    EmbeddedNode embeddedNode() {
        return RaftConfigHolder.running();
    }

    @Produces
    @Singleton
    LocalValueChecks checks(Provider<Validator> validator, Instance<Rehearser.OfBeans> beans,
            Instance<Rehearser.OfLogins> logins) {
        // Quarkus 3.40 needs the application's loader to create the validator. A caller in the common pool may have another.
        Thread caller = Thread.currentThread();
        ClassLoader before = caller.getContextClassLoader();
        var factory = RaftConfigHolder.sequence().valueChecks();
        caller.setContextClassLoader(factory.classes());
        try {
            return factory.create(validator.get(), new Rehearser.Both(orNothing(beans), orNothing(logins)));
        } finally {
            caller.setContextClassLoader(before);
        }
    }

    private static Rehearser orNothing(Instance<? extends Rehearser> bean) {
        return bean.isResolvable() ? bean.get() : new Rehearser.Nothing();
    }

    @Produces
    @Singleton
    DeclaredValueValidator declaredValues(LocalValueChecks checks) {
        return checks.values();
    }

    @Produces
    @Singleton
    UsageReporter usageReporter() {
        return RaftConfigHolder.sequence().usage();
    }

    @Produces
    @Singleton
    ApplicationBuild build() {
        return RaftConfigHolder.sequence().build();
    }

    @Produces
    @Singleton
    LiveComponentRegistry liveComponents() {
        return RaftConfigHolder.sequence().components();
    }

    @Produces
    @Singleton
    CallingThread callingThread() {
        return RaftConfigHolder.sequence().callingThread();
    }

    @Produces
    @Singleton
    ConfigClient client(EmbeddedNode node, LocalValueChecks checks, CallingThread thread, LiveComponentRegistry components) {
        return node.createClient(checks, thread, components);
    }

    /** From the start on, the writes of followers must leave this application able to start. */
    void checkWritesOfFollowers(@Observes StartupEvent started, Instance<ConfigClient> client) {
        FollowersPort port = RaftConfigHolder.isRunning() ? RaftConfigHolder.running().followersPort() : null;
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
        StartSequence start = RaftConfigHolder.sequenceOrNull();
        boolean isEarly = start == null || !start.hasCompleteConfig();
        return (LiveValue<T>) (isEarly ? new LiveValueSpec.Lazy<>(() -> live.in(RaftConfigHolder.liveValues()))
                : live.in(RaftConfigHolder.liveValues()));
    }

    @Produces
    @ApplicationScoped
    ApplicationView view() {
        return RaftConfigHolder.sequence().view();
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
}
