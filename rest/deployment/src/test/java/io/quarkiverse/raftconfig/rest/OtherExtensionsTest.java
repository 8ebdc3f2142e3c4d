package io.quarkiverse.raftconfig.rest;

import java.util.List;

import org.junit.jupiter.api.Nested;

import io.quarkiverse.raftconfig.rest.monitoring.MetricsChapter;
import io.quarkiverse.raftconfig.rest.monitoring.OneHealthCheckChapter;
import io.quarkiverse.raftconfig.rest.openapi.OpenApiLeftOutChapter;
import io.quarkiverse.raftconfig.testing.SharedApplication;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** The chapters that need the extensions for metrics and OpenAPI, or a setting of that for health checks. */
public class OtherExtensionsTest implements SharedApplication {
    @Override
    public QuarkusUnitTest application() {
        return new QuarkusUnitTest().withApplicationRoot(jar -> jar.addClass(GreetingResource.class))
                .setForcedDependencies(List.of(
                        Dependency.of("io.quarkus", "quarkus-micrometer-registry-prometheus", Version.getVersion()),
                        Dependency.of("io.quarkus", "quarkus-smallrye-openapi", Version.getVersion())))
                // For MetricsChapter.
                .overrideConfigKey("quarkus.raft-config.limits.application-size", "1M")
                .overrideConfigKey("greeting", "Hello")
                // For OneHealthCheckChapter.
                .overrideRuntimeConfigKey("quarkus.smallrye-health.check.\""
                        + "io.quarkiverse.raftconfig.health.RaftConfigReadinessCheck\".enabled", "false");
    }

    @Nested
    class Metrics extends MetricsChapter {
    }

    @Nested
    class OpenApiLeftOut extends OpenApiLeftOutChapter {
    }

    @Nested
    class OneHealthCheck extends OneHealthCheckChapter {
    }
}
