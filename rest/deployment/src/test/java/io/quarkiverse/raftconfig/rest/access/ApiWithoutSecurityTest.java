package io.quarkiverse.raftconfig.rest.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.Replica;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;

/** An application in production logs that its HTTP API is open to everyone. */
@Tag("applications")
class ApiWithoutSecurityTest {
    private static final String WARNING = "RAFTCFG05202";
    private static final String ERROR = "RAFTCFG05203";

    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = new QuarkusProdModeTest()
            .withApplicationRoot(jar -> jar.addAsResource(new StringAsset("""
                    quarkus.raft-config.rest.enabled=true
                    quarkus.raft-config.rest.security=none
                    %dev.quarkus.raft-config.rights.read=everybody
                    """), "application.properties"))
            .setApplicationName("open")
            .setRun(false);

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    @Test
    void isWarnedOf() {
        assertThat(output(Map.of())).contains(WARNING).doesNotContain(ERROR);
    }

    @Test
    void isAnErrorIfThereAreRights() {
        assertThat(output(Map.of("QUARKUS_RAFT_CONFIG_RIGHTS_ADMIN", "boss"))).contains(ERROR).doesNotContain(WARNING);
        assertThat(output(Map.of("QUARKUS_RAFT_CONFIG_RIGHTS_PREFIXES__PRICING__WRITE", "sales"))).contains(ERROR);
    }

    private String output(Map<String, String> environment) {
        Path directory = StoredState.newDirectory();
        try (Replica replica = Replica
                .run(built.getBuiltArtifactPath(), Objects.requireNonNull(directory.getParent()), environment,
                        Map.of("quarkus.raft-config.data-dir", directory.toString()))
                .awaitStarted()) {
            return replica.output();
        }
    }
}
