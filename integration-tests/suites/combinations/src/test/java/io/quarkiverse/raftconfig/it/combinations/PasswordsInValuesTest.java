package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.get;
import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** The write of a value that contains a password must say whether the value is secret. */
class PasswordsInValuesTest {
    private static final String NAME = "shop.database";
    private static final String URL = "postgres://ann:canary@db";
    private static final String CODE = "password-in-value";

    private Installation installation = new Installation(Safeguard.DIRECT);

    @ParameterizedTest
    @EnumSource(names = { "DIRECT", "APPROVED" })
    void eachWayToWriteIsRejected(Safeguard safeguard) {
        installation = new Installation(safeguard);
        String json = "{\"" + NAME + "\": \"" + URL + "\"}";

        for (WiredNode node : List.of(installation.member(), installation.startShopFollower())) {
            for (Exchange write : List.of(put(NAME, URL), put(NAME, URL).query("dryRun", true),
                    put(NAME, URL).query("at", "2099-01-01T00:00:00Z"), put(NAME, URL).query("until", "1h"),
                    new Exchange("PATCH", "properties").body("application/merge-patch+json", json), importing(URL),
                    importing(URL).query("dryRun", true))) {
                assertThat(installation.send(node, write).toString()).as("%s at %s", write, node.id()).startsWith("422")
                        .contains(CODE, NAME).doesNotContain("canary");
            }
            assertThatThrownBy(() -> installation.get(node.store().put(NAME, URL)))
                    .hasStackTraceContaining(Refused.class.getName()).hasStackTraceContaining("contains a password");
        }
        assertThat(installation.revision()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = { "jdbc:postgresql://db/shop?user=ann&password=canary", "Password=canary;Server=db",
            "host=db password=canary", "redis://:canary@cache" })
    void otherFormsAreRejectedToo(String value) {
        assertThat(installation.send(installation.member(), put(NAME, value)).toString()).contains(CODE);
    }

    @Test
    void aSecretNeedsToBeMarkedOnlyOnce() {
        assertThat(send(put(NAME, URL).query("secret", true).query("dryRun", true)).toString()).doesNotContain("canary");
        send(put(NAME, URL).query("secret", true));

        send(put(NAME, URL + "2").header("If-Match", "*"));
        send(put("shop.password", URL));

        assertThat(send(get("revisions")).toString()).doesNotContain("canary");
        assertThat(readablePasswords()).isEmpty();
    }

    @Test
    void theJavaApiSaysItInItsOptions() {
        ReactiveConfigStore store = installation.member().store();

        installation.get(store.put(NAME, URL, WriteOptions.DEFAULTS.withSecret(true)));
        assertThat(send(get("properties/" + NAME)).has("masked")).isTrue();

        // A plan would keep the secret in clear text.
        assertThatThrownBy(() -> installation.get(store.put(NAME, "x",
                WriteOptions.DEFAULTS.withSecret(false).withUntil(installation.now().plusSeconds(60)))))
                .hasStackTraceContaining("can't make " + NAME + " readable");
        installation.get(store.put(NAME, URL, WriteOptions.DEFAULTS.withSecret(false)));
        assertThat(readablePasswords()).containsExactly(NAME);

        assertThatThrownBy(() -> installation
                .get(installation.startShopFollower().store().put("shop.cache", URL, WriteOptions.DEFAULTS.withSecret(true))))
                .hasStackTraceContaining("followers can't write secrets");
    }

    @Test
    void aReadableOneStaysAndTheStatusNamesIt() {
        // when a follower writes it as readable
        assertThat(readablePasswords()).isEmpty();
        installation.json(installation.startShopFollower(), put(NAME, URL).query("secret", false));
        installation.revision();

        // then clients read it, and the status names it until it is a secret
        assertThat(send(get("properties/" + NAME)).get("value").asText()).isEqualTo(URL);
        assertThat(readablePasswords()).containsExactly(NAME);
        send(put(NAME, URL).query("secret", true));
        assertThat(readablePasswords()).isEmpty();
    }

    @Test
    void theStatusAlsoNamesOneThatIsOnlyInAPlan() {
        send(put(NAME, URL).query("secret", false));

        send(put(NAME, "postgres://spare").query("until", "1h"));

        assertThat(readablePasswords()).containsExactly(NAME);
    }

    @Test
    void aStoredOneBlocksNoRepair() {
        // given
        send(put(NAME, URL).query("secret", false));
        byte[] backup = installation.send(installation.member(), get("backup")).body().getBytes();
        String export = installation.send(installation.member(), get("export")).body().toString();

        // when it is imported again, also with a source, or comes back in any way
        send(new Exchange("POST", "import").header("If-Match", "*").query("source", "git").body("text/plain", export));
        long replaced = send(put(NAME, "postgres://db")).get("revision").longValue();
        send(new Exchange("POST", "undos").body("application/json", "{\"revision\": " + replaced + "}"));
        send(put(NAME, "postgres://db"));
        installation.json(installation.startShopFollower(),
                new Exchange("POST", "rollbacks").body("application/json", "{\"toRevision\": 1, \"prefix\": \"shop.\"}"));
        send(put(NAME, "postgres://db").query("until", "1h"));
        installation.passUntil(installation.now().plusSeconds(3700));
        installation.emptyOne().restore(backup);

        // then
        assertThat(send(get("properties/" + NAME)).get("value").asText()).isEqualTo(URL);
    }

    @Test
    void aProposalThatHasSaidItIsApproved() {
        installation = new Installation(Safeguard.APPROVED);
        JsonNode proposed = send(put(NAME, URL).query("secret", false));

        send(new Exchange("POST", "proposals/" + proposed.at("/proposal/revision") + "/approval").by("ben"));

        assertThat(send(get("properties/" + NAME)).get("value").asText()).isEqualTo(URL);
    }

    @Test
    void anImportSaysItForAllSuchValuesOfItsFile() {
        // when it may skip them, then it imports the rest
        assertThat(send(importing(URL).query("skip", "refused")).at("/skipped/0/code").asText()).isEqualTo(CODE);

        // when they are to be readable, then they are
        send(importing(URL).query("passwords", "readable"));
        assertThat(readablePasswords()).containsExactly(NAME);

        // when they are to be secret, then even a stored one becomes that, and other values don't
        assertThat(send(importing(URL).query("passwords", "secret").query("dryRun", true)).toString()).contains(NAME)
                .doesNotContain("canary");
        send(importing(URL).query("passwords", "secret"));
        assertThat(send(get("revisions")).toString()).contains("hello").doesNotContain("canary");
        assertThat(installation.get(installation.member().store().get(NAME)).orElseThrow().value()).isEqualTo(URL);
    }

    private static Exchange importing(String url) {
        return new Exchange("POST", "import").header("If-Match", "*").body("text/plain",
                "shop.banner=hello\n" + NAME + "=" + url);
    }

    private List<String> readablePasswords() {
        return send(get("status")).at("/secrets/readablePasswords").valueStream().map(JsonNode::asText).toList();
    }

    private JsonNode send(Exchange request) {
        return installation.json(installation.member(), request);
    }
}
