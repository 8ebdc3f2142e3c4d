package io.quarkiverse.raftconfig.rest.start;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;

/** The application lacks the extension for health checks. */
@Tag("slow")
class WithoutHealthChecksTest extends UnprobedMemberContract {
    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = application("");

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    @Override
    Path jar() {
        return built.getBuiltArtifactPath();
    }
}
