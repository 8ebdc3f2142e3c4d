package io.quarkiverse.raftconfig.rest.start;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;

/** The application has health checks, but not those of the node. */
@Tag("slow")
class DisabledHealthChecksTest extends UnprobedMemberContract {
    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = application("quarkus.raft-config.health.enabled=false")
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-smallrye-health", Version.getVersion())));

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    @Override
    Path jar() {
        return built.getBuiltArtifactPath();
    }
}
