package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/** The settings of the node in a generated pod. Names are those below {@code quarkus.raft-config}. */
record PodSettings(Container container, SmallRyeConfig config) {
    /** That of {@code .env}. From there on, a source belongs to the machine of the build, and no pod has it. */
    private static final int BUILD_MACHINE_ORDINAL = 295;

    static String variable(String name) {
        return RaftConfigSettings.key(name).replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
    }

    /** Whether the environment of the pod, or the configuration of the application, has this setting. */
    boolean has(String name) {
        return inEnvironment(name).isPresent() || configured(name).isPresent();
    }

    /** An empty value turns it off. One that is only known at run time does not. */
    boolean follows() {
        return inEnvironment("follow").map(it -> it.getValueFrom() != null || value("follow").isPresent())
                .orElseGet(() -> configured("follow").filter(it -> !"".equals(it.getValue())).isPresent());
    }

    /** Empty also if the value is only known at run time. */
    Optional<String> value(String name) {
        return (inEnvironment(name).isPresent() ? inEnvironment(name).map(EnvVar::getValue)
                : configured(name).map(ConfigValue::getValue)).filter(it -> !it.isEmpty());
    }

    /** Empty also if it is not a number: Kubernetes may replace {@code $(PORT)} by one. */
    Optional<Integer> number(String name) {
        return value(name).map(String::strip).filter(it -> it.matches("\\d{1,9}")).map(Integer::valueOf);
    }

    /** Of a duration. Empty also for a placeholder, which a later tool or Kubernetes replaces. */
    Optional<Long> seconds(String name) {
        try {
            return value(name).map(DurationConverter::parseDuration).map(Duration::toSeconds);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    Optional<EnvVar> inEnvironment(String name) {
        return container.getEnv().stream().filter(it -> it.getName().equals(variable(name))).findFirst();
    }

    private Optional<ConfigValue> configured(String name) {
        String key = RaftConfigSettings.key(name);
        return Stream.of(key, key + "[0]").map(config::getConfigValue)
                .filter(it -> isWritten(it) && it.getConfigSourceOrdinal() < BUILD_MACHINE_ORDINAL).findFirst();
    }

    /** False for a default. */
    static boolean isWritten(ConfigValue value) {
        return value.getRawValue() != null && value.getConfigSourceOrdinal() != Integer.MIN_VALUE;
    }

    /** Unless the application {@linkplain #has has} this setting. */
    void setDefault(String name, String value) {
        if (!has(name)) {
            set(name, value);
        }
    }

    /** Unless the container has this variable. */
    void add(EnvVar variable) {
        if (container.getEnv().stream().noneMatch(it -> it.getName().equals(variable.getName()))) {
            set(variable);
        }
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
