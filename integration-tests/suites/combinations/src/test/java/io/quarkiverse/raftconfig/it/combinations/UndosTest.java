package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** An undo takes back a whole revision, or nothing. */
class UndosTest {
    private static final String OLD_LOGIN = "{'shop.user': 'blue', 'shop.password': 'canary-1'}";
    private static final String NEW_LOGIN = "{'shop.user': 'green', 'shop.password': 'canary-2'}";

    private Installation installation = new Installation(Safeguard.DIRECT);

    @Test
    void takesBackARotationWithItsSecret() {
        // given a user and a password that were changed together, and a later change
        patch(OLD_LOGIN);
        long rotation = patch(NEW_LOGIN);
        patch("{'shop.limit': '5'}");

        // when it is a dry run, then nothing changes
        JsonNode preview = send(undo(rotation).query("dryRun", true));
        assertThat(preview.get("changes").findValuesAsText("name")).containsExactly("shop.password", "shop.user");
        assertThat(valueOf("shop.user")).isEqualTo("green");

        // when it is undone, then both are back, and no response has the password
        JsonNode done = send(undo(rotation));
        assertThat(valueOf("shop.user")).isEqualTo("blue");
        assertThat(valueOf("shop.password")).isEqualTo("canary-1");
        assertThat(valueOf("shop.limit")).isEqualTo("5");
        assertThat(isEncrypted("shop.password")).isTrue();
        assertThat(preview + " " + done).doesNotContain("canary");
        assertThat(done.at("/changes/1/old").asText()).isEqualTo("green");
        assertThat(causeOf(done)).isEqualTo("{'kind':'undo','revision':" + rotation + "}");
    }

    @Test
    void changesNothingIfOnePropertyWasChangedAgain() {
        patch(OLD_LOGIN);
        long rotation = patch(NEW_LOGIN);
        long last = patch("{'shop.password': 'canary-2'}");

        assertThat(rejected(undo(rotation), 409)).contains("undo-outdated", "shop.password").doesNotContain("shop.user");
        assertThat(installation.revision()).isEqualTo(last);

        send(undo(rotation, "shop.user"));
        assertThat(valueOf("shop.user")).isEqualTo("blue");
        assertThat(valueOf("shop.password")).isEqualTo("canary-2");
    }

    @Test
    void aLaterElementOfAListAndALaterPlanCountAsChanges() {
        long list = patch("{'hosts[0]': 'a'}");
        patch("{'hosts[1]': 'b'}");
        long limit = patch("{'shop.limit': '1'}");
        send(put("shop.limit", 2).query("at", "1h"));

        assertThat(rejected(undo(list), 409)).contains("undo-outdated", "hosts[1]");
        assertThat(rejected(undo(limit), 409)).contains("undo-outdated", "shop.limit");
    }

    @Test
    void anApplicationChoosesNoPart() {
        long both = patch("{'shop.limit': '1', '%orders.limit': '2'}");

        assertThat(rejected(undo(both).query("application", "orders"), 409)).contains("undo-incomplete");
        assertThat(rejected(undo(both).query("application", "billing"), 404)).doesNotContain("limit");

        send(undo(both, "").query("application", "orders"));
        assertThat(valueOf("%orders.limit")).isNull();
        assertThat(valueOf("shop.limit")).isEqualTo("1");
    }

    @Test
    void aSecretThatWasMadeReadableIsSecretAgain() {
        send(put("stripe.id", "canary-1").query("secret", true));
        long revealed = revisionOf(put("stripe.id", "public").query("secret", false).header("If-Match", "*"));

        assertThat(send(undo(revealed).query("dryRun", true)) + " " + send(undo(revealed))).doesNotContain("canary");

        assertThat(valueOf("stripe.id")).isEqualTo("canary-1");
        assertThat(isEncrypted("stripe.id")).isTrue();
    }

    @Test
    void aNameThatWasMadeSecretStaysSecret() {
        send(put("stripe.id", "public"));
        long hidden = revisionOf(put("stripe.id", "canary").query("secret", true).header("If-Match", "*"));

        assertThat(send(undo(hidden).query("dryRun", true)).at("/changes/0/masked").asBoolean()).isTrue();
        send(undo(hidden));

        assertThat(valueOf("stripe.id")).isEqualTo("public");
        assertThat(isEncrypted("stripe.id")).isTrue();
    }

    @Test
    void takesBackPlansToo() {
        // given a temporary secret that a write has replaced
        patch(OLD_LOGIN);
        send(put("shop.password", "canary-2").query("until", "1h").header("If-Match", "*"));
        long replaced = patch("{'shop.password': 'canary-3'}");

        // when that write is undone, then the value is temporary again
        JsonNode preview = send(undo(replaced).query("dryRun", true));
        JsonNode done = send(undo(replaced));
        assertThat(done.at("/plans/0/event").asText()).isEqualTo("PLANNED");
        assertThat(preview + " " + done).doesNotContain("canary");
        assertThat(valueOf("shop.password")).isEqualTo("canary-2");
        installation.passUntil(installation.now().plus(Duration.ofMinutes(61)));
        assertThat(valueOf("shop.password")).isEqualTo("canary-1");

        // and the end itself can't be undone, but a plan can
        assertThat(rejected(undo(installation.revision()), 409)).contains("are over");
        send(undo(revisionOf(put("shop.limit", 2).query("at", "1h"))));
        assertThat(send(Exchange.get("plans")).get("plans")).isEmpty();
    }

    @Test
    void aTemporaryValueThatHasEndedDoesNotComeBack() {
        patch(OLD_LOGIN);
        send(put("shop.password", "canary-2").query("until", "10s").header("If-Match", "*"));
        long replaced = patch("{'shop.password': 'canary-3'}");
        installation.passUntil(installation.now().plusSeconds(20));

        send(undo(replaced));

        assertThat(valueOf("shop.password")).isEqualTo("canary-1");
    }

    @Test
    void aRetryGetsTheFirstResult() {
        patch(OLD_LOGIN);
        long rotation = patch(NEW_LOGIN);
        long other = patch("{'shop.limit': '1'}");
        JsonNode first = send(undo(rotation).header("Idempotency-Key", "once"));
        patch("{'shop.user': 'red'}");

        assertThat(installation.json(installation.leader(), undo(rotation).header("Idempotency-Key", "once"))).isEqualTo(first);
        assertThat(rejected(undo(other).header("Idempotency-Key", "once"), 422)).contains("idempotency-key-reused");
        assertThat(valueOf("shop.user")).isEqualTo("red");
    }

    @Test
    void theKeyOfAnotherWriteIsRejectedWhateverThatHasWritten() {
        patch("{'shop.password': 'canary-1'}");
        long changed = patch("{'shop.password': 'canary-2'}");
        send(put("shop.password", "canary-1").query("comment", "Undo of revision " + changed)
                .header("If-Match", "\"" + changed + "\"").header("Idempotency-Key", "once"));

        assertThat(rejected(undo(changed).header("Idempotency-Key", "once"), 422)).contains("idempotency-key-reused");
    }

    @Test
    void isProposedAsAWhole() {
        installation = new Installation(Safeguard.APPROVED);
        send(patching(OLD_LOGIN).inEmergency());
        long rotation = revisionOf(patching(NEW_LOGIN).inEmergency());

        JsonNode proposed = send(undo(rotation).header("Idempotency-Key", "once"));
        assertThat(send(undo(rotation).header("Idempotency-Key", "once"))).isEqualTo(proposed);
        assertThat(valueOf("shop.user")).isEqualTo("green");
        JsonNode approved = send(
                new Exchange("POST", "proposals/" + proposed.at("/proposal/revision") + "/approval").by("ben"));

        assertThat(valueOf("shop.user")).isEqualTo("blue");
        assertThat(valueOf("shop.password")).isEqualTo("canary-1");
        assertThat(proposed + " " + approved).doesNotContain("canary");
        assertThat(causeOf(approved)).contains("'of':{'kind':'undo','revision':" + rotation + "}");
    }

    @Test
    void needsNoTrialButCanHaveOne() {
        installation = new Installation(Safeguard.TRIED);
        send(patching(OLD_LOGIN).inEmergency());

        send(undo(revisionOf(patching(NEW_LOGIN).inEmergency())));
        assertThat(valueOf("shop.password")).isEqualTo("canary-1");

        long limit = revisionOf(put("shop.limit", 5).inEmergency());
        assertThat(send(undo(limit).query("trial", "10s").query("unjudged", "accept")).has("trial")).isTrue();
        assertThat(valueOf("shop.limit")).isNull();
    }

    @Test
    void aFollowerUndoesNoHalfOfARotation() {
        WiredNode follower = installation.startShopFollower();
        patch(OLD_LOGIN);
        long rotation = patch(NEW_LOGIN);
        long limit = patch("{'shop.limit': '5'}");

        assertThat(installation.send(follower, undo(rotation)).toString()).startsWith("422").contains("a member");
        assertThat(valueOf("shop.user")).isEqualTo("green");

        assertThat(causeOf(installation.json(follower, undo(limit)))).isEqualTo("{'kind':'undo','revision':" + limit + "}");
    }

    @Test
    void aFollowerBringsBackATemporaryValueAsAnUndoAndCanRetry() {
        // given a temporary value that was replaced
        WiredNode follower = installation.startShopFollower();
        patch("{'shop.limit': '1'}");
        send(put("shop.limit", 2).query("until", "1h"));
        long replaced = patch("{'shop.limit': '3'}");

        // when
        JsonNode done = installation.json(follower, undo(replaced).header("Idempotency-Key", "once"));

        // then
        assertThat(causeOf(done)).isEqualTo("{'kind':'undo','revision':" + replaced + "}");
        assertThat(installation.json(follower, undo(replaced).header("Idempotency-Key", "once")).get("revision"))
                .isEqualTo(done.get("revision"));
    }

    @Test
    void aFollowerCanRetryTheUndoOfAPlan() {
        WiredNode follower = installation.startShopFollower();
        long planned = revisionOf(put("shop.limit", 2).query("at", "1h"));
        Exchange undo = undo(planned).query("comment", "Not yet").header("If-Match", "\"" + planned + "\"")
                .header("Idempotency-Key", "once");

        JsonNode done = installation.json(follower, undo);

        assertThat(installation.json(follower, undo).get("revision")).isEqualTo(done.get("revision"));
    }

    @Test
    void aFollowerRestoresOneFormOfAListAsAnUndo() {
        // given a list whose elements were hidden by one value, until an element was written
        ListReader orders = ListReader.start(installation);
        orders.storeAsIs(ListReader.LIST + "[0]=AT", ListReader.LIST + "[1]=CH");
        orders.storeAsIs(ListReader.LIST + "=ES,PT");
        long written = orders.storeAsIs(ListReader.LIST + "[0]=SE");

        JsonNode done = installation.json(orders.node(), undo(written));

        assertThat(orders.list()).containsExactly("ES", "PT");
        assertThat(causeOf(done)).isEqualTo("{'kind':'undo','revision':" + written + "}");
    }

    @Test
    void anUndoThatHasAcceptedAnObjectionCanBeRetried() {
        long limit = patch("{'shop.limit': '5'}");
        Exchange undo = undo(limit).query("trial", "10s").query("unjudged", "accept").query("refusals", "accept")
                .header("Idempotency-Key", "once");

        assertThat(revisionOf(undo)).isEqualTo(limit + 1);
        assertThat(revisionOf(undo)).isEqualTo(limit + 1);
    }

    @Test
    void theHolderOfATokenSaysThatItDoesNotSeeOtherApplications() {
        WiredNode orders = installation.startOrdersWithItsToken(sent -> {
        });
        long own = patch("{'%orders.limit': '5'}");

        assertThat(installation.json(orders, undo(own).query("application", "orders")).has("othersUnknown")).isTrue();
        assertThat(valueOf("%orders.limit")).isNull();
    }

    @Test
    void mayRestoreAStateThatPreventsTheStart() {
        long first = revisionOf(put(Installation.REQUIRED, "a"));

        assertThat(send(undo(first)).get("startProblems")).isNotEmpty();
    }

    @Test
    void aSharedChangeOutlivesTheLoopOfAnApplication() {
        // given a shared change, one that also concerns orders, and then a loop of orders
        patch("{'%billing.limit': '1', 'shop.limit': '1'}");
        long shared = patch("{'shop.limit': '2'}");
        long both = patch("{'shop.user': 'blue', '%orders.user': 'blue'}");
        Transaction count = new Transaction("orders", null, null,
                List.of(new Change("%orders.count", "1", Expectation.none())));
        for (int batch = 0; batch <= HistoryLimits.DEFAULTS.revisions() / 50; batch++) {
            IntStream.range(0, 50)
                    .mapToObj(i -> installation.leader().node().propose(count.withKey(UUID.randomUUID().toString()), 5_000))
                    .toList().forEach(installation::get);
        }

        // then the shared one can be read, compared, rolled back and undone
        assertThat(send(Exchange.get("revisions/" + shared)).at("/changes/0/old").asText()).isEqualTo("1");
        assertThat(send(Exchange.get("diff").query("from", shared - 1).query("prefix", "shop.")).get("changes")).hasSize(2);
        assertThat(send(new Exchange("POST", "rollbacks").query("dryRun", true)
                .body("application/json", "{\"toRevision\": " + (shared - 1) + ", \"prefix\": \"shop.\"}")).get("changes"))
                .hasSize(2);
        assertThat(send(undo(shared)).has("othersUnknown")).isTrue();
        assertThat(valueOf("shop.limit")).isEqualTo("1");

        // but of the other one, only the part that is left
        assertThat(rejected(undo(both), 410)).contains("prefix");
        assertThat(send(undo(both, "shop.")).has("othersUnknown")).isFalse();
        assertThat(valueOf("shop.user")).isNull();
    }

    @Test
    void rejectsWhatIsNoRevision() {
        patch("{'shop.limit': '1'}");

        assertThat(rejected(undo(-1), 400)).contains("revision");
        assertThat(rejected(undo(0), 404)).contains("has changed none");
        assertThat(rejected(undo(99), 404)).contains("no revision 99 yet");
        assertThat(rejected(undo(1).header("If-Match", "\"0\""), 412)).contains("revision-mismatch");
    }

    private static Exchange undo(long revision) {
        return new Exchange("POST", "undos").body("application/json", "{\"revision\": " + revision + "}");
    }

    private static Exchange undo(long revision, String prefix) {
        return undo(revision).body("application/json", "{\"revision\": " + revision + ", \"prefix\": \"" + prefix + "\"}");
    }

    private static Exchange patching(String json) {
        return new Exchange("PATCH", "properties").header("If-Match", "*").body("application/merge-patch+json",
                json.replace('\'', '"'));
    }

    private long patch(String json) {
        return revisionOf(patching(json));
    }

    private long revisionOf(Exchange write) {
        return send(write).get("revision").longValue();
    }

    private JsonNode send(Exchange request) {
        return installation.json(installation.member(), request);
    }

    private String rejected(Exchange request, int status) {
        Answer answer = installation.send(installation.member(), request);
        assertThat(answer.status()).as("%s", answer).isEqualTo(status);
        return answer.toString();
    }

    private String causeOf(JsonNode response) {
        return send(Exchange.get("revisions/" + response.get("revision"))).get("cause").toString().replace('"', '\'');
    }

    /** In clear text. */
    private @Nullable String valueOf(String name) {
        installation.revision();
        WiredNode leader = installation.leader();
        return leader.client().validator().encryption().decrypted(leader.node().state()).get(name).map(Property::value)
                .orElse(null);
    }

    private boolean isEncrypted(String name) {
        return EncryptedValue.isEncrypted(Objects.requireNonNull(installation.leader().node().state().find(name)).value());
    }
}
