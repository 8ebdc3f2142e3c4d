package io.quarkiverse.raftconfig.it.keycloak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;

/** The settings in {@code docs/how-to/logins.md} are those of this application, which {@link KeycloakIT} starts. */
class KeycloakPageTest {
    @Test
    void thePageHasTheSettingsOfThisApplication() throws IOException {
        assertThat(Files.readString(Path.of("src/main/resources/application.properties")))
                .endsWith("\n" + KeycloakPage.block("OpenID Connect in an embedded store", "properties"));
    }
}
