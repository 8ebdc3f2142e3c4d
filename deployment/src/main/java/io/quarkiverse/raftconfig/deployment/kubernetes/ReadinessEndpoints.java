package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/**
 * Where the application reports the readiness check of the extension.
 *
 * @param paths empty if the check is off
 */
record ReadinessEndpoints(Set<String> paths) {
    /** As text, because the class can't be loaded without the health extension. */
    private static final String CHECK = "io.quarkiverse.raftconfig.health.RaftConfigReadinessCheck";
    private static final List<String> SWITCHES = List.of("quarkus.raft-config.health.enabled",
            "quarkus.smallrye-health.enabled", "quarkus.smallrye-health.extensions.enabled",
            "quarkus.smallrye-health.check.\"" + CHECK + "\".enabled", "io.smallrye.health.check." + CHECK + ".enabled");

    /** @param readinessPath such as {@code /q/health/ready}; null without the health extension */
    static ReadinessEndpoints of(@Nullable String readinessPath, SmallRyeConfig config) {
        if (readinessPath == null || !isCheckOn(config)) {
            return new ReadinessEndpoints(Set.of());
        }
        // The root of the health endpoints reports all checks.
        String suffix = "/" + config.getOptionalValue("quarkus.smallrye-health.readiness-path", String.class).orElse("ready");
        if (readinessPath.endsWith(suffix)) {
            String root = readinessPath.substring(0, readinessPath.length() - suffix.length());
            return new ReadinessEndpoints(Set.of(readinessPath, root));
        }
        return new ReadinessEndpoints(Set.of(readinessPath));
    }

    private static boolean isCheckOn(SmallRyeConfig config) {
        return SWITCHES.stream().allMatch(it -> isUnsetOr(true, it, config))
                && isUnsetOr(false, "mp.health.disable-default-procedures", config);
    }

    /** False for a value that is only known at run time. */
    private static boolean isUnsetOr(boolean expected, String name, SmallRyeConfig config) {
        ConfigValue setting = config.getConfigValue(name);
        if (setting.getValue() == null) {
            return setting.getRawValue() == null;
        }
        return Boolean.valueOf(expected).equals(config.requireConverter(Boolean.class).convert(setting.getValue()));
    }

    /** Whether the readiness probe of this container fails while the check is down. */
    boolean areProbedIn(Container container) {
        Probe probe = container.getReadinessProbe();
        HTTPGetAction request = probe == null ? null : probe.getHttpGet();
        if (request == null || request.getPath() == null || request.getPort() == null) {
            return false;
        }
        boolean asksThePod = request.getHost() == null || request.getHost().isEmpty();
        return asksThePod && paths.contains(request.getPath()) && hasPort(container, request.getPort());
    }

    /** Any other port may belong to a sidecar. */
    private static boolean hasPort(Container container, IntOrString port) {
        Object nameOrNumber = port.getValue();
        return container.getPorts().stream()
                .anyMatch(it -> nameOrNumber.equals(it.getName()) || nameOrNumber.equals(it.getContainerPort()));
    }
}
