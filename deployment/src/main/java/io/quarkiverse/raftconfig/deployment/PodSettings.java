package io.quarkiverse.raftconfig.deployment;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import org.eclipse.microprofile.config.ConfigProvider;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.quarkiverse.raftconfig.settings.RaftConfigSettings;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/** The settings of the node in a generated pod. Names are those below {@code quarkus.raft-config}. */
record PodSettings(Container container) {
    static String variable(String name) {
        return RaftConfigSettings.key(name).replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
    }

    /** Whether the environment of the pod, or the configuration of the application, has this setting. */
    boolean has(String name) {
        ConfigValue configured = configured(name);
        return inEnvironment(name).isPresent()
                || (configured.getRawValue() != null && configured.getConfigSourceOrdinal() != Integer.MIN_VALUE);
    }

    /** Empty also if the value is only known at run time. */
    Optional<String> value(String name) {
        return Optional.ofNullable(inEnvironment(name).isPresent() ? inEnvironment(name).get().getValue()
                : configured(name).getValue()).filter(it -> !it.isEmpty());
    }

    Optional<EnvVar> inEnvironment(String name) {
        return container.getEnv().stream().filter(it -> it.getName().equals(variable(name))).findFirst();
    }

    private static ConfigValue configured(String name) {
        return ConfigProvider.getConfig().unwrap(SmallRyeConfig.class).getConfigValue(RaftConfigSettings.key(name));
    }

    void set(String name, String value) {
        set(new EnvVar(variable(name), value, null));
    }

    void set(EnvVar variable) {
        List<EnvVar> all = new ArrayList<>(container.getEnv());
        all.removeIf(it -> it.getName().equals(variable.getName()));
        all.add(variable);
        container.setEnv(all);
    }
}
