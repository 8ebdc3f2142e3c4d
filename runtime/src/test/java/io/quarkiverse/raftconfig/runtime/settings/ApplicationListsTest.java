package io.quarkiverse.raftconfig.runtime.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.properties.name.DeclaredNames;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.StorableSettings;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;

/** Approvals and trials for the names of one application: {@code names.application-approval} and {@code -trial}. */
class ApplicationListsTest {
    private static final List<String> BANK = List.of("quarkus.rest-client.bank.url", "org.acme.Bank/mp-rest/uri");

    @ParameterizedTest
    @ValueSource(strings = { "%orders.a", "%orders.a.b[0]", "%billing.payments.fee", "%billing.Payments.\"fee\"",
            "%billing.payments", "%billing.hosts", "%billing.hosts[0]", "%{prod,orders}.a", "%prod.%orders.a",
            "%at-20261224T180000Z-remove--orders.a", "%until+600000ms--orders.a", "%at+20261224T180000Z+remove--orders.a",
            "%proposal-0123456789abcdef-trial-20s--orders.a" })
    void theseAreCovered(String name) {
        String list = "%orders.*,%billing.payments.*,%billing.hosts[1]";

        assertThat(rules("names.application-approval", list).needsApproval(name)).isTrue();
        assertThat(rules("names.application-approval", list).isTriedFirst(name)).isFalse();
        assertThat(rules("names.application-trial", list).isTriedFirst(name)).isTrue();
        assertThat(rules("names.application-trial", list).haveApprovals()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "a", "orders.a", "payments.fee", "%prod.payments.fee", "%orders-eu.a", "%order.a", "%billing.a",
            "%eu--orders.a", "%at-home--orders.a", "%at-20261224T180000Z--eu--orders.a", "%until+600000ms--eu--orders.a" })
    void theseAreNot(String name) {
        assertThat(rules("names.application-approval", "%orders.*,%billing.payments.*").needsApproval(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "!flags.*", "*token*,!flags.*" })
    void aStoreCanTreatTheFlagsOfAllApplicationsAsNotSecret(String list) {
        NameRules rules = rules("names.secret", list);

        assertThat(List.of("flags.api-token", "%orders.flags.api-token", "%until+600000ms--orders.flags.api-token"))
                .noneMatch(rules::isSecret);
        assertThat(rules.isSecret("%orders.bank.token")).isTrue();
    }

    @Test
    void theListsForAllApplicationsStillIgnoreProfiles() {
        NameRules rules = rules(Map.of("names.approval", "%orders.payments.*", "names.application-approval", "%orders.fee"));

        assertThat(List.of("payments.fee", "%billing.payments.fee", "%orders.payments.fee", "%orders.fee"))
                .allMatch(rules::needsApproval);
    }

    @Test
    void theOtherNamesOfASettingAreCoveredForThatApplication() {
        NameRules rules = rules("names.application-approval", "%orders." + BANK.get(0));

        assertThat(rules.needsApproval("%orders." + BANK.get(1))).isTrue();
        assertThat(rules.needsApproval("%orders.quarkus.rest-client.url")).isTrue();
        assertThat(List.of(BANK.get(1), "%billing." + BANK.get(1))).noneMatch(rules::needsApproval);
    }

    @Test
    void theNamesToWhichASettingRefersAreCoveredForThatApplication() {
        // given settings that refer to other names
        NameRules rules = rules(Map.of("names.application-approval", "%orders.payments.*,%billing.fee",
                "names.application-trial", "%orders.payments.*"));
        assertThat(List.of("payments.limit", "%orders.payments.limit")).allMatch(rules::isRestricted);
        rules.restrictReferences("payments.limit", List.of("bank.limit"), true);
        rules.restrictReferences("%orders.payments.url", List.of("bank.url"), false);
        rules.restrictReferences("%billing.payments.days", List.of("bank.days"), true);

        // then these need the same, but only as names of that application
        assertThat(List.of("%orders.bank.limit", "%orders.bank.url")).allMatch(rules::needsApproval);
        assertThat(List.of("bank.limit", "%billing.bank.limit", "%orders.bank.days", "%billing.bank.days"))
                .noneMatch(rules::needsApproval);
        assertThat(rules.isTriedFirst("%orders.bank.limit")).isTrue();
        assertThat(List.of("bank.limit", "%orders.bank.url")).noneMatch(rules::isTriedFirst);
    }

    @Test
    void unknownCallersNeedNoApproval() {
        NameRules rules = rules("names.application-approval", "%orders.*");
        assertThat(rules.haveApprovals()).isTrue();

        rules.turnOffApprovals();

        assertThat(rules.haveApprovals()).isFalse();
        assertThat(rules.needsApproval("%orders.a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "payments.*", "%orders", "%orders.", "%orders.payments.", "%*.a", "%.a", "%orders.%prod.a",
            "!%orders.a" })
    void aGlobThatWouldCoverNothingFailsTheStart(String glob) {
        for (String setting : List.of("names.application-approval", "names.application-trial")) {
            assertThatExceptionOfType(ConfigurationException.class).isThrownBy(() -> rules(setting, "%billing.*," + glob))
                    .withMessageContainingAll(setting, '"' + glob + '"', "%orders.payments.*");
        }
    }

    private static NameRules rules(String setting, String list) {
        return rules(Map.of(setting, list));
    }

    /** Of an application with one REST client. */
    private static NameRules rules(Map<String, String> settings) {
        StorableSettings client = name -> {
            ParsedName parts = ParsedName.of(name);
            String profile = name.substring(0, name.length() - parts.withoutProfile().length());
            List<String> names = BANK.stream().map(it -> profile + it).toList();
            List<String> defaults = List.of(profile + "quarkus.rest-client.url");
            return names.contains(name) || defaults.contains(name) ? List.of(new StorableSettings.Setting(names, defaults))
                    : List.of();
        };
        return TestSettings.read(LaunchMode.TEST, settings).nameRules(new DeclaredNames(name -> false, name -> false, client));
    }
}
