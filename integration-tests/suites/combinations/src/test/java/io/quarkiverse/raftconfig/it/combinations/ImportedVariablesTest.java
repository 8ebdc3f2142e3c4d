package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** After the import of a {@code .env} file, a service gets from the store what it got from the file. */
class ImportedVariablesTest {
    private static final List<String> DECLARED = List.of("stall.seats", "stall.gift-wrap", "stall.gift-tags[*]",
            "stall.fees.*.max-amount", "bank.password");

    private final Installation installation = new Installation(Safeguard.DIRECT);

    private WiredNode startOrders() {
        return installation.startOrders(DECLARED.stream().map(name -> new PropertyDeclaration(name, ValueType.of(String.class),
                true, true, "orders", "field", false, null, List.of())).toArray(PropertyDeclaration[]::new));
    }

    private static Exchange importOf(String file) {
        return new Exchange("POST", "import").query("format", "env").header("If-Match", "*").body("text/plain", file);
    }

    private static Exchange importForOrders(String file) {
        return importOf(file).query("application", "orders");
    }

    private JsonNode json(Exchange request) {
        return installation.json(installation.member(), request);
    }

    private JsonNode violations(Exchange request) {
        return installation.send(installation.member(), request).json().path("violations");
    }

    @ParameterizedTest
    @ValueSource(strings = { "BANK_PASSWORD=ab$$cd42", "_PROD_STALL_SEATS=2", "_PROD_STALL_SEATS=2 STALL_SEATS=1",
            "STALL_SEATS=1 _DEV_STALL_SEATS=2 _TEST_UNKNOWN=3", "stall_gift_wrap=1 _PROD_STALL_GIFT_WRAP=2",
            "%prod.stall.seats=2 STALL_SEATS=1", "stall.gift.wrap=1", "STALL_GIFT_TAGS_0_=1 _PROD_STALL_FEES_EU_MAX_AMOUNT=2" })
    void theServiceReadsWhatItReadFromTheFile(String variables) {
        // given what Quarkus reads from the variables
        SmallRyeConfig before = new SmallRyeConfigBuilder().addDefaultInterceptors().withProfile("prod")
                .withSources(new EnvConfigSource(Stream.of(variables.split(" ")).map(it -> it.split("="))
                        .collect(Collectors.toMap(it -> it[0], it -> it[1])), 295))
                .build();
        WiredNode orders = startOrders();

        // when they are imported
        JsonNode response = json(importForOrders(variables.replace(' ', '\n')).query("unused", "reject"));
        installation.time().passMillis(200);

        // then the service reads the same
        assertThat(response.has("unresolvedVariables")).isFalse();
        for (String declared : DECLARED) {
            String name = declared.replace("[*]", "[0]").replace("*", "eu");
            assertThat(orders.config().getOptionalValue(name, String.class)).as(name)
                    .isEqualTo(before.getOptionalValue(name, String.class));
        }
    }

    @Test
    void aProfileMayHaveADash() {
        startOrders();

        json(importForOrders("STALL_SEATS=1\n_EU_WEST_STALL_SEATS=2").query("profile", "eu-west"));

        assertThat(installation.member().stored()).isEqualTo(Map.of("%orders.stall.seats", "2"));
    }

    @Test
    void aFileForAllApplicationsKeepsItsProfiles() {
        JsonNode response = json(importOf("SHOP_LIMIT=1\n_DEV_SHOP_LIMIT=2\n_JAVA_TOOLS=3"));

        assertThat(installation.member().stored())
                .isEqualTo(Map.of("shop.limit", "1", "%dev.shop.limit", "2", "_JAVA_TOOLS", "3"));
        assertThat(response.get("unresolvedVariables")).map(JsonNode::asText).containsExactly("_JAVA_TOOLS");
    }

    @Test
    void aVariableOfAConfigMapWinsAgainstAllProfilesOfItsFiles() {
        startOrders();

        json(new Exchange("POST", "import").query("application", "orders").header("If-Match", "*").body("application/yaml", """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: orders}, data: {
                  STALL_SEATS: "1", _PROD_STALL_GIFT_WRAP: "2", STALL_OTHER: "3",
                  application-prod.properties: "stall.seats=0\\nstall.gift-wrap=0\\nstall.other=0"}}
                """));

        assertThat(installation.member().stored())
                .isEqualTo(Map.of("%orders.stall.seats", "1", "%orders.stall.gift-wrap", "2", "%orders.stall.other", "3"));
    }

    @Test
    void aSettingThatCannotBeStoredIsRejectedAsInAnyOtherFile() {
        startOrders();
        JsonNode ofProperties = violations(new Exchange("POST", "import").query("application", "orders")
                .header("If-Match", "*").body("text/plain", "quarkus.http.port=8081\nstall.seats=1"));
        String file = "QUARKUS_HTTP_PORT=8081\nSTALL_SEATS=1";

        assertThat(violations(importForOrders(file).query("unused", "reject"))).hasSize(1).isEqualTo(ofProperties);
        assertThat(violations(importOf(file)).findValuesAsText("field")).containsExactly("quarkus.http.port");
        assertThat(json(importForOrders(file).query("skip", "refused")).get("skipped").findValuesAsText("name"))
                .containsExactly("%orders.quarkus.http.port");
        assertThat(installation.member().stored()).isEqualTo(Map.of("%orders.stall.seats", "1"));
    }

    @Test
    void theOrdinalOfTheEnvironmentIsAVariableLikeAnyOther() {
        json(Exchange.put("config-ordinal", 1));

        assertThat(json(importOf("CONFIG_ORDINAL=2").query("dryRun", true).query("skip", "refused")).has("revision")).isTrue();
    }

    @Test
    void beforeTheFirstStartTheRejectionAdvisesToStartTheService() {
        JsonNode violation = violations(importForOrders("STALL_GIFT_WRAP=1").query("unused", "reject")).get(0);

        assertThat(violation.get("code").asText()).isEqualTo("unused-name");
        assertThat(violation.get("message").asText()).contains("start it");
        assertThat(violation.has("hint")).isFalse();
    }

    @Test
    void aServiceReportsItsStoredVariablesUntilTheFileIsImportedAgain() {
        // given a file that was imported before the first start
        String file = "STALL_GIFT_WRAP=1\n_PROD_STALL_SEATS=2\nLEGACY_MODE=3";
        json(importForOrders(file));

        // when the service starts, then it names the variables that would set its properties
        WiredNode orders = startOrders();
        assertThat(orders.warnings()).singleElement().asString().contains("STALL_GIFT_WRAP", "STALL_SEATS", "Import")
                .doesNotContain("LEGACY_MODE");

        // when the file is imported again, then the service has the values, and the warning ends
        json(importForOrders(file));
        installation.time().passMillis(200);
        assertThat(orders.warnings()).isEmpty();
        assertThat(orders.config().getValue("stall.gift-wrap", String.class)).isEqualTo("1");
        assertThat(orders.config().getValue("stall.seats", String.class)).isEqualTo("2");
    }
}
