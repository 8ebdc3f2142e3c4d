package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.TestSettings.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.Health.Readiness;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;

/** What may be set, what must not, and what is said about it. */
class SettingsReaderTest {
    private static final String THREE = "a=10.0.0.1:7420, b=b.example.org:7420,c=[::1]:7420";

    @Test
    void nothingNeedsToBeSet() {
        // when nothing is set in production
        ValidatedSettings settings = read(LaunchMode.NORMAL, Map.of());

        // then the defaults of the reference hold
        assertThat(settings.nodeId()).isNull();
        assertThat(settings.members()).isEmpty();
        assertThat(settings.tls().plainText()).isFalse();
        assertThat(settings.dataDir()).isEqualTo(Path.of("data/raft-config"));
        assertThat(settings.mapping().electionTimeout()).isEqualTo(Duration.ofSeconds(1));
        assertThat(settings.mapping().heartbeatInterval()).isEqualTo(Duration.ofMillis(100));
        assertThat(settings.mapping().startup().mode()).isEqualTo(RaftConfigSettings.Startup.Mode.PREFER_CURRENT);
        assertThat(settings.mapping().health().readiness()).isEqualTo(RaftConfigSettings.Health.Readiness.ONCE);
        assertThat(settings.mapping().limits().valueSize().asLongValue()).isEqualTo(64 << 10);
        assertThat(settings.mapping().ordinal()).isEqualTo(270);
    }

    @Test
    void aNameFromAMissingVariableFailsTheStart() {
        assertThatThrownBy(() -> read(LaunchMode.NORMAL, Map.of("application", "${MISSING}")))
                .hasMessageContaining("quarkus.raft-config.application refers to");
    }

    @Test
    void devAndTestModeKeepTheirDataUnderTarget() {
        assertThat(read(LaunchMode.DEVELOPMENT, Map.of()).dataDir()).isEqualTo(Path.of("target/raft-config/dev"));
        // A test that finds what an earlier one has written is no test: a new directory each time.
        assertThat(read(LaunchMode.TEST, Map.of()).dataDir()).isNull();
        assertThat(read(LaunchMode.TEST, Map.of("data-dir", "/srv/raft")).dataDir()).isEqualTo(Path.of("/srv/raft"));
    }

    @Test
    void membersAreNamedWithTheirAddresses() {
        ValidatedSettings settings = read(LaunchMode.NORMAL, Map.of("members", THREE, "peer.insecure", "true", "node-id", "b"));

        assertThat(settings.nodeId()).isEqualTo(new NodeId("b"));
        assertThat(settings.members()).isEqualTo(new TreeMap<>(Map.of(
                new NodeId("a"), "10.0.0.1:7420", new NodeId("b"), "b.example.org:7420", new NodeId("c"), "[::1]:7420")));
    }

    @Test
    void severalNodesNeedASecretInProduction() {
        // when nothing says how the nodes talk to each other, then one message has all ways, the shortest first
        for (Map<String, String> settings : List.of(Map.of("members", THREE), Map.of("join", "a:7420"),
                Map.of("members", THREE, "join", "a:7420", "peer.insecure", "false"))) {
            assertThatThrownBy(() -> read(LaunchMode.NORMAL, settings)).isInstanceOf(ConfigurationException.class)
                    .message().containsSubsequence("quarkus.raft-config.peer.secret is not set", "openssl rand -base64 32",
                            "quarkus.raft-config.peer.tls-configuration-name", "quarkus.raft-config.peer.insecure=true")
                    .containsOnlyOnce("Create it with");
        }

        // In dev and test mode the nodes are on this machine.
        assertThat(read(LaunchMode.DEVELOPMENT, Map.of("members", THREE)).tls().plainText()).isTrue();
        // A cluster of one opens no port, and may not grow.
        ValidatedSettings alone = read(LaunchMode.NORMAL, Map.of("members", "a=localhost:7420", "node-id", "a"));
        assertThat(alone.tls().plainText()).isFalse();
        assertThat(alone.node().membership().peersAllowed()).isFalse();
    }

    @Test
    void membershipChangesByRequestUnlessToldOtherwise() {
        assertThat(read(LaunchMode.TEST, Map.of("peer.advertised", "a.example.org:7420")).node().membership())
                .isEqualTo(new MembershipSettings(true, List.of(), "a.example.org:7420", 0, 0, 0));
        assertThat(read(LaunchMode.TEST, Map.of("join", "a:1,[::1]:2", "voters", "3", "replace-lost-after", "10m", "peer.host",
                "10.0.0.9")).node().membership())
                .isEqualTo(new MembershipSettings(true, List.of("a:1", "[::1]:2"), "10.0.0.9:7420", 3, 600_000, 0));
    }

    @Test
    void podsFindTheirMembersByTheirService() {
        ValidatedSettings settings = read(LaunchMode.NORMAL,
                Map.of("discovery.service", "shop-peers", "peer.insecure", "true", "node-id",
                        "shop-3", "remove-gone-after", "10m"));
        assertThat(settings.members()).containsOnlyKeys(new NodeId("shop-0"), new NodeId("shop-1"), new NodeId("shop-2"));
        assertThat(settings.node().membership()).isEqualTo(new MembershipSettings(true, List.of("shop-0.shop-peers:7420",
                "shop-1.shop-peers:7420", "shop-2.shop-peers:7420"), "shop-3.shop-peers:7420", 3, 0, 600_000));

        // In dev mode and tests there is no StatefulSet.
        assertThat(read(LaunchMode.DEVELOPMENT, Map.of("discovery.service", "shop-peers")).members()).isEmpty();

        // what does not fit is named
        assertThatThrownBy(() -> read(LaunchMode.NORMAL, Map.of("discovery.service", "", "node-id", "shop-0")))
                .hasMessageContaining("quarkus.raft-config.discovery.service is empty");
        assertThatThrownBy(() -> read(LaunchMode.NORMAL, Map.of("discovery.service", "shop-peers", "node-id", "shop-0",
                "discovery.replicas", "2000000000", "peer.port", "0")))
                .hasMessageContaining("quarkus.raft-config.discovery.replicas is \"2000000000\"; allowed: a number from 1 to")
                .hasMessageContaining("quarkus.raft-config.peer.port is \"0\"; allowed: a number from 1 to 65535");
        assertThatThrownBy(() -> read(LaunchMode.NORMAL, Map.of("discovery.service", "shop-peers", "node-id", "shop")))
                .hasMessageContaining("quarkus.raft-config.discovery.service needs the name of a pod");
        assertThatThrownBy(() -> read(LaunchMode.NORMAL,
                Map.of("discovery.service", "shop-peers", "node-id", "shop-0", "members", THREE)))
                .hasMessageContaining("quarkus.raft-config.discovery.service replaces quarkus.raft-config.members");
    }

    @Test
    void theEnvironmentHasTheLastWordOnLists() {
        // given lists as application.yaml has them
        Map<String, String> file = Map.of("peer.insecure", "true", "members[0]", "a=file:1", "members[1]", "b=file:2",
                "join[0]", "file:3", "names.protected[0]", "file.*", "names.secret[0]", "*file*");

        // when the environment has others, of the same and of another length
        ValidatedSettings settings = read(LaunchMode.NORMAL, file, Map.of(
                "QUARKUS_RAFT_CONFIG_MEMBERS", "a=env:1,b=env:2,c=env:3", "QUARKUS_RAFT_CONFIG_JOIN", "env:4",
                "QUARKUS_RAFT_CONFIG_NAMES_PROTECTED", "env.*", "QUARKUS_RAFT_CONFIG_NAMES_SECRET", "*env*,*other*"));

        // then it wins, as it does for any other setting, and without it the file counts
        assertThat(settings.members().values()).containsExactly("env:1", "env:2", "env:3");
        assertThat(settings.mapping().join()).contains(List.of("env:4"));
        assertThat(settings.mapping().names().protectedNames()).contains(List.of("env.*"));
        assertThat(settings.mapping().names().secretNames()).contains(List.of("*env*", "*other*"));
        assertThat(read(LaunchMode.NORMAL, file).members().values()).containsExactly("file:1", "file:2");
    }

    @Test
    void theEnvironmentMayHaveAListByElement() {
        ValidatedSettings settings = read(LaunchMode.NORMAL, Map.of("peer.insecure", "true", "node-id", "a"), Map.of(
                "QUARKUS_RAFT_CONFIG_MEMBERS_0_", "a=env:1", "QUARKUS_RAFT_CONFIG_MEMBERS_1_", "b=env:2",
                "QUARKUS_RAFT_CONFIG_NAMES_SECRET_0_", "*pin*"));

        assertThat(settings.members().values()).containsExactly("env:1", "env:2");
        assertThat(settings.mapping().names().secretNames()).contains(List.of("*pin*"));
    }

    @Test
    void rightsMayBeSetForPrefixes() {
        // given a prefix with a dot at its end, one without, and two from the environment
        ValidatedSettings settings = read(LaunchMode.NORMAL, Map.of("rights.prefixes.\"pricing.eu.\".read", "sales,support",
                "rights.prefixes.shop.write[0]", "shop"),
                Map.of(
                        "QUARKUS_RAFT_CONFIG_RIGHTS_PREFIXES__STOCK__WRITE", "stock",
                        "QUARKUS_RAFT_CONFIG_RIGHTS_PREFIXES__SHOP_BANNER__READ_0_", "guests",
                        "QUARKUS_RAFT_CONFIG_RIGHTS_ADMIN", "root"));

        // then each has its roles, and the rest has the defaults
        RaftConfigSettings.Rights rights = settings.mapping().rights();
        assertThat(rights.prefixes().keySet()).containsExactlyInAnyOrder("pricing.eu.", "shop", "stock", "shop.banner");
        assertThat(prefix(rights, "pricing.eu.").read()).contains(List.of("sales", "support"));
        assertThat(prefix(rights, "pricing.eu.").write()).isEmpty();
        assertThat(prefix(rights, "shop").write()).contains(List.of("shop"));
        assertThat(prefix(rights, "stock").write()).contains(List.of("stock"));
        assertThat(prefix(rights, "shop.banner").read()).contains(List.of("guests"));
        assertThat(rights.read()).containsExactly("raft-config-read");
        assertThat(rights.admin()).containsExactly("root");
        assertThat(settings.configured().unknown()).isEmpty();
        assertThat(settings.initial()).containsEntry("quarkus.raft-config.rights.prefixes.\"stock\".write", "stock");
    }

    @Test
    void aPrefixThatNoNameCanHaveIsRejected() {
        for (String wrong : List.of("pricing.*", "a..", ".", "a b.[")) {
            assertThatThrownBy(() -> read(LaunchMode.NORMAL, Map.of("rights.prefixes.\"" + wrong + "\".read", "sales")))
                    .as(wrong).isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("quarkus.raft-config.rights.prefixes is \"" + wrong + "\"");
        }
        assertThatThrownBy(() -> read(LaunchMode.NORMAL, Map.of(),
                Map.of("QUARKUS_RAFT_CONFIG_RIGHTS_PREFIXES__PRICING____READ", "sales")))
                .isInstanceOf(ConfigurationException.class).hasMessageContaining("Leave out the dot");
    }

    private static RaftConfigSettings.Rights.Prefix prefix(RaftConfigSettings.Rights rights, String prefix) {
        return Objects.requireNonNull(rights.prefixes().get(prefix));
    }

    @ParameterizedTest
    @ValueSource(strings = { "fd00::1", "[fd00::1]" })
    void tellsOthersAnIpv6AddressInBrackets(String peerHost) {
        assertThat(read(LaunchMode.TEST, Map.of("peer.host", peerHost)).node().membership().ownAddress())
                .isEqualTo("[fd00::1]:7420");
        assertThat(read(LaunchMode.TEST, Map.of("peer.host", peerHost, "peer.advertised", "[fd00::2]:7421")).node()
                .membership().ownAddress()).isEqualTo("[fd00::2]:7421");
    }

    @Test
    void tellsOthersItsHostNameWhereItListensAtEveryAddress() {
        String ofIpv4 = read(LaunchMode.TEST, Map.of("peer.host", "0.0.0.0")).node().membership().ownAddress();
        for (String every : List.of("::", "[::]", "::0")) {
            assertThat(read(LaunchMode.TEST, Map.of("peer.host", every)).node().membership().ownAddress()).isEqualTo(ofIpv4);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "node-id             | -a                | the first a letter or a digit",
            "node-id             | a/b               | 1 to 63 characters of [A-Za-z0-9._-]",
            "members             | a                 | a list of id=host:port",
            "members             | a=host            | a list of id=host:port",
            "members             | a=:7420           | a list of id=host:port",
            "members             | a=host:0          | a port is 1 to 65535",
            "members             | a=host:65536      | a port is 1 to 65535",
            "members             | a=host:x          | a port is 1 to 65535",
            "members             | a=ho st:1         | a list of id=host:port",
            "members             | a=::1:7420        | an IPv6 address is in brackets",
            "members             | =host:7420        | an id has 1 to 63 characters",
            "members             | a=h:1,a=h:2       | each id only once",
            "members             | a=h:1,b=h:1       | a different address for each node",
            "join                | host              | a list of host:port",
            "join                | a=host:1          | a list of host:port",
            "peer.advertised     | host              | host:port, at which",
            "voters              | 0                 | a number from 1 to 99",
            "replace-lost-after  | 0s                | a duration from 1s",
            "peer.port           | -1                | a number from 0 to 65535",
            "peer.port           | 65536             | a number from 0 to 65535",
            "peer.port           | peers             | Expected an integer value",
            "election-timeout    | -1s               | a duration from 10ms to 3600s",
            "election-timeout    | 0s                | a duration from 10ms to 3600s",
            "election-timeout    | soon              | Invalid duration",
            "heartbeat-interval  | 0ms               | a duration from 1ms",
            "heartbeat-interval  | -100ms            | a duration from 1ms",
            "heartbeat-interval  | 1s                | less than quarkus.raft-config.election-timeout",
            "heartbeat-interval  | 2s                | less than quarkus.raft-config.election-timeout",
            "startup.mode        | now               | last-known",
            "startup.timeout     | -30s              | a duration from 1ms to 86400s",
            "startup.timeout     | 0s                | a duration from 1ms to 86400s",
            "shutdown.timeout    | -3s               | a duration from 1ms to 3600s",
            "idempotency.age     | 0s                | a duration from 1ms",
            "idempotency.keys    | 0                 | a number of at least 1",
            "history.revisions   | 0                 | a number of at least 1",
            "history.age         | 0s                | a duration from 1ms",
            "application         | acme.orders       | 1 to 63 characters",
            "application         | prod              | a name that is not one of the profiles",
            "application         | dev               | a name that is not one of the profiles",
            "application         | test              | a name that is not one of the profiles",
            "application         | orders,billing    | 1 to 63 characters",
            "health.readiness    | sometimes         | leader",
            "snapshot.entries    | 0                 | a number of at least 1",
            "snapshot.size       | 0                 | a size from 1 byte to 64M",
            "snapshot.size       | 67108865          | a size from 1 byte to 64M",
            "limits.name-size    | 256               | a number from 1 to 255",
            "limits.value-size   | 0                 | a size from 1 byte to 12M",
            "limits.transaction-size | 12582913      | a size from 1 byte to 12M",
            "limits.value-size   | 2M                | does not fit into a write",
            "limits.value-size   | many              | a size such as 65536, 64K or 1M",
            "limits.state-size   | 2T                | a size from 1 byte to 1G",
            "limits.properties   | -5                | a number from 1 to 1000000",
            "limits.watches      | -1                | a number of at least 0",
            "limits.in-flight    | 10001             | a number from 1 to 10000",
            "ordinal             | high              | Expected an integer value",
    })
    void aWrongSettingIsNamedWithItsValueAndWhatIsAllowed(String name, String value, String allowed) {
        assertThatThrownBy(() -> read(LaunchMode.TEST, Map.of(name, value)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("quarkus.raft-config." + name)
                .hasMessageContaining(value.contains("=h:1") ? "h" : shown(value))
                .hasMessageContaining(allowed);
    }

    /** Durations and sizes are shown as they were understood. */
    private static String shown(String value) {
        return value.equals("0s") ? "0ms" : value.equals("2M") ? "2097152" : value.equals("2T") ? "2199023255552" : value;
    }

    @Test
    void allThatIsWrongIsToldAtOnce() {
        assertThatThrownBy(() -> read(LaunchMode.NORMAL, Map.of("members", THREE, "peer.port", "-1", "node-id", "?")))
                .hasMessageContaining("peer.insecure").hasMessageContaining("peer.port").hasMessageContaining("node-id");
    }

    @Test
    void aSettingCannotWriteLogLines() {
        assertThatThrownBy(() -> read(LaunchMode.TEST, Map.of("node-id", "a\nERROR all is lost")))
                .hasMessageContaining("a\\u000aERROR").hasMessageNotContaining("a\nERROR");
    }
}
