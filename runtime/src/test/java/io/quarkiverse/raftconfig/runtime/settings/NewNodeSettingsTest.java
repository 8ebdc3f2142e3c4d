package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkus.runtime.LaunchMode.NORMAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkus.runtime.LaunchMode;

/** The first start of a node: nothing has to be said twice, and one error names all that is missing. */
class NewNodeSettingsTest {
    private static final String ADMIN_PASSWORD = "QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD";
    private static final String MEMBERS = "a=localhost:7421,b=localhost:7422";

    @Test
    void thePeerPortIsThatOfTheOwnEntryIfAsked() {
        Map<String, String> asked = Map.of("members", MEMBERS, "peer.port-from-members", "true");

        assertThat(peerPort("b", asked)).isEqualTo(7422);
        assertThat(peerPort("unlisted", asked)).isEqualTo(7420);
        assertThat(peerPort("b", Map.of("members", MEMBERS))).isEqualTo(7420);
        assertThat(peerPort("b", Map.of("members", MEMBERS, "peer.port-from-members", "true", "peer.port", "7420")))
                .isEqualTo(7420);
    }

    @Test
    void followersCannotHaveThePortOfTheOwnEntry() {
        assertThatThrownBy(() -> TestSettings.read(LaunchMode.TEST,
                Map.of("members", MEMBERS, "peer.port-from-members", "true", "node-id", "b", "followers.port", "7422")))
                .hasMessageContaining("followers.port is the same as");
    }

    private static int peerPort(String self, Map<String, String> settings) {
        return TestSettings.read(LaunchMode.TEST, settings).forMember(new NodeId(self)).peerPort();
    }

    @Test
    void oneErrorHasAllThatAMemberLacks(@TempDir Path empty) {
        assertThatThrownBy(() -> TestSettings.read(NORMAL,
                Map.of("members", MEMBERS, "data-dir", empty.toString(), "rest.enabled", "true", "peer.secrt", "canary")))
                .hasMessageContainingAll("node-id is not set", "peer.secret is not set",
                        "There is no such setting: quarkus.raft-config.peer.secrt", "export QUARKUS_RAFT_CONFIG_NODE_ID=a\n",
                        "export QUARKUS_RAFT_CONFIG_PEER_SECRET=$(openssl", "export QUARKUS_RAFT_CONFIG_SECRETS_KEY=$(openssl",
                        "export QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD=$(openssl")
                .hasMessageNotContainingAny("canary", "DATA_DIR");
    }

    @Test
    void aWrongNameOnANewVolumeIsInTheSameError(@TempDir Path volume) throws IOException {
        Files.createDirectory(volume.resolve("lost+found"));

        assertThatThrownBy(
                () -> TestSettings.read(NORMAL, Map.of("members", MEMBERS, "data-dir", volume.toString(), "node-id", "z")))
                .hasMessageContainingAll("node-id is not among", "export QUARKUS_RAFT_CONFIG_PEER_SECRET=");
    }

    @Test
    void aMemberWithDataIsNotToldToMakeNewSecrets(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve("log"));

        assertThatThrownBy(() -> TestSettings.read(NORMAL, Map.of("members", MEMBERS, "data-dir", directory.toString())))
                .hasMessageContaining("peer.secret is not set").hasMessageNotContainingAny("export", "node-id");
    }

    @Test
    void oneErrorHasAllThatAFollowerLacks() {
        assertThatThrownBy(() -> TestSettings.read(NORMAL, Map.of("follow", ""))).hasMessageContainingAll(
                "export QUARKUS_RAFT_CONFIG_FOLLOW=", "export QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN=$(raft-config token create");
    }

    @ParameterizedTest
    @ValueSource(strings = { "x${canary}", "x${canary", "x${canary::y}z", "x${a:}canary${" })
    void aPasswordThatQuarkusCannotReadIsNotShown(String password) {
        assertThatThrownBy(() -> TestSettings.read(NORMAL, Map.of("admin-password", password)))
                .hasMessageContaining("admin-password refers to").hasMessageNotContaining("canary").hasNoCause();
    }

    @ParameterizedTest
    @CsvSource({ "a$${x, a${x", "a$${x:}b, a${x:}b", "a$${x::y}b, a${x::y}b", "a$$$$b, a$$b", "a$b, a$b", "a${x:y}b, ayb" })
    void aPasswordInAFileIsExpandedOnce(String written, String meant) {
        assertThat(TestSettings.read(NORMAL, Map.of("admin-password", written)).adminPassword()).contains(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = { "Tr0ub$$dor", "a\\$b", "a\\\\$$", "a$", "a${x", "a${x:}b", "a${x::y}b", "$${x}", "${x}}" })
    void aPasswordFromAVariableIsLiteral(String password) {
        assertThat(TestSettings.read(NORMAL, Map.of(), Map.of(ADMIN_PASSWORD, password)).adminPassword()).contains(password);
        assertThat(TestSettings.read(NORMAL, Map.of("admin-password", "${UNSET:${OURS}}"), Map.of("OURS", password))
                .adminPassword()).contains(password);
    }

    @Test
    void aVariableThatOnlyNamesAnotherOneIsNoPassword() {
        assertThat(TestSettings.read(NORMAL, Map.of(), Map.of(ADMIN_PASSWORD, "${OURS}", "OURS", "a$$b")).adminPassword())
                .contains("a$$b");
        assertThatThrownBy(() -> TestSettings.read(NORMAL, Map.of(), Map.of(ADMIN_PASSWORD, "${OURS}")))
                .hasMessageContaining("admin-password refers to");
    }

    /** Stored secrets and other nodes depend on how these are read. */
    @Test
    void theKeyAndThePeerSecretAreStillExpanded() {
        String rest = "0123456789abcdefghijklmnopqrstuvwxyzABCD";

        ValidatedSettings read = TestSettings.read(NORMAL, Map.of("admin-password", "${OURS}", "peer.secret", "${OURS}"),
                Map.of("OURS", "a$$" + rest, "QUARKUS_RAFT_CONFIG_SECRETS_KEY", "b$$" + rest));

        assertThat(read.adminPassword()).contains("a$$" + rest);
        assertThat(read.mapping().peer().secret()).contains("a$" + rest);
        assertThat(read.mapping().secrets().key()).contains("b$" + rest);
    }
}
