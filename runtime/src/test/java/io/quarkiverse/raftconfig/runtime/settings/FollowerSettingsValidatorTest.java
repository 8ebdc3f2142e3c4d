package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.TestSettings.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;

/** What a follower needs, what a node that serves needs, and what is said about anything else. */
class FollowerSettingsValidatorTest {
    private static final String SECRET = "hYq2vC8mZk1R+f0sTQ7xJd5aWn3bLu6e";
    private static final String TOKEN = SharedFollowerToken.of(SECRET).text();
    private static final String SOURCES = "shop-followers:7421, [::1]:7421";

    @Test
    void anotherApplicationNeedsTheAddressesAndAToken() throws Exception {
        ValidatedSettings settings = read(LaunchMode.NORMAL, Map.of("follow", SOURCES, "follow-token", TOKEN + "\n"));

        assertThat(settings.follow()).containsExactly("shop-followers:7421", "[::1]:7421");
        PeerSecurity security = settings.tls().withFollowers(new NodeId("orders"), null);
        assertThat(security.credentials()).isNotNull();
        assertThat(security.plainText()).isFalse();
        assertThat(settings.tls().allowsPeers()).isFalse();
    }

    @Test
    void aReplicaMayFollowWithTheSecretAndServeOthers() throws Exception {
        ValidatedSettings settings = read(LaunchMode.NORMAL,
                Map.of("follow", SOURCES, "peer.secret", SECRET, "followers.port", "7421", "followers.write", "orders."));

        assertThat(settings.feed().port()).isEqualTo(7421);
        assertThat(settings.mapping().followers().write()).contains(List.of("orders."));
        assertThat(settings.tls().withFollowers(new NodeId("a"), null).credentials()).isNotNull();
    }

    @Test
    void aJobEmptiesTheSettingsOfMembers() {
        ValidatedSettings settings = read(LaunchMode.NORMAL,
                Map.of("follow", SOURCES, "peer.secret", SECRET, "startup.mode", "best-effort",
                        "members", "", "join", "", "discovery.service", "", "data-dir", "", "followers.port", ""));

        assertThat(settings.isFollower()).isTrue();
        assertThat(settings.dataDir()).isNull();
        assertThat(settings.followersPort()).isEmpty();
    }

    @Test
    void aMemberDoesNotStartWithoutItsValues() {
        Map<String, String> member = Map.of("startup.mode", "best-effort", "members", "a=a:7420");

        assertThatThrownBy(() -> read(LaunchMode.NORMAL, member)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("startup.mode is best-effort, which is for nodes that are not members");
        // A test of the application has a cluster of one, as with "follow".
        assertThat(read(LaunchMode.TEST, member).isFollower()).isFalse();
    }

    @Test
    void inDevModeAndTestsTheAddressesAreEnough() throws Exception {
        ValidatedSettings settings = read(LaunchMode.DEVELOPMENT, Map.of("follow", "localhost:7421"));
        assertThat(settings.tls().withFollowers(new NodeId("a"), null)).isEqualTo(PeerSecurity.NONE);
        // A token turns TLS on, like a secret.
        assertThat(read(LaunchMode.TEST, Map.of("follow", "localhost:7421", "follow-token", TOKEN)).tls().plainText())
                .isFalse();
    }

    @Test
    void devModeFollowsOnlyIfASettingSaysSo() {
        Map<String, String> follower = Map.of("follow", SOURCES, "follow-token", TOKEN, "follow-in-dev-mode", "true");

        assertThat(read(LaunchMode.DEVELOPMENT, follower).follow()).hasSize(2);
        assertThat(read(LaunchMode.DEVELOPMENT, follower).dataDir()).isNull();
        assertThat(read(LaunchMode.TEST, follower).isFollower()).isFalse();
        assertThat(read(LaunchMode.DEVELOPMENT, Map.of("follow", SOURCES, "follow-token", TOKEN)).isFollower()).isFalse();
    }

    @Test
    void devModeAndTestsFollowWithANodeId() {
        Map<String, String> follower = Map.of("follow", SOURCES, "follow-token", TOKEN, "node-id", "laptop");

        assertThat(read(LaunchMode.DEVELOPMENT, follower).follow()).hasSize(2);
        assertThat(read(LaunchMode.TEST, follower).follow()).hasSize(2);
    }

    @Test
    void followingInDevModeNeedsAnAddress() {
        Map<String, String> withoutAddress = Map.of("follow-in-dev-mode", "true");

        assertThatThrownBy(() -> read(LaunchMode.DEVELOPMENT, withoutAddress)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("follow-in-dev-mode is true, but quarkus.raft-config.follow has no value in dev mode");
        assertThat(read(LaunchMode.NORMAL, withoutAddress).isFollower()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "follow          | a=a:7421      |                   |           | must be a list of host:port",
            "follow          | a:7421        | members           | a=a:7420  | quarkus.raft-config.members are both set, but a follower is not a member",
            "follow          | a:7421        | join              | a:7420    | quarkus.raft-config.join are both set",
            "follow          | a:7421        | discovery.service | shop      | quarkus.raft-config.discovery.service are both set",
            "follow          | a:7421        |                   |           | Set quarkus.raft-config.follow-token to a token",
            "follow          | ${NO_SUCH}    | peer.secret       | SECRET    | refers to an environment variable that is not set",
            "follow-token    | TOKEN         |                   |           | is set without quarkus.raft-config.follow.",
            "follow-token    | CUT           | follow            | a:7421    | was changed or cut off when it was copied. Copy all of it",
            "follow-token    | SECRET        | follow            | a:7421    | does not begin with raftapp_ or raftfollow_",
            "follow-token    | TOKEN         | peer.secret       | SECRET    | which allows more. Remove one of them",
            "followers.port  | 7421          |                   |           | needs quarkus.raft-config.peer.secret",
            "followers.port  | 7420          | peer.secret       | SECRET    | is the same as quarkus.raft-config.peer.port",
            "followers.port  | 70000         | peer.secret       | SECRET    | a number from 0 to 65535",
            "followers.port  | 7421          | follow-token      | TOKEN     | nobody follows a node that has only a",
            "followers.max   | 0             |                   |           | a number from 1 to 100000",
            "followers.write | orders..      |                   |           | up to a dot, such as \"orders.\"",
    })
    void aSettingThatCannotBeUsedIsNamedWithTheWayOut(String name, String value, String other, String otherValue,
            String message) {
        Map<String, String> settings = new HashMap<>(Map.of(name, filled(value), "node-id", "shop-0"));
        if (other != null) {
            settings.put(other, filled(otherValue));
        }
        assertThatThrownBy(() -> read(LaunchMode.NORMAL, settings)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("quarkus.raft-config." + name).hasMessageContaining(message)
                .hasMessageNotContaining(SECRET).hasMessageNotContaining(TOKEN.substring(11, 40));
    }

    @Test
    void aServiceThatFollowsOnlyWithAnotherProfileDoesNotBecomeAStoreOfItsOwn() {
        String follow = "%live.quarkus.raft-config.follow";

        assertThatThrownBy(() -> read(LaunchMode.NORMAL, Map.of(follow, SOURCES))).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("is only set for another profile").hasMessageContaining("quarkus.raft-config.members");

        // unless it confirms that, does without stored values, or is not in production
        assertThat(read(LaunchMode.NORMAL, Map.of(follow, SOURCES, "node-id", "a", "members", "a=localhost:7420")).isFollower())
                .isFalse();
        assertThat(read(LaunchMode.NORMAL, Map.of(follow, SOURCES, "startup.mode", "best-effort")).follow()).isEmpty();
        assertThat(read(LaunchMode.DEVELOPMENT, Map.of(follow, SOURCES)).isFollower()).isFalse();
    }

    @Test
    void theTextOfTheSettingsHasNoToken() {
        ValidatedSettings settings = read(LaunchMode.NORMAL, Map.of("follow", SOURCES, "follow-token", TOKEN));

        assertThat(settings + " " + settings.tls()).contains("follow-token", "token=set").doesNotContain(TOKEN);
    }

    private static String filled(String value) {
        return switch (value) {
            case "SECRET" -> SECRET;
            case "TOKEN" -> TOKEN;
            case "CUT" -> TOKEN.substring(0, 100);
            default -> value;
        };
    }
}
