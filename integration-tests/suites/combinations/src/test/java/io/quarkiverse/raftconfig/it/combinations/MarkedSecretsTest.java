package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** The write that has {@code secret=true}. {@link CombinationsTest} has the later writes of such a property. */
class MarkedSecretsTest {

    private static final String NAME = "%orders.shop.limit";
    private static final String VALUE = "7654321";

    @ParameterizedTest
    @CsvSource({ "DIRECT, timeout", "DIRECT, at", "DIRECT, until", "APPROVED, timeout", "APPROVED, at", "APPROVED, until",
            "TRIED, trial" })
    void onlyTheApplicationGetsTheValue(Safeguard safeguard, String parameter) {
        // given a value in clear text
        Installation installation = new Installation(safeguard);
        WiredNode orders = installation.startOrdersWithItsToken(bytes -> {
        });
        WiredNode member = installation.member();
        installation.json(member, put(NAME, 1).inEmergency());

        // when a write makes it secret, after a dry run, and is retried
        Exchange write = put(NAME, VALUE).query("secret", true).query(parameter, "20s").header("Idempotency-Key", "key");
        JsonNode dryRun = installation.json(member, put(NAME, VALUE).query("secret", true).query("dryRun", true));
        JsonNode first = installation.json(member, write);
        JsonNode retried = installation.json(member, write);
        JsonNode made = !first.has("proposal") ? first
                : installation.json(member,
                        new Exchange("POST", "proposals/" + first.at("/proposal/revision") + "/approval").by("ben"));
        installation.time().passMillis(parameter.equals("at") ? 21_000 : 1_000);

        // then
        assertThat(retried.findValue("revision")).isEqualTo(first.findValue("revision"));
        assertThat(orders.config().getValue("shop.limit", String.class)).isEqualTo(VALUE);
        assertThat(List.of(dryRun, first, retried, made, installation.json(member, Exchange.get("revisions"))).toString())
                .doesNotContain(VALUE, "encrypted:");
        assertThat(member.stored().toString()).doesNotContain(VALUE);
    }

    @Test
    void itCanNotBeOverwrittenBlindlyOrGuessed() {
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode member = installation.member();
        installation.json(member, put(NAME, VALUE).query("secret", true));

        assertThat(installation.send(member, put(NAME, 2)).status()).isEqualTo(428);
        assertThat(installation.send(member, new Exchange("POST", "transactions").body("application/json",
                "{\"compare\": [{\"name\": \"" + NAME + "\", \"value\": \"" + VALUE + "\"}]}")).toString())
                .contains("422", "can't be compared");
    }

    @Test
    void itStaysSecretWhenItIsRemoved() {
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode member = installation.member();
        installation.json(member, put(NAME, VALUE).query("secret", true));

        // when it is removed for a while, and gets a value meanwhile
        installation.json(member, new Exchange("DELETE", "properties/" + NAME).query("until", "20s"));
        assertThat(installation.json(member, put(NAME, 2)).has("masked")).isTrue();

        // when it is removed for good
        installation.json(member, new Exchange("DELETE", "properties/" + NAME));
        assertThat(installation.json(member, put(NAME, 3)).has("masked")).isTrue();
    }

    @Test
    void whatTakesItsPlaceIsSecretToo() {
        // given a list in one value, a shared value, and a proposed one
        Installation installation = new Installation(Safeguard.APPROVED);
        WiredNode member = installation.member();
        installation.startOrders();
        List.of("%orders.pins", "pin", "shop.fee")
                .forEach(name -> installation.json(member, put(name, 1).query("secret", true)));

        assertThat(installation.json(member, ListReader.patch("%orders.pins", "%orders.pins[1]=" + VALUE)).toString())
                .doesNotContain(VALUE);
        for (String name : List.of("%orders.pin", "%prod.pin", "shop.fee")) {
            assertThat(installation.json(member, put(name, VALUE)).toString()).doesNotContain(VALUE);
        }

        assertThat(member.stored().toString()).doesNotContain(VALUE);
        assertThat(installation.json(member, put("%billing.pins", VALUE)).toString()).contains(VALUE);
    }

    @Test
    void anExportedFileImportsWithoutAChange() {
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode member = installation.member();
        installation.json(member, put(NAME, VALUE).query("secret", true));

        for (String format : List.of("properties", "yaml", "json")) {
            installation.json(member, put("%orders.shop.fee", 1));
            byte[] file = installation
                    .send(member, Exchange.get("export").query("application", "orders").query("format", format))
                    .body().getBytes();
            JsonNode imported = installation.json(member, new Exchange("POST", "import").query("application", "orders")
                    .query("format", format).query("mode", "replace").header("If-Match", "*").body("text/plain", file));

            assertThat(imported.get("changes")).as(format).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({ "%orders.stripe.key, true", "stripe.key, false", "%prod.stripe.key, false", "stripe.key, true" })
    void aPlaceholderNeverTakesItsPlace(String secret, boolean isRemoved) {
        // given
        Installation installation = new Installation(Safeguard.DIRECT);
        installation.json(installation.member(), put(secret, VALUE).query("secret", true));
        if (isRemoved) {
            installation.json(installation.member(), new Exchange("DELETE", "properties/" + secret));
        }

        for (String placeholder : List.of("***", "", "'*****'")) {
            // when
            JsonNode imported = apply(installation, "properties", "fee=1\nstripe.key=" + placeholder);

            // then
            assertThat(installation.member().stored()).doesNotContainKey("%orders.stripe.key");
            assertThat(imported.path("missingSecrets")).extracting(JsonNode::asText).containsExactly("%orders.stripe.key");
        }
    }

    @ParameterizedTest
    @CsvSource({ "properties, true", "yaml, true", "json, true", "properties, false" })
    void aNewStoreListsItAsMissingInAnExport(String format, boolean hasOtherValues) {
        // given
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode member = installation.member();
        installation.json(member, put(NAME, VALUE).query("secret", true));
        if (hasOtherValues) {
            installation.json(member, put("%orders.hosts[1]", "after a gap"));
            installation.json(member, put("%orders.mask", "***"));
        }
        String file = installation.send(member, Exchange.get("export").query("application", "orders").query("format", format))
                .body().toString();

        // when
        JsonNode imported = apply(installation.emptyOne(), format, file);

        // then
        assertThat(imported.path("missingSecrets")).extracting(JsonNode::asText).containsExactly(NAME);
        assertThat(imported.get("changes")).hasSize(hasOtherValues ? 2 : 0);
    }

    @Test
    void aYamlKeyWithoutAValueIsNotAMissingSecret() {
        assertThat(apply(new Installation(Safeguard.DIRECT), "yaml", "a: 1\nb:\nc: ~\nd: {}\n").has("missingSecrets"))
                .isFalse();
    }

    @Test
    void anImportComparesAValueThatIsStillReadable() {
        // given an own value from before the shared one became secret
        Installation installation = new Installation(Safeguard.DIRECT);
        apply(installation, "properties", "pin=1");
        installation.json(installation.member(), put("pin", VALUE).query("secret", true));

        // then
        assertThat(apply(installation, "properties", "pin=1").get("changes")).isEmpty();
        assertThat(apply(installation, "properties", "pin=***").get("changes")).isEmpty();
        assertThat(apply(installation, "properties", "pin=2").at("/changes/0/masked").asBoolean()).isTrue();
    }

    /** As the command does. */
    private static JsonNode apply(Installation installation, String format, String file) {
        return installation.json(installation.leader(),
                new Exchange("POST", "import").query("application", "orders").query("format", format).query("mode", "replace")
                        .query("secrets", "missing").header("If-Match", "*").body("text/plain", file));
    }

    @Test
    void aMemberThatDoesNotKnowItYetStoresNoClearText() {
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode member = installation.member();

        // when a plain write follows while a secret is not yet committed
        Transaction.Change encrypted = new Transaction.Change("note", EncryptedValue.WITHHELD, Expectation.none());
        var secret = installation.leader().node().propose(new Transaction("", null, "key", List.of(encrypted)), 5_000);
        Answer plain = installation.send(member, put("note", VALUE));

        // then
        assertThat(plain.toString()).contains("422", "note has just become secret");
        installation.get(secret);
        assertThat(installation.leader().stored().get("note")).matches(EncryptedValue::isEncrypted);
    }

    @Test
    void aSecretOfAMappingNeedsNoListedName() {
        Installation installation = new Installation(Safeguard.DIRECT);
        installation
                .startOrders(new PropertyDeclaration("stripe.key", ValueType.of(String.class), true, true, "orders", "key",
                        false, null,
                        List.of()).with(DeclarationTrait.SECRET));

        assertThat(installation.send(installation.member(), put("%orders.stripe.key", VALUE)).toString()).contains("422",
                "secret=true");
        assertThat(installation.send(installation.member(), put("%orders.stripe.key", VALUE).query("secret", true)).status())
                .isEqualTo(201);
    }
}
