package io.quarkiverse.raftconfig.deployment;

import java.net.URI;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.runtime.RaftConfigRecorder;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.util.UriNormalizationUtil;
import io.quarkus.resteasy.common.spi.ResteasyJaxrsProviderBuildItem;

/** Adds {@code RequestFailureProbe} to an application with an HTTP server, so that a trial compares its requests. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
final class RequestFailureProbeProcessor {
    private static final String PACKAGE = "io.quarkiverse.raftconfig.runtime.trial.";
    private static final String HEALTH = "quarkus.smallrye-health.";

    /** By their names: these classes can't be loaded without their server. */
    @BuildStep
    void observers(Capabilities capabilities, BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<ResteasyJaxrsProviderBuildItem> providers, BuildProducer<RestRoutesProvider.Wanted> restRoutes) {
        if (!capabilities.isPresent(Capability.VERTX_HTTP)) {
            return;
        }
        beans.produce(AdditionalBeanBuildItem.unremovableOf(PACKAGE + "RequestFailureProbe"));
        beans.produce(AdditionalBeanBuildItem.unremovableOf(PACKAGE + "HttpRequestObserver"));
        if (capabilities.isPresent(Capability.GRPC)) {
            beans.produce(AdditionalBeanBuildItem.unremovableOf(PACKAGE + "GrpcCallObserver"));
        }
        if (capabilities.isPresent(Capability.RESTEASY_REACTIVE)) {
            restRoutes.produce(new RestRoutesProvider.Wanted());
        }
        if (capabilities.isPresent(Capability.RESTEASY)) {
            providers.produce(new ResteasyJaxrsProviderBuildItem(PACKAGE + "ResteasyClassicRouteObserver"));
        }
    }

    /** Reads the settings, because the build items with these paths would add an HTTP server to each application. */
    @BuildStep
    @Record(ExecutionTime.RUNTIME_INIT)
    void specialPaths(Capabilities capabilities, RaftConfigRecorder recorder) {
        if (!capabilities.isPresent(Capability.VERTX_HTTP)) {
            return;
        }
        Config config = ConfigProvider.getConfig();
        URI root = UriNormalizationUtil.normalizeWithBase(URI.create("/"), setting(config, "quarkus.http.root-path", "/"),
                true);
        URI others = UriNormalizationUtil.normalizeWithBase(root,
                setting(config, "quarkus.http.non-application-root-path", "q"), true);
        Stream<URI> probes = probes(config).map(it -> UriNormalizationUtil.normalizeWithBase(others, it, false));
        recorder.trialsIgnoreRequests(root.getPath(), Stream.concat(Stream.of(others), probes).map(URI::getPath).toList());
        if (capabilities.isPresent(Capability.SMALLRYE_GRAPHQL)) {
            recorder.trialsExpectGraphQl(UriNormalizationUtil
                    .normalizeWithBase(root, setting(config, "quarkus.smallrye-graphql.root-path", "graphql"), false)
                    .getPath());
        }
    }

    /** Health checks and metrics can have paths anywhere. */
    private static Stream<String> probes(Config config) {
        return Stream.concat(
                Stream.of(setting(config, HEALTH + "root-path", "health"),
                        setting(config, "quarkus.micrometer.export.prometheus.path", "metrics")),
                // Relative ones are below the root path of the health checks.
                Stream.of("liveness-path", "readiness-path", "startup-path").map(it -> setting(config, HEALTH + it, ""))
                        .filter(it -> it.startsWith("/")));
    }

    private static String setting(Config config, String name, String byDefault) {
        return config.getOptionalValue(name, String.class).orElse(byDefault);
    }
}
