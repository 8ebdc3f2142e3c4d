package io.quarkiverse.raftconfig.runtime;

import static io.quarkiverse.raftconfig.runtime.settings.TestSettings.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.cluster.wire.tls.PeerTls;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;

/** How the settings turn on TLS between nodes, and that no message or text shows a secret. */
class PeerTlsTest {
    private static final String MEMBERS = "a=10.0.0.1:7420,b=10.0.0.2:7420";
    private static final String SECRET = "hYq2vC8mZk1R+f0sTQ7xJd5aWn3bLu6e";
    private static final String OTHER = "Zk1R+f0sTQ7xJd5aWn3bLu6ehYq2vC8m";

    @Test
    void aSecretIsAllThatAClusterNeeds() {
        PeerTls tls = tls(LaunchMode.NORMAL, Map.of("members", MEMBERS, "node-id", "a", "peer.secret", SECRET));

        assertThat(tls.secret()).isEqualTo(SECRET);
        assertThat(tls.plainText()).isFalse();
    }

    @Test
    void inDevAndTestModeNothingIsNeededButASecretTurnsTlsOn() {
        for (LaunchMode mode : new LaunchMode[] { LaunchMode.DEVELOPMENT, LaunchMode.TEST }) {
            assertThat(tls(mode, Map.of("members", MEMBERS)).plainText()).isTrue();
            assertThat(tls(mode, Map.of("members", MEMBERS, "peer.secret", SECRET)).plainText()).isFalse();
        }
    }

    @Test
    void aClusterThatMovesToTlsAcceptsBoth() {
        PeerTls tls = tls(LaunchMode.NORMAL,
                Map.of("members", MEMBERS, "node-id", "a", "peer.secret", SECRET, "peer.insecure", "true"));

        assertThat(tls.hasCredentials()).isTrue();
        assertThat(tls.plainText()).isTrue();
    }

    /** {@code openssl rand -base64 32 > file} writes one, and an environment variable keeps it. */
    @Test
    void theNewLineAtTheEndOfAFileIsNoPartOfTheSecret() {
        PeerTls tls = tls(LaunchMode.NORMAL,
                Map.of("peer.secret", SECRET + "\n", "peer.previous-secret", " " + OTHER + "\r\n"));

        assertThat(tls.secret()).isEqualTo(SECRET);
        assertThat(tls.previousSecret()).isEqualTo(OTHER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "peer.secret          | 0123456789abcdef0123456789abcde      | peer.previous-secret |        | at least 32 characters",
            "peer.secret          | 012345678012345678012345678012345678 | peer.previous-secret |        | 10 of them different",
            "peer.previous-secret | 0123456789abcdef0123456789abcdef     | peer.secret          |        | without quarkus.raft-config.peer.secret",
            "peer.previous-secret | 0123456789abcdef0123456789abcdef     | peer.secret          | 0123456789abcdef0123456789abcdef | is the same as quarkus.raft-config.peer.secret",
            "peer.previous-secret | 0123456789abcdef                     | peer.secret          | 0123456789abcdef0123456789abcdef | too easy to guess",
            "peer.tls-configuration-name | peers                         | peer.identity        | node   | set one of quarkus.tls.peers.key-store.pem, .p12 and .jks",
    })
    void aSettingThatCannotBeUsedIsNamedWithoutItsValue(String name, String value, String other, String otherValue,
            String message) {
        Map<String, String> settings = new HashMap<>(Map.of(name, value));
        if (otherValue != null) {
            settings.put(other, otherValue);
        }
        assertThatThrownBy(() -> read(LaunchMode.NORMAL, settings)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("quarkus.raft-config." + name).hasMessageContaining(message)
                .hasMessageNotContaining("0123456");
    }

    @Test
    void theTextOfTheSettingsHasNoSecret() {
        ValidatedSettings settings = read(LaunchMode.NORMAL, Map.of("peer.secret", SECRET, "peer.previous-secret", OTHER,
                "secrets.key", SECRET, "secrets.previous-keys", OTHER));

        assertThat(settings.toString()).contains("quarkus.raft-config.peer.secret").doesNotContain(SECRET, OTHER);
        assertThat(settings.initial()).containsEntry("quarkus.raft-config.peer.secret", SECRET);
    }

    private static PeerTls tls(LaunchMode mode, Map<String, String> settings) {
        return read(mode, settings).tls();
    }
}
