package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** A name that was secret stays secret, until a write has {@code secret=false}. */
class StaysSecretTest {
    private static final String NAME = "%orders.stripe.key";
    private static final String VALUE = "7654321";

    private Installation installation = new Installation(Safeguard.DIRECT);

    @Test
    void aRollbackToClearTextEncryptsIt() {
        // given a value that has become secret
        send(put(NAME, "early"));
        send(put(NAME, "late").query("secret", true));

        // when
        JsonNode dryRun = send(rollback(1).query("dryRun", true));
        JsonNode made = send(rollback(1).header("Idempotency-Key", "key"));
        JsonNode retried = send(rollback(1).header("Idempotency-Key", "key"));

        // then the responses are right to call it masked
        assertThat(List.of(dryRun, made, retried)).allMatch(it -> it.at("/changes/0/masked").asBoolean());
        assertThat(send(Exchange.get("properties/" + NAME)).has("masked")).isTrue();
        assertThat(installation.get(installation.member().store().get(NAME)).orElseThrow().value()).isEqualTo("early");
        assertThat(isNextValueSecret(NAME)).isTrue();
    }

    @Test
    void itStaysSecretAfterARollbackHasRemovedItAndAfterRestarts() {
        send(put(NAME, 1).query("secret", true));
        send(rollback(0));

        installation.restartOthers();

        for (WiredNode member : installation.nodes()) {
            assertThat(installation.json(member, put(NAME, VALUE).query("dryRun", true)).has("masked")).isTrue();
        }
    }

    @Test
    void theSecretOfAProfileConcernsItsApplications() {
        installation.json(installation.leader(), new Exchange("POST", "applications/orders/tokens").body("application/json",
                "{\"profiles\": [\"prod\", \"staging\"]}"));
        send(put("%staging.stripe.key", 1).query("secret", true));

        assertThat(isNextValueSecret(NAME)).isTrue();
        assertThat(List.of("%billing.stripe.key", "stripe.key")).noneMatch(this::isNextValueSecret);
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void theSecretOfAnApplicationThatIsDownOrRetiredConcernsNoOther(boolean isRetired) {
        send(put(NAME, 1).query("secret", true));
        if (isRetired) {
            send(new Exchange("DELETE", "applications/orders"));
        }

        assertThat(List.of("%billing.stripe.key", "%prod.stripe.key", "stripe.key")).noneMatch(this::isNextValueSecret);
    }

    @Test
    void theSecretOfAnApplicationConcernsNoOther() {
        installation.startOrders();
        send(put(NAME, 1).query("secret", true));

        assertThat(List.of("%billing.stripe.key", "%prod.stripe.key", "stripe.key")).noneMatch(this::isNextValueSecret);
    }

    @Test
    void aSecretWithTheNameOfAnApplicationDoesNotPreventItsToken() {
        send(put("orders", 1).query("secret", true));
        send(new Exchange("DELETE", "properties/orders"));

        assertThat(installation.send(installation.leader(), new Exchange("POST", "applications/orders/tokens")).isSuccess())
                .isTrue();
    }

    @Test
    void aFollowerCanNotStoreClearTextForIt() {
        // given
        WiredNode orders = installation.startOrders();
        send(put(NAME, "early"));
        send(put(NAME, 1).query("secret", true));
        send(new Exchange("DELETE", "properties/" + NAME));

        // then
        assertThat(installation.send(orders, put(NAME, VALUE)).toString()).contains("followers can't write secrets");
        assertThat(installation.send(orders, put(NAME, VALUE).query("secret", false)).isSuccess()).isFalse();
        assertThat(installation.send(orders, rollback(1)).toString()).contains("Send it to a member");
    }

    @Test
    void secretFalseEndsItForThatNameOnly() {
        // given a shared secret, and an own one
        send(put("stripe.key", 1).query("secret", true));
        send(put(NAME, "hidden"));

        // when
        Answer blind = installation.send(installation.member(), put(NAME, VALUE).query("secret", false));
        send(put(NAME, VALUE).query("secret", false).header("If-Match", "*"));

        // then the history shows the new value, but not the old one
        assertThat(blind.status()).isEqualTo(428);
        JsonNode change = send(Exchange.get("revisions/3")).at("/changes/0");
        assertThat(change.toString()).contains(VALUE, "oldMasked").doesNotContain("hidden", "\"masked");
        assertThat(isNextValueSecret(NAME)).isFalse();
        assertThat(isNextValueSecret("%billing.stripe.key")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "stored", "removed", "shared" })
    void theResponseAndTheHistorySayThatASecretBecameReadable(String secret) {
        // given
        send(put(secret.equals("shared") ? "stripe.key" : NAME, "hidden").query("secret", true));
        if (secret.equals("removed")) {
            send(new Exchange("DELETE", "properties/" + NAME));
        }

        // when a write with secret=false also has a name that was never secret
        JsonNode dryRun = send(revealing().query("dryRun", true));
        JsonNode made = send(revealing().header("Idempotency-Key", "key"));
        JsonNode retried = send(revealing().header("Idempotency-Key", "key"));
        installation.restartOthers();

        // then
        assertThat(List.of(dryRun, made, retried, send(Exchange.get("revisions/" + made.get("revision")))))
                .allSatisfy(it -> assertThat(revealedIn(it)).containsExactly(NAME));
        assertThat(send(Exchange.get("properties/" + NAME + "/history")).at("/revisions/0/revealed").asBoolean()).isTrue();
        assertThat(send(put(NAME, 2).query("secret", false)).has("revealed")).isFalse();
    }

    @Test
    void theHistorySaysThatEvenWithoutStoredCauses() {
        installation = Installation.withoutStoredCauses();
        send(put(NAME, "hidden").query("secret", true));

        assertThat(List.of(send(revealing()), send(Exchange.get("revisions/2"))))
                .allSatisfy(it -> assertThat(revealedIn(it)).containsExactly(NAME));
    }

    @Test
    void theHolderOfATokenLearnsOnlyWhichOfItsOwnSecretsBecameReadable() {
        // given
        StringBuilder sent = new StringBuilder();
        WiredNode orders = installation
                .startOrdersWithItsToken(bytes -> sent.append(new String(bytes, StandardCharsets.ISO_8859_1)));
        List.of(NAME, "%billing.pin").forEach(name -> send(put(name, "hidden").query("secret", true)));

        // when
        JsonNode made = send(revealing());

        // then
        assertThat(revealedIn(made)).containsExactlyInAnyOrder(NAME, "%billing.pin");
        assertThat(revealedIn(installation.json(orders, Exchange.get("revisions/" + made.get("revision")))))
                .containsExactly(NAME);
        assertThat(sent).doesNotContain("billing");
    }

    private static Exchange revealing() {
        return new Exchange("PATCH", "properties").query("secret", false).header("If-Match", "*")
                .body("application/merge-patch+json", "{\"" + NAME + "\": \"1\", \"%billing.pin\": \"2\"}");
    }

    private static List<String> revealedIn(JsonNode response) {
        return response.get("changes").valueStream().filter(it -> it.path("revealed").asBoolean())
                .map(it -> it.get("name").asText()).toList();
    }

    @Test
    void aRollbackToASecretNeedsIfMatchAfterSecretFalse() {
        // given
        send(put(NAME, "hidden").query("secret", true));
        assertThat(send(put(NAME, VALUE).query("secret", false).header("If-Match", "*")).path("revealed").asBoolean()).isTrue();

        // when
        Answer blind = installation.send(installation.member(),
                new Exchange("POST", "rollbacks").body("application/json", "{\"toRevision\": 1}"));

        // then
        assertThat(blind.status()).isEqualTo(428);
        assertThat(send(rollback(1)).at("/changes/0/masked").asBoolean()).isTrue();
        assertThat(isNextValueSecret(NAME)).isTrue();
    }

    @Test
    void secretFalseDoesNotOverruleTheName() {
        send(put("db.password", 1));

        assertThat(send(put("db.password", VALUE).query("secret", false).query("until", "1m").header("If-Match", "*"))
                .has("masked")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "at", "until" })
    void secretFalseCanNotBePlanned(String parameter) {
        send(put(NAME, 1).query("secret", true));

        assertThat(installation.send(installation.member(),
                put(NAME, VALUE).query("secret", false).query(parameter, "1m").header("If-Match", "*")).toString())
                .contains("422", "begins or ends later");
    }

    @Test
    void secretFalseCanNotBeProposed() {
        installation = new Installation(Safeguard.APPROVED);
        send(put("shop.fee", 1).query("secret", true).inEmergency());
        Exchange write = put("shop.fee", VALUE).query("secret", false).header("If-Match", "*");

        assertThat(installation.send(installation.member(), write).toString()).contains("422", "waits for an approval");
        assertThat(send(write.inEmergency()).get("value").asText()).isEqualTo(VALUE);
    }

    @Test
    void secretFalseHasNoEffectOnAReadableName() {
        assertThat(send(put("other", VALUE).query("secret", false)).get("value").asText()).isEqualTo(VALUE);
    }

    private boolean isNextValueSecret(String name) {
        Exchange write = put(name, VALUE);
        return send(installation.member().stored().containsKey(name) ? write.header("If-Match", "*") : write).has("masked");
    }

    private static Exchange rollback(long revision) {
        return new Exchange("POST", "rollbacks").header("If-Match", "*").body("application/json",
                "{\"toRevision\": " + revision + ", \"prefix\": \"%orders.\"}");
    }

    private JsonNode send(Exchange request) {
        return installation.json(installation.member(), request);
    }
}
