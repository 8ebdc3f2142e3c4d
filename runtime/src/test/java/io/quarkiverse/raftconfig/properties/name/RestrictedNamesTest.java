package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Trials and approvals for one application, and for the names to which a restricted setting refers. */
class RestrictedNamesTest {
    private final RestrictedNames names = RestrictedNames.of(List.of("limit"), List.of("%Orders.payments.*"));
    private final NameRules rules = new NameRules(null, NameRules.SECRET, names, names, DeclaredNames.NONE);

    @ParameterizedTest
    @CsvSource({ "%orders.payments.*, true", "%orders.x, true", "payments.*, false", "%orders., false", "%*.fee, false",
            "'%a,b.fee', false", "%a.%b.fee, false", "%orders.payments., false" })
    void aGlobOfAnApplicationHasExactlyOneProfile(String glob, boolean isOfApplication) {
        assertThat(RestrictedNames.isOfApplication(glob)).isEqualTo(isOfApplication);
    }

    @ParameterizedTest
    @ValueSource(strings = { "%orders.payments.fee", "%ORDERS.payments.fee", "%{billing,orders}.payments.fee",
            "%at+20261224T180000Z--orders.payments.fee", "%proposal-0123456789abcdef--orders.payments.fee" })
    void theListOfAnApplicationHoldsForItsPropertiesPlansAndProposals(String name) {
        assertThat(rules.needsApproval(name)).isTrue();
        assertThat(rules.isTriedFirst(name)).isTrue();
        assertThat(rules.isTriedForApplication(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "payments.fee", "%billing.payments.fee", "%eu--orders.payments.fee", "%orders.banner" })
    void itDoesNotHoldForOtherNames(String name) {
        assertThat(rules.needsApproval(name)).isFalse();
        assertThat(rules.isTriedForApplication(name)).isFalse();
    }

    @Test
    void theListForAllIgnoresProfiles() {
        assertThat(List.of("limit", "%orders.limit", "%billing.limit")).allMatch(rules::isTriedFirst)
                .noneMatch(rules::isTriedForApplication);
    }

    @ParameterizedTest
    @CsvSource({ "payments.fee, true", "%orders.payments.fee, true", "%billing.payments.fee, false", "banner, false" })
    void aDeployedSettingWithoutAProfileMayBeThatOfAnyApplication(String setting, boolean isRestricted) {
        assertThat(rules.isRestricted(setting)).isEqualTo(isRestricted);
    }

    @Test
    void aReferenceJoinsTheListsThatCoverItsSetting() {
        // when a setting of each list refers to a name
        rules.restrictReferences("limit", List.of("bank.limit"), true);
        rules.restrictReferences("payments.fee", List.of("bank.fee"), true);

        // then the first name is restricted for all applications, and the second only for orders
        assertThat(List.of("%billing.bank.limit", "%orders.bank.fee")).allMatch(rules::needsApproval)
                .allMatch(rules::isTriedFirst);
        assertThat(List.of("bank.fee", "%billing.bank.fee")).noneMatch(rules::needsApproval).noneMatch(rules::isTriedFirst);
        assertThat(rules.listed()).containsOnly("limit", "payments.*", "bank.limit", "bank.fee");
    }

    @Test
    void aReferenceOfASettingThatNeedsARestartIsApprovedButNotTried() {
        rules.restrictReferences("limit", List.of("bank.limit"), false);

        assertThat(rules.needsApproval("bank.limit")).isTrue();
        assertThat(rules.isTriedFirst("bank.limit")).isFalse();
    }

    @Test
    void trialsStayWhenApprovalsAreTurnedOff() {
        rules.turnOffApprovals();

        assertThat(rules.haveApprovals()).isFalse();
        assertThat(rules.needsApproval("limit")).isFalse();
        assertThat(rules.isTriedFirst("limit")).isTrue();
    }
}
