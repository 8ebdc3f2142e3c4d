package io.quarkiverse.raftconfig.runtime;

import java.util.List;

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

import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.logging.MDC;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.client.BlockingConfigStore;
import io.quarkiverse.raftconfig.client.ConfigClient;
import io.quarkiverse.raftconfig.client.UniConfigStore;
import io.quarkiverse.raftconfig.health.NodeHealth;
import io.quarkiverse.raftconfig.node.Node;
import io.quarkiverse.raftconfig.node.call.CallingThread;
import io.quarkiverse.raftconfig.schema.DeclaredValues;
import io.quarkiverse.raftconfig.schema.Effect;
import io.quarkiverse.raftconfig.schema.NextStart;
import io.quarkiverse.raftconfig.schema.OldValues;
import io.quarkiverse.raftconfig.schema.PropertyUses;
import io.quarkiverse.raftconfig.schema.Schema;
import io.quarkiverse.raftconfig.settings.Settings;
import io.quarkiverse.raftconfig.source.LiveValues;
import io.quarkiverse.raftconfig.source.Shadows;
import io.quarkiverse.raftconfig.state.ImaginedState;
import io.quarkiverse.raftconfig.state.Transaction.Change;
import io.quarkiverse.raftconfig.write.ValueRules;
import io.quarkiverse.raftconfig.write.WriteRules;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.config.SmallRyeConfig;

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

    @Produces
    @Singleton
    NodeHealth health() {
        return RaftConfigHolder.running();
    }

    @Produces
    @Singleton
    Schema schema() {
        return Schema.of(application().classes());
    }

    @Produces
    @Singleton
    DeclaredValues declaredValues(Schema schema, Validator validator) {
        return new DeclaredValues(schema, config(), application().recipe(), validator, application().classes());
    }

    @Produces
    @Singleton
    PropertyUses uses() {
        return application().uses();
    }

    @Produces
    @Singleton
    OldValues oldValues() {
        return application().oldValues();
    }

    @Produces
    @Singleton
    LiveValues liveValues() {
        return application().liveValues();
    }

    @Produces
    @Singleton
    Shadows shadows() {
        return application().shadows(config());
    }

    private static SmallRyeConfig config() {
        return ConfigProvider.getConfig().unwrap(SmallRyeConfig.class);
    }

    @Produces
    @Singleton
    CallingThread callingThread() {
        RunningNode node = RaftConfigHolder.running();
        return new QuarkusCallingThread(application().classes(),
                config().getOptionalValue("quarkus.application.name", String.class).orElse("application"), node.times());
    }

    @Produces
    @Singleton
    ConfigClient client(Node node, Schema schema, DeclaredValues values, Validator validator, CallingThread thread) {
        RunningNode running = RaftConfigHolder.running();
        Settings settings = running.settings();
        PropertyUses uses = uses();
        NextStart start = application().nextStart(schema, values, new MappingValidator(() -> validator));
        WriteRules rules = new WriteRules(settings.writeLimits(), new ValueRules() {
            @Override
            public List<String> problems(String name, String value) {
                return values.problems(name, value);
            }

            @Override
            public List<String> problemsWhereDeclared(String name, String value) {
                return values.problemsWhereDeclared(name, value);
            }

            @Override
            public String elementAround(String name) {
                return schema.elementAround(name);
            }

            @Override
            public boolean mayPreventNextStart(Change change) {
                return start.mayDependOn(change);
            }

            @Override
            public List<Violation> problemsOfNextStart(List<Change> changes, ImaginedState before) {
                return start.problems(changes, before);
            }

            @Override
            public @Nullable String whyUnused(String name) {
                if (uses.effect(name) != Effect.UNUSED) {
                    return null;
                }
                String nearest = uses.nearest(name);
                return "is not used by this application. "
                        + (nearest == null ? "Correct or remove it" : "Did you mean " + nearest + "?");
            }

            @Override
            public boolean needsRestart(String name) {
                return uses.needsRestart(name);
            }
        }, running.encryption());
        ConfigClient client = new ConfigClient(node, rules, thread, settings.mapping().limits().watches());
        running.usedBy(client);
        return client;
    }

    /** From the start on, the writes of followers must leave this application able to start. */
    void checkWritesOfFollowers(@Observes StartupEvent started, Instance<ConfigClient> client) {
        RunningNode running = RaftConfigHolder.runningOrNull();
        FollowersPort port = running == null ? null : running.followersPort();
        if (port != null) {
            port.writer().set(client.get().writer());
        }
    }

    /** The same revision for a whole request: that of the first use. From then on, log lines of the request can show it. */
    @Produces
    @RequestScoped
    ConfigSnapshot snapshot() {
        ConfigSnapshot snapshot = RaftConfigHolder.running().clearState().table();
        MDC.put(LOGGED_REVISION, String.valueOf(snapshot.revision()));
        return snapshot;
    }

    void endOfRequest(@Disposes ConfigSnapshot snapshot) {
        MDC.remove(LOGGED_REVISION);
    }

    /** For every type: the build has checked the injection point. */
    @Produces
    @Dependent
    @LiveValueOf(name = "", type = "", mapping = false)
    @SuppressWarnings("unchecked")
    <T> LiveValue<T> liveValue(InjectionPoint point) {
        LiveValueSpec live = LiveValueSpec.of(point);
        RunningNode node = RaftConfigHolder.runningOrNull();
        return (LiveValue<T>) (node == null || !node.application().hasConfiguration()
                ? new LiveValueSpec.Lazy<>(() -> live.in(application()))
                : live.in(node.application()));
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

    private static ServedApplication application() {
        return RaftConfigHolder.running().application();
    }
}
