package io.quarkiverse.raftconfig.rest.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** The application has the security extension, but no login, and {@code admin} has no password. */
@Tag("slow")
class SecurityWithoutLoginTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(AdminPassword.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-security", Version.getVersion())))
            .overrideConfigKey("quarkus.raft-config.rest.security", "required")
            .setLogRecordPredicate(record -> record.getMessage().contains("QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD"))
            .assertLogRecords(records -> assertThat(records).hasSize(1));

    @Test
    void nobodyGetsInAndTheLogSaysHowToOpenTheApi() {
        AdminPassword.othersOpenNothing();
    }
}
