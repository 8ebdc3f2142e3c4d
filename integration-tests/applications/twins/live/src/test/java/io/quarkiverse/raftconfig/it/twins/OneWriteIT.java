package io.quarkiverse.raftconfig.it.twins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.Ports;

/** One write changes a held user, its password, and the code of a filter. */
@Tag("restarts")
class OneWriteIT {
    private static final String SETTING = "quarkus.raft-config.";
    private static final Map<String, String> VALUES = Map.of("ftp.user", "bob", "ftp.password", "second", "door.code", "4711");

    @Test
    void thePasswordWaitsForTheRestartThatBringsTheUser() throws Exception {
        try (Twin safe = Twin.live("safe", Map.of(SETTING + "secrets.insecure", "true"))) {
            checkResponse(safe.write(VALUES, "dryRun=true"), "");
            checkResponse(safe.write(VALUES, "await=applied"), "");

            checkWaiting(safe);
            assertThat(safe.effective().path("restartPending").findValuesAsText("name"))
                    .containsExactly("ftp.password", "ftp.user");
            try (Twin restarted = safe.restart()) {
                assertThat(restarted.earlyBehavior()).containsAllEntriesOf(VALUES);
                assertThat(restarted.effective().path("restartPending")).isEmpty();
            }
        }
    }

    @Test
    void aFollowerAnswersAndWaitsInTheSameWay() throws Exception {
        String secret = UUID.randomUUID().toString();
        int port = Ports.free();
        Map<String, String> own = Map.of("%shop.ftp.user", "bob", "%shop.ftp.password", "second", "%shop.door.code", "4711");
        try (Twin store = Twin.live("safe", Map.of(SETTING + "application", "store", SETTING + "peer.secret", secret,
                SETTING + "secrets.insecure", "true", SETTING + "followers.host", "127.0.0.1",
                SETTING + "followers.port", String.valueOf(port)))) {
            assertThat(store.status()).isNotEmpty();
            try (Twin follower = Twin.live("safe", Map.of(SETTING + "application", "shop", SETTING + "peer.secret", secret,
                    SETTING + "follow", "127.0.0.1:" + port))) {
                assertThat(follower.earlyBehavior()).containsEntry("door.code", "main");
                await().atMost(Twin.PATIENCE).untilAsserted(() -> checkResponse(store.write(own, "dryRun=true"), "%shop."));
                await().atMost(Twin.PATIENCE).untilAsserted(() -> assertThat(
                        store.write(Map.of("%shop.door.frame", "red"), "dryRun=true").toString())
                        .contains("read-before-store"));

                store.write(own, "await=applied");

                await().atMost(Twin.PATIENCE).untilAsserted(() -> checkWaiting(follower));
                await().atMost(Twin.PATIENCE).untilAsserted(() -> assertThat(restartPending(store))
                        .containsExactlyInAnyOrder("ftp.password", "ftp.user"));

                store.write(Map.of("%shop.ftp.password", "third"), "await=applied");

                await().atMost(Twin.PATIENCE).untilAsserted(() -> assertThat(follower.earlyBehavior())
                        .containsEntry("ftp.user", "main").containsEntry("ftp.password", "third"));
            }
        }
    }

    private static void checkResponse(JsonNode response, String profile) {
        assertThat(change(response, profile + "ftp.password").path("effect").asText()).as("%s", response).isEqualTo("restart");
        assertThat(change(response, profile + "ftp.password").path("keptBy").toString())
                .contains("Logins$Ftp (together with ftp.user)");
        assertThat(change(response, profile + "door.code").path("effect").asText()).as("%s", response).isEqualTo("live");
    }

    private static JsonNode change(JsonNode response, String name) {
        return response.path("changes").valueStream().filter(it -> it.path("name").asText().equals(name)).findFirst()
                .orElseThrow(() -> new AssertionError("no change of " + name + " in " + response));
    }

    private static void checkWaiting(Twin twin) throws Exception {
        assertThat(twin.earlyBehavior())
                .containsAllEntriesOf(Map.of("ftp.user", "main", "ftp.password", "main", "door.code", "4711"));
    }

    private static List<String> restartPending(Twin store) throws Exception {
        return store.applications().valueStream().filter(it -> it.path("name").asText().equals("shop"))
                .flatMap(it -> it.at("/builds/0/restartPending/names").valueStream()).map(JsonNode::asText).toList();
    }
}
