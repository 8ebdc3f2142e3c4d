package io.quarkiverse.raftconfig.openfeature;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;

import org.eclipse.microprofile.config.ConfigProvider;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.NoOpProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkus.arc.DefaultBean;
import io.quarkus.runtime.Startup;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/** Feeds {@link FlagProvider} while the application runs, and registers it with OpenFeature. */
@Singleton
@Startup(Interceptor.Priority.PLATFORM_BEFORE)
public class FlagProviderLifecycle {

    /** Of names that differ only by quotes, the higher ordinal wins, then one with a profile. The name breaks ties. */
    private static final BinaryOperator<ConfigValue> WINNER = BinaryOperator.maxBy(Comparator
            .comparingInt(ConfigValue::getConfigSourceOrdinal).thenComparing(value -> value.getProfile() != null)
            .thenComparing(ConfigValue::getName));

    private final OpenFeatureAPI api = OpenFeatureAPI.getInstance();
    private final FlagProvider provider;
    private boolean isDefault;
    private boolean stopped;

    FlagProviderLifecycle(FlagProvider provider) {
        this.provider = provider;
    }

    @PostConstruct
    void start() {
        SmallRyeConfig config = ConfigProvider.getConfig().unwrap(SmallRyeConfig.class);
        if (RaftConfigHolder.isRunning()) {
            RaftConfigHolder.liveValues().keepReading(FeatureFlags.PREFIX, () -> read(config));
            register();
            RaftConfigHolder.watchStaleness(this::reportStaleness);
        } else {
            read(config);
            register();
        }
    }

    /** The domain keeps its events and its state, also after the application has set another default. */
    private void register() {
        api.setProviderAndWait(FlagProvider.NAME, provider);
        FeatureProvider other = api.getProvider();
        isDefault = other instanceof NoOpProvider;
        if (isDefault) {
            api.setProviderAndWait(provider);
        } else {
            RaftConfigLog.LOG.otherDefaultProvider(other.getClass().getName(), FlagProvider.NAME);
        }
    }

    /** The node stops later, and may still see a change. */
    @PreDestroy
    synchronized void stop() {
        stopped = true;
        api.shutdown();
        provider.close();
    }

    /** Has a proxy, so beans that are created before the node has started can inject it. */
    @Produces
    @DefaultBean
    @ApplicationScoped
    Client client() {
        return isDefault ? api.getClient() : api.getClient(FlagProvider.NAME);
    }

    private synchronized void reportStaleness(boolean isStale) {
        if (!stopped) {
            provider.reportStaleness(isStale);
        }
    }

    private synchronized void read(SmallRyeConfig config) {
        if (stopped) {
            return;
        }
        Map<String, ConfigValue> values = new HashMap<>();
        for (String name : config.getPropertyNames()) {
            ConfigValue value = name.startsWith(FeatureFlags.PREFIX) ? config.getConfigValue(name) : null;
            if (value != null && value.getValue() != null) {
                values.merge(FeatureFlags.keyOf(name), value, WINNER);
            }
        }
        Map<String, String> texts = new HashMap<>();
        values.forEach((key, value) -> texts.put(key, value.getValue()));
        texts.values().removeIf(String::isEmpty);
        provider.update(texts);
    }
}
