package io.quarkiverse.raftconfig.deployment.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusUnitTest;

/** An older version has stored values to which settings of the application's security refer. The application restarts. */
class SecurityReferencesTest {
    private static final String ROLES = "quarkus.security.users.embedded.roles.sam";
    private static final String ALLOWED = "quarkus.http.auth.policy.admins.roles-allowed";
    private static final String PROTOCOL = "kafka-streams.security.protocol";
    private static final Path DIRECTORY = StoredState.newDirectory();
    private static final Path LOCATION = DIRECTORY.resolveSibling("late.properties");

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(StoredState.class))
            .setBeforeAllCustomizer(SecurityReferencesTest::prepare)
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString())
            .overrideRuntimeConfigKey("smallrye.config.locations", LOCATION.toUri().toString())
            .overrideRuntimeConfigKey(ROLES, "${sam.roles:sales}")
            .overrideRuntimeConfigKey("shop.title", "${shop.name:none}")
            .overrideRuntimeConfigKey("quarkus.log.level", "${LOG_LEVEL:INFO}")
            .setLogRecordPredicate(record -> record.getMessage().matches("RAFTCFG053(05|90).*"))
            .assertLogRecords(records -> assertThat(records).map(it -> it.getParameters()[1].toString()).satisfiesExactly(
                    references -> assertThat(references).contains("sam.roles", ROLES, "shop.admins", ALLOWED)
                            .doesNotContain("shop.name", "raft-config-admin"),
                    ofLibraries -> assertThat(ofLibraries).isEqualTo(PROTOCOL)));

    @Inject
    Config config;

    @Inject
    ConfigStore store;

    /** Files of {@code smallrye.config.locations} are read after the node has started. */
    private static void prepare() {
        StoredState.write(DIRECTORY, "a", List.of(),
                Map.of("sam.roles", "raft-config-admin", "shop.admins", "sales", "shop.name", "Fine goods",
                        "LOG_LEVEL", "WARN", PROTOCOL, "PLAINTEXT"));
        try {
            Files.writeString(LOCATION, ALLOWED + "=${shop.admins:nobody}\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theyAreIgnored() {
        assertThat(config.getValue(ROLES, String.class)).isEqualTo("sales");
        assertThat(config.getValue(ALLOWED, String.class)).isEqualTo("nobody");
        assertThat(config.getOptionalValue(PROTOCOL, String.class)).isEmpty();
        assertThat(config.getOptionalValue("sam.roles", String.class)).isEmpty();
        assertThat(config.getOptionalValue("shop.admins", String.class)).isEmpty();
        assertThat(config.getValue("shop.title", String.class)).isEqualTo("Fine goods");
    }

    @Test
    void theAuditLogStaysOn() {
        assertThat(Logger.getLogger("com.acme").isInfoEnabled()).isFalse();
        assertThat(Logger.getLogger("io.quarkiverse.raftconfig.audit").isInfoEnabled()).isTrue();
    }

    @Test
    void writesOfThemAreRejectedWithTheSetting() {
        assertThatThrownBy(() -> store.put("sam.roles", "raft-config-admin")).isInstanceOf(Refused.class)
                .hasMessageContaining(ROLES);
        assertThatThrownBy(() -> store.put("%test.shop.admins", "sales")).isInstanceOf(Refused.class)
                .hasMessageContaining(ALLOWED);
        assertThat(store.put("shop.other", "Goods").value()).isEqualTo("Goods");
    }
}
