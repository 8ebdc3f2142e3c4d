package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.writes.kinds.ImportWrite;
import io.quarkiverse.raftconfig.writes.model.ChangedByOthers;
import io.quarkiverse.raftconfig.writes.model.ImportSafeguards;
import io.quarkiverse.raftconfig.writes.model.Write;

/** Writes say which deployed values of a follower they replace, and an import treats its overrides as drift. */
class ReplacedValuesTest {
    private static final String MOUNTED = "config/application.properties";
    private static final String FILE = "shop.limit=0\nshop.fee=3\n";

    private Installation installation = new Installation(Safeguard.DIRECT);

    private WiredNode startOrders() {
        return installation.startOrdersMounting(Map.of("shop.limit", "7", "shop.password", "42", "shop.pin", "42"));
    }

    private JsonNode json(Exchange request) {
        return installation.json(installation.member(), request);
    }

    /** Each entry of {@code replaces} in a response. */
    private static List<String> replaced(JsonNode response) {
        return response.findValues("replaces").stream().flatMap(JsonNode::valueStream)
                .map(it -> it.get("application").asText() + " " + (it.has("masked") ? "masked" : it.get("value").asText()) + " "
                        + it.get("source").asText() + (it.get("override").asBoolean() ? " override" : ""))
                .toList();
    }

    private static Exchange importOf(String file) {
        return new Exchange("POST", "import").query("application", "orders").query("source", "git").header("If-Match", "*")
                .body("text/plain", file);
    }

    private static Exchange importWithoutSource(String file) {
        return new Exchange("POST", "import").header("If-Match", "*").body("text/plain", file);
    }

    private static List<Supplier<Exchange>> writesOfLimit() {
        return List.of(() -> put("shop.limit", 5), () -> put("shop.limit", 5).query("at", "1h"),
                () -> put("shop.limit", 5).query("until", "1h"),
                () -> new Exchange("PATCH", "properties").body("application/merge-patch+json", "{\"shop.limit\": \"5\"}"),
                () -> new Exchange("POST", "transactions").body("application/json",
                        "{\"compare\": [], \"success\": [{\"name\": \"shop.limit\", \"value\": \"5\"}]}"),
                () -> importWithoutSource("shop.limit=5").query("drift", "overwrite"));
    }

    @ParameterizedTest
    @MethodSource("writesOfLimit")
    void eachWriteAndItsDryRunNameTheValuesOfAllApplications(Supplier<Exchange> write) {
        startOrders();
        List<String> expected = List.of("orders masked " + MOUNTED + " override", "shop 0 defaults");

        assertThat(replaced(json(write.get().query("dryRun", true)))).isEqualTo(expected);
        assertThat(replaced(json(write.get()))).isEqualTo(expected);
    }

    @Test
    void soDoAProposalAndItsApproval() {
        installation = new Installation(Safeguard.APPROVED);
        startOrders();

        JsonNode proposed = json(put("%orders.shop.limit", 5));
        JsonNode approved = json(
                new Exchange("POST", "proposals/" + proposed.at("/proposal/revision").asLong() + "/approval").by("ben"));

        assertThat(replaced(proposed)).containsExactly("orders masked " + MOUNTED + " override").isEqualTo(replaced(approved));
    }

    @Test
    void soDoesARollbackThatBringsBackAProperty() {
        startOrders();
        long stored = json(put("%orders.shop.fee", 5)).get("revision").asLong();
        json(new Exchange("DELETE", "properties/%orders.shop.fee"));

        assertThat(
                replaced(json(new Exchange("POST", "rollbacks").body("application/json", "{\"toRevision\": " + stored + "}"))))
                .containsExactly("orders 0 defaults");
    }

    @Test
    void anEqualValueReplacesNothingAndNeitherDoesOneInFrontOfAStoredValue() {
        startOrders();

        assertThat(replaced(json(put("shop.limit", 7)))).containsExactly("shop 0 defaults");
        assertThat(replaced(json(put("shop.limit", 8)))).isEmpty();
        assertThat(replaced(json(put("%orders.shop.limit", 9)))).isEmpty();
    }

    @Test
    void aWholeListReplacesAllItsElements() {
        installation.startOrdersWithList("countries", List.of("DE", "FR", "A,B"));

        assertThat(replaced(json(dryRunOfCountries("DE"))))
                .containsExactly("orders DE,FR,A\\,B defaults");
        assertThat(replaced(json(dryRunOfCountries("DE,FR,A\\,B")))).isEmpty();
    }

    private static Exchange dryRunOfCountries(String value) {
        return put("%orders.countries", value).query("dryRun", true);
    }

    @Test
    void aDryRunDoesNotShowWhetherASecretWasGuessed() {
        startOrders();

        for (int guess : List.of(41, 42)) {
            assertThat(replaced(json(put("%orders.shop.password", guess).query("dryRun", true))))
                    .containsExactly("orders masked " + MOUNTED + " override");
            assertThat(replaced(json(put("%orders.shop.pin", guess).query("secret", true).query("dryRun", true))))
                    .containsExactly("orders masked " + MOUNTED + " override");
            assertThat(installation.send(installation.member(), importOf("shop.password=" + guess)).status()).isEqualTo(409);
        }
    }

    @Test
    void norWhetherAPasswordInAUrlOrAFormerSecretWasGuessed() {
        // given a deployed URL with a password, and the deployed value of a name that was secret
        installation.startOrdersMounting(Map.of("shop.url", "https://shop:42@bank", "shop.limit", "42"));
        json(put("%orders.shop.limit", 5).query("secret", true));
        json(put("%orders.shop.limit", 6).query("secret", false).header("If-Match", "*"));
        json(new Exchange("DELETE", "properties/%orders.shop.limit").query("await", "applied"));

        for (int guess : List.of(41, 42)) {
            assertThat(replaced(json(put("%orders.shop.url", "https://shop:" + guess + "@bank").query("dryRun", true)
                    .query("unknown", "accept").query("secret", false))))
                    .containsExactly("orders masked " + MOUNTED + " override");
            assertThat(replaced(json(put("%orders.shop.limit", guess).query("dryRun", true))))
                    .containsExactly("orders masked " + MOUNTED + " override");
        }
    }

    @Test
    void anImportIsRejectedWithAllItsDrift() {
        // given an override, and a change by hand
        WiredNode orders = startOrders();
        json(put("%orders.shop.fee", 5));

        // when the file of the sources is imported
        Answer answer = installation.send(installation.member(), importOf(FILE));

        // then one rejection has both
        assertThat(answer.status()).isEqualTo(409);
        assertThat(answer.json().get("drift").findValuesAsText("kind")).containsExactly("WRITTEN", "OVERRIDDEN");
        assertThat(answer.json().at("/drift/1/source").asText()).isEqualTo(MOUNTED);
        assertThat(orders.config().getValue("shop.limit", String.class)).isEqualTo("7");
    }

    @Test
    void withoutASourceOnlyAnOverrideIsDrift() {
        // given an override, and a change by hand
        WiredNode orders = startOrders();
        json(put("shop.fee", 5));

        // when
        Answer answer = installation.send(installation.member(), importWithoutSource(FILE));

        // then
        assertThat(answer.status()).isEqualTo(409);
        assertThat(answer.json().get("drift").findValuesAsText("name")).containsExactly("shop.limit");

        // and the rest can be imported
        JsonNode rest = json(importWithoutSource(FILE).query("drift", "keep"));
        assertThat(rest.get("changes").findValuesAsText("name")).containsExactly("shop.fee");
        assertThat(rest.get("drift").findValuesAsText("name")).containsExactly("shop.limit");
        assertThat(orders.config().getValue("shop.limit", String.class)).isEqualTo("7");
    }

    @Test
    void anOverrideThatOnlyTheCheckOfTheWriteFindsIsDriftToo() {
        // given an import that knows no override, because the application did not answer the first request
        startOrders();
        List<Change> changes = List.of(new Change("%orders.shop.limit", "0", Expectation.none()));
        Write write = Write
                .of(Write.Origin.HTTP, ImportWrite.KIND, new Transaction("ann", null, null, changes), Duration.ofSeconds(5))
                .withImportSafeguards(new ImportSafeguards(0, null, true, List.of()));

        // when it is written
        Throwable failure = installation
                .get(installation.member().client().write(write).onItemOrFailure().transform((done, why) -> why));

        // then it is rejected
        assertThat(failure).isInstanceOf(ChangedByOthers.class);
    }

    @Test
    void anImportCanKeepAnOverrideAgainAndAgain() {
        startOrders();
        Exchange keeping = importOf(FILE).query("drift", "keep");

        assertThat(json(keeping).get("changes").findValuesAsText("name")).containsExactly("%orders.shop.fee");

        JsonNode again = json(keeping);
        assertThat(again.get("changes")).isEmpty();
        assertThat(again.get("drift").findValuesAsText("kind")).containsExactly("OVERRIDDEN");
    }

    @Test
    void anImportCanOverwriteAnOverrideAndThenOwnsTheName() {
        startOrders();

        assertThat(json(importOf(FILE).query("drift", "overwrite")).get("drift").findValuesAsText("name"))
                .containsExactly("%orders.shop.limit");
        assertThat(json(importOf("shop.limit=1")).get("drift")).isEmpty();
    }

    @Test
    void theValueOfTheOverrideItselfIsNoDrift() {
        startOrders();

        assertThat(json(importOf("shop.limit=7")).get("drift")).isEmpty();
    }

    /** The entry of {@code name} in the deployed values of orders. */
    private JsonNode deployed(String name) {
        return json(Exchange.get("applications/orders/schema")).get("deployed").valueStream()
                .filter(it -> it.get("name").asText().equals(name)).findFirst().orElseThrow();
    }

    @Test
    void aMountedValueIsHiddenWhateverItsOrdinalIs() {
        // given a file with the ordinal of the packaged one, as quarkus.config.locations gives it
        installation.startOrdersMounting(Map.of("config_ordinal", "250", "shop.limit", "7"));

        // then its value is hidden, and a packaged one is not
        assertThat(deployed("shop.limit").has("masked")).isTrue();
        assertThat(deployed("shop.fee").get("value").asText()).isEqualTo("0");
        assertThat(replaced(json(put("%orders.shop.limit", 5)))).containsExactly("orders masked " + MOUNTED + " override");
    }

    @Test
    void theDeployedValueOfAFormerSecretStaysHidden() {
        // given a secret that was removed
        installation.startOrdersMounting(Map.of());
        json(put("%orders.shop.fee", 5).query("secret", true));
        json(new Exchange("DELETE", "properties/%orders.shop.fee").query("await", "applied"));

        // then its deployed value is hidden, also from a write that makes the name readable, and after that
        assertThat(deployed("shop.fee").has("masked")).isTrue();
        assertThat(replaced(json(put("%orders.shop.fee", 6).query("secret", false)))).containsExactly("orders masked defaults");
        assertThat(deployed("shop.fee").has("masked")).isTrue();

        // and the same name of another application is not
        assertThat(replaced(json(put("%shop.shop.fee", 6)))).containsExactly("shop 0 defaults");
    }
}
