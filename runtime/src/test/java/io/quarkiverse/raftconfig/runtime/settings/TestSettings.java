package io.quarkiverse.raftconfig.runtime.settings;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Settings as an application would have them. */
public final class TestSettings {
    private TestSettings() {
    }

    /**
     * Reads as the application does: from a factory inside a configuration.
     *
     * @param settings by name, without {@code quarkus.raft-config.} in front unless they are others of Quarkus
     */
    public static ValidatedSettings read(LaunchMode launchMode, Map<String, String> settings) {
        return read(launchMode, settings, Map.of());
    }

    /**
     * For a node that runs on the real clock: no stall of the machine exceeds a limit, unless the test sets a short one. It
     * starts with its last known values, because without a majority it would wait for the whole long limit.
     */
    public static ValidatedSettings patient(LaunchMode launchMode, Map<String, String> settings) {
        return patient(launchMode, settings, new TimeLimits(10));
    }

    public static ValidatedSettings patient(LaunchMode launchMode, Map<String, String> settings, TimeLimits limits) {
        Map<String, String> all = new TreeMap<>(Map.of("election-timeout", "10s", "startup.timeout", "60s",
                "shutdown.timeout", "60s", "startup.mode", "last-known"));
        all.putAll(settings);
        ValidatedSettings read = read(launchMode, all);
        return new ValidatedSettings(launchMode, read.nodeId(), read.members(), read.pods(), read.ownPeerPort(), read.tls(),
                read.dataDir(), read.mapping(), read.initial(), read.configured(), limits);
    }

    /** @param environment variables, by name */
    public static ValidatedSettings read(LaunchMode launchMode, Map<String, String> settings, Map<String, String> environment) {
        Map<String, String> properties = new TreeMap<>();
        settings.forEach(
                (name, value) -> properties.put(
                        name.startsWith("quarkus.") || name.startsWith("%") ? name : "quarkus.raft-config." + name, value));
        AtomicReference<@Nullable ValidatedSettings> read = new AtomicReference<>();
        ConfigSourceFactory factory = context -> {
            read.set(SettingsReader.read(context, launchMode));
            return List.of();
        };
        AdminPasswordSetting.addTo(new SmallRyeConfigBuilder())
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(properties, "test", 250), new EnvConfigSource(environment, 300))
                .withSources(factory)
                .build();
        return Objects.requireNonNull(read.get());
    }
}
