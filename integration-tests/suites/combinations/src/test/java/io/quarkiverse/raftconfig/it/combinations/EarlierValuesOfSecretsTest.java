package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.get;
import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** No client gets a value that a property had before it became secret. */
class EarlierValuesOfSecretsTest {
    private static final String NAME = "shop.pin";

    private Installation installation = new Installation(Safeguard.DIRECT);

    @Test
    void noRouteShowsThem() {
        // given a readable value and a plan, which watches have sent
        send(put(NAME, "canary-1"));
        send(put("shop.banner", "hello"));
        send(put(NAME, "canary-2").query("until", "1h"));
        WiredNode follower = installation.startShopFollower();
        assertThat(answer(installation.member(), get("watch").query("from", 0))).contains("canary-1");

        // when the value is stored again as a secret, and also when it is removed after that
        makeSecret();
        assertHidden(installation.member(), follower);
        send(new Exchange("DELETE", "properties/" + NAME));
        assertHidden(installation.member(), follower);

        // then the history of other properties is still there
        assertThat(answer(follower, get("export").query("revision", 2))).contains("shop.banner=hello");
    }

    @Test
    void aProposalIsHiddenToo() {
        installation = new Installation(Safeguard.APPROVED);
        send(put(NAME, "canary-1").inEmergency());
        send(put(NAME, "canary-2"));

        makeSecret();

        assertHidden(installation.member());
        byte[] backup = installation.send(installation.member(), get("backup")).body().getBytes();
        assertThat(new String(backup, ISO_8859_1)).doesNotContain("canary");
        Installation restored = installation.emptyOne();
        restored.restore(backup);
        assertThat(restored.json(restored.leader(), get("proposals"))).isEqualTo(send(get("proposals")));
    }

    @Test
    void theFormerElementsOfASecretListAreHidden() {
        send(put("shop.pins[1]", "canary-1"));
        send(new Exchange("DELETE", "properties/shop.pins[1]"));

        send(put("shop.pins", "a,b").query("secret", true));

        assertThat(answer(installation.member(), get("revisions"))).contains("shop.pins[1]").doesNotContain("canary");
    }

    @Test
    void theyStayHiddenWhenTheNameIsReadableAgain() {
        // given
        send(put(NAME, "canary-1"));
        makeSecret();

        // when a writer makes the name readable
        Exchange reveal = put(NAME, "open").query("secret", false).header("If-Match", "*");
        assertThat(send(put(NAME, "open").query("secret", false).header("If-Match", "*").query("dryRun", true)).get("value")
                .asText()).isEqualTo("open");
        send(reveal);
        send(put(NAME, "wide"));

        // then only the later values are shown
        assertHidden(installation.member());
        assertThat(answer(installation.member(), get("revisions"))).contains("open", "wide");

        // and a rollback brings the earlier one back as a secret
        send(rollback(1));
        assertHidden(installation.member());
        assertThat(valueIn(installation)).isEqualTo("canary-1");
    }

    @Test
    void aRollbackDoesNotConfirmAGuess() {
        send(put(NAME, "canary-1"));
        makeSecret();

        // when a writer stores the earlier value as a guess, then a rollback changes it as it would any other value
        send(put(NAME, "canary-1").query("secret", false).header("If-Match", "*"));
        assertThat(send(rollback(1).query("dryRun", true)).toString()).contains(NAME);
        send(rollback(1));

        assertThat(send(get("properties/" + NAME)).path("masked").asBoolean()).isTrue();
        assertThat(valueIn(installation)).isEqualTo("canary-1");
    }

    @Test
    void aBackupHasThemEncrypted() {
        send(put(NAME, "canary-1").query("until", "1h"));
        send(put(NAME, "canary-2"));
        makeSecret();

        byte[] backup = installation.send(installation.member(), get("backup")).body().getBytes();

        assertThat(new String(backup, ISO_8859_1)).doesNotContain("canary");
        Installation restored = installation.emptyOne();
        restored.restore(backup);
        restored.json(restored.leader(), rollback(2));
        assertThat(valueIn(restored)).isEqualTo("canary-2");
    }

    @Test
    void encryptingTheStoredSecretsDeletesThem() {
        send(put(NAME, "canary-1"));
        makeSecret();

        send(new Exchange("POST", "secrets/encrypt").body("application/json", "{}"));

        assertThat(installation.member().node().state().history().of(NAME)).isEmpty();
    }

    @Test
    void aTokenWithoutSharedSecretsDoesNotGetThem() {
        // given an instance that has started before
        send(put("bank.pin", "canary-1"));
        installation.startOrdersWithTokenOfOwner(bytes -> {
        });
        send(put("bank.pin", "canary-2").query("secret", true).query("unreadable", "accept"));

        // when another one starts
        StringBuilder sent = new StringBuilder();
        installation.startOrdersWithTokenOfOwner(bytes -> sent.append(new String(bytes, ISO_8859_1)));

        // then
        assertThat(sent).contains("bank.pin").doesNotContain("canary");
    }

    private void makeSecret() {
        send(put(NAME, "canary-2").query("secret", true).inEmergency());
    }

    private void assertHidden(WiredNode... nodes) {
        long newest = installation.revision();
        for (WiredNode node : nodes) {
            for (Exchange request : List.of(get("properties/" + NAME).query("revision", 1),
                    get("properties").query("revision", 1), get("export").query("revision", 1),
                    get("export").query("revision", 1).query("format", "json"), get("revisions"), get("revisions/1"),
                    get("properties/" + NAME + "/history"), get("diff").query("from", 0).query("to", 1),
                    get("diff").query("from", newest).query("to", 1), get("watch").query("from", 0), get("plans"),
                    get("proposals"))) {
                assertThat(answer(node, request.query("minRevision", newest))).as("%s at %s", request, node.id())
                        .startsWith("200").doesNotContain("canary");
            }
            for (Exchange request : List.of(get("properties/" + NAME).query("revision", 1).header("Accept", "text/plain"),
                    rollback(1).query("dryRun", true), new Exchange("POST", "undos").query("dryRun", true)
                            .body("application/json", "{\"revision\": " + newest + "}"))) {
                assertThat(answer(node, request)).as("%s at %s", request, node.id()).doesNotContain("canary");
            }
        }
    }

    private static Exchange rollback(long revision) {
        return new Exchange("POST", "rollbacks").header("If-Match", "*").body("application/json",
                "{\"toRevision\": " + revision + "}");
    }

    private static String valueIn(Installation store) {
        return store.get(store.leader().store().get(NAME)).orElseThrow().value();
    }

    private String answer(WiredNode node, Exchange request) {
        Exchange.Connection connection = request.send(node.api(), installation.time());
        if (request.isWatch()) {
            installation.time().passMillis(1_000);
            connection.close();
        }
        return installation.get(connection.answer()).toString();
    }

    private JsonNode send(Exchange request) {
        return installation.json(installation.member(), request);
    }
}
