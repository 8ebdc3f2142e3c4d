package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;

/** A node without data founds no cluster by mistake: not for a mistyped setting, and not with the members of production. */
class FirstStartTest {
    @TempDir
    Path directory;

    @Test
    void aMistypedSettingStopsItWithTheNearestOne() {
        assertThatThrownBy(() -> start(LaunchMode.NORMAL, Map.of("memberz", "a=localhost:7420,b=localhost:7421")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("quarkus.raft-config.memberz (the nearest setting is quarkus.raft-config.members)");

        // and the directory is still free for a node of whatever name
        start(LaunchMode.NORMAL, Map.of("node-id", "other")).close();
    }

    @Test
    void withDataItStartsAllTheSame() {
        start(LaunchMode.NORMAL, Map.of()).close();
        start(LaunchMode.NORMAL, Map.of("of-a-later-version", "x")).close();
    }

    @Test
    void inDevModeItNeedsANameToHaveMembers() {
        // given the members of production, for all profiles
        Map<String, String> members = Map.of("members", "prod-a=localhost:1,prod-b=localhost:2");

        // then a node that nobody has named is alone, now and when it has data
        for (int i = 0; i < 2; i++) {
            try (EmbeddedNode alone = start(LaunchMode.DEVELOPMENT, members)) {
                assertThat(((MemberStatus) alone.status()).voters()).isEqualTo(1);
                assertThat(((MemberStatus) alone.status()).notConnected()).isEmpty();
            }
        }
    }

    @Test
    void saysThatItHasAnotherPortThanMembersSay() {
        int port = Ports.free();
        try (Logged logged = Logged.forOperators();
                EmbeddedNode node = start(LaunchMode.NORMAL, Map.of("node-id", "a", "members", "a=localhost:1",
                        "peer.port", String.valueOf(port)))) {
            assertThat(((MemberStatus) node.status()).voters()).isEqualTo(1);
            assertThat(logged.messages()).anySatisfy(
                    it -> assertThat(it).contains("port " + port, "quarkus.raft-config.members says localhost:1")
                            // A cluster of one opens no port.
                            .doesNotContain("listens"));
        }
    }

    private EmbeddedNode start(LaunchMode launchMode, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("data-dir", directory.resolve("data").toString());
        return StartSequence.startNode(TestSettings.patient(launchMode, all));
    }
}
