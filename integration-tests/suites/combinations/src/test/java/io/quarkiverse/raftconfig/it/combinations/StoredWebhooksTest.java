package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** Webhooks meet secrets, conditions, rollbacks, followers, retirements and backups. */
class StoredWebhooksTest {

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final Endpoints endpoints = new Endpoints(installation);
    private final WiredNode member = installation.member();

    @Test
    void theUrlAndTheKeyAreEncryptedAndNoReadShowsThem() {
        // when
        JsonNode added = installation.json(member, add("https://Chat.example.com/canary?token=canary"));

        // then
        assertThat(added.get("signingKey").asText()).matches("whsec_[\\w+/]{43}=");
        assertThat(added.get("origin").asText()).isEqualTo("https://chat.example.com");
        assertThat(member.stored().toString()).contains("${encrypted:").doesNotContain("canary", "whsec_");
        assertThat(installation.json(member, Exchange.get("webhooks")).toString()).doesNotContain("canary", "whsec_");
        for (String route : List.of("properties", "revisions", "revisions/1", "export", "applications", "status")) {
            assertThat(installation.send(member, Exchange.get(route)).toString()).startsWith("200").doesNotContain("webhook+");
        }
        assertThat(member.config().getPropertyNames()).noneMatch(it -> it.contains("webhook"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "https://example.org/canary", "http://chat.example.com/canary",
            "https://chat.example.com:8443/canary",
            "https://chat.example.com@example.org/canary", "https://example.org/canary#.example.com", "file:///canary",
            "https://canary@chat.example.com/", "chat.example.com/canary", "https://chat.example.com/a canary",
            "https://chat.example.com/canary\\ud800", "" })
    void aUrlThatIsInvalidOrNotAllowedIsRejectedWithoutRepeatingIt(String url) {
        assertThat(installation.send(member, add(url)).toString()).startsWith("400").contains("url").doesNotContain("canary");
        assertThat(installation.revision()).isZero();
    }

    @Test
    void noClientCanWriteItsNames() {
        endpoints.add("orders", "standard");
        WiredNode follower = installation.startShopFollower();

        for (String name : member.stored().keySet()) {
            for (WiredNode node : List.of(member, follower)) {
                assertThat(installation.send(node, put(name, "x")).status()).isBetween(400, 422);
                assertThat(installation.send(node, new Exchange("DELETE", "properties/" + name)).status()).isBetween(400, 422);
            }
        }
    }

    @Test
    void aRollbackNeitherRemovesAWebhookNorBringsOneBack() {
        // given
        String removed = endpoints.add("orders", "standard");
        installation.json(member, new Exchange("DELETE", "webhooks/" + removed));
        String kept = endpoints.add("orders", "standard");
        installation.json(member, put("%orders.x", 1));

        // when
        installation.json(member, new Exchange("POST", "rollbacks").body("application/json", "{\"toRevision\": 1}"));
        installation.time().passMillis(500);

        // then
        assertThat(ids()).containsExactly(kept);
        assertThat(endpoints.attempts(removed)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "%orders." })
    void theStoredProgressFailsNoConditionAndIsNotInTheHistory(String prefix) {
        // given a revision that a client has seen, and the progress of a webhook after it
        endpoints.add("orders", "standard");
        long seen = installation.json(member, put("%orders.x", 1)).get("revision").asLong();
        installation.time().passMillis(2_000);
        assertThat(installation.revision()).isEqualTo(seen + 1);
        assertThat(installation.json(member, Exchange.get("revisions")).at("/revisions/0/revision").asLong()).isEqualTo(seen);

        // then its import succeeds, and the same condition fails after that
        Exchange request = new Exchange("POST", "import").query("prefix", prefix).header("If-Match", "\"" + seen + "\"");
        assertThat(installation.send(member, request.body("text/plain", "%orders.x=2")).status()).isEqualTo(200);
        assertThat(installation.send(member, request.body("text/plain", "%orders.x=3")).status()).isEqualTo(412);

        // and so does its rollback
        long imported = installation.revision();
        installation.time().passMillis(70_000);
        assertThat(installation.revision()).isEqualTo(imported + 1);
        installation.json(member, new Exchange("POST", "rollbacks").header("If-Match", "\"" + imported + "\"")
                .body("application/json", "{\"toRevision\": " + seen + ", \"prefix\": \"" + prefix + "\"}"));
    }

    @Test
    void noWatchAndNoReadOfARevisionShowsTheStoredProgress() {
        // given two changes, and the progress between them
        endpoints.add("orders", "standard");
        long first = installation.json(member, put("%orders.x", 1)).get("revision").asLong();
        installation.time().passMillis(2_000);
        assertThat(installation.json(member, put("%orders.x", 2)).get("revision").asLong()).isEqualTo(first + 2);

        // when
        List<Long> watched = new ArrayList<>();
        var watch = member.store().watch("", first - 1, "", ReadOptions.LINEARIZABLE).subscribe()
                .with(it -> watched.add(((WatchEvent.Change) it).revision().revision()));
        installation.time().passMillis(500);
        watch.cancel();

        // then
        assertThat(watched).containsExactly(first, first + 2);
        assertThat(installation.send(member, Exchange.get("revisions/" + (first + 1))).status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "%orders." })
    void anImportAfterTheStoredProgressCanBeRepeated(String prefix) {
        // given an import with the revision before the progress
        endpoints.add("orders", "standard");
        long seen = installation.json(member, put("%orders.x", 1)).get("revision").asLong();
        installation.time().passMillis(2_000);
        Function<Long, Exchange> request = revision -> new Exchange("POST", "import").query("prefix", prefix)
                .header("If-Match", "\"" + revision + "\"").header("Idempotency-Key", "key").body("text/plain", "%orders.x=2");
        long imported = installation.json(member, request.apply(seen)).get("revision").asLong();
        assertThat(imported).isEqualTo(seen + 2);

        // then a retry gets its revision, with and without the history
        assertThat(installation.json(member, request.apply(seen)).get("revision").asLong()).isEqualTo(imported);
        installation.json(member, put("%orders.y", 1));
        installation.dropHistory();
        assertThat(installation.json(member, request.apply(seen)).get("revision").asLong()).isEqualTo(imported);

        // but a later import with the same key is not taken for one
        assertThat(installation.send(member, request.apply(imported)).status()).isEqualTo(412);
    }

    @Test
    void anImportWithTheKeyOfAnotherWriteIsNoRetry() {
        long seen = installation.json(member, put("%orders.x", 1)).get("revision").asLong();
        endpoints.add("orders", "standard");
        installation.dropHistory();
        installation.json(member, put("%orders.y", 1).header("Idempotency-Key", "key"));

        assertThat(installation.send(member, new Exchange("POST", "import").header("If-Match", "\"" + seen + "\"")
                .header("Idempotency-Key", "key").body("text/plain", "%orders.x=2")).status()).isEqualTo(412);
    }

    @Test
    void theHolderOfATokenGetsNothingOfThemAndNoFollowerManagesThem() {
        // given
        StringBuilder sent = new StringBuilder();
        WiredNode holder = installation
                .startOrdersWithItsToken(bytes -> sent.append(new String(bytes, StandardCharsets.ISO_8859_1)));

        // when
        endpoints.add("orders", "standard");
        installation.json(member, put("%orders.shop.limit", 1).query("await", "applied"));
        installation.time().passMillis(2_000);

        // then
        assertThat(sent).contains("shop.limit").doesNotContain("webhook");
        assertThat(installation.send(holder, Exchange.get("webhooks")).status()).isEqualTo(409);
    }

    @Test
    void anApplicationHasTenAtMost() {
        IntStream.range(0, 10).forEach(i -> endpoints.add("orders", "standard"));

        assertThat(installation.send(member, add("https://chat.example.com/")).toString()).contains("409", "has 10 webhooks");
        assertThat(endpoints.add("billing", "standard")).isNotEmpty();
    }

    @Test
    void aRetirementRemovesThoseOfItsApplication() {
        String orders = endpoints.add("orders", "standard");
        String billing = endpoints.add("billing", "standard");

        JsonNode retired = installation.json(member, new Exchange("DELETE", "applications/orders"));

        assertThat(retired.get("webhooks")).extracting(JsonNode::asText).containsExactly(orders);
        assertThat(ids()).containsExactly(billing);
        assertThat(member.stored()).hasSize(3);
    }

    @Test
    void aRestoredStoreSendsNothingUntilAnAdministratorResumesIt() {
        // given the backup of a store in which an event waits
        String orders = endpoints.add("orders", "standard");
        endpoints.answer(orders, 503);
        installation.json(member, put("%orders.before-backup", 1));
        Installation restored = installation.emptyOne();
        Endpoints ofRestored = new Endpoints(restored);

        // when it is restored, and used
        restored.restore(installation.send(member, Exchange.get("backup")).body().getBytes());
        restored.json(restored.leader(), put("%orders.rehearsal", 1));
        restored.restartAll();
        restored.time().passMillis(600_000);

        // then
        assertThat(restored.json(restored.leader(), Exchange.get("webhooks")).at("/webhooks/0/state").asText())
                .isEqualTo("paused");
        assertThat(restored.send(restored.leader(), new Exchange("POST", "webhooks/" + orders + "/test")).status())
                .isEqualTo(409);
        assertThat(ofRestored.attempts(orders)).isEmpty();

        // when it is resumed, then it sends what happens from then on, with ids that the old store never uses
        assertThat(restored.json(restored.leader(), new Exchange("POST", "webhooks/resume")).get("resumed")).hasSize(1);
        restored.json(restored.leader(), put("%orders.after", 1));
        restored.time().passMillis(500);
        assertThat(ofRestored.summaries(orders)).containsExactly("properties.changed [\"after\"]");
        assertThat(ofRestored.events(orders).getFirst().id()).doesNotContain(member.client().clusterId());
    }

    private List<String> ids() {
        return installation.json(member, Exchange.get("webhooks")).findValuesAsText("id");
    }

    private static Exchange add(String url) {
        return new Exchange("POST", "webhooks").query("application", "orders").body("application/json",
                "{\"url\": \"" + url + "\"}");
    }
}
