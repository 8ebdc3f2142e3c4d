package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.properties.name.StorableSettings.Setting;

/** A setting that the build takes from the store has several names. A rule for one of them holds for all. */
class StorableSettingsTest {
    private static final String URL = "quarkus.rest-client.bank.url";
    private static final String URL_BY_CLASS = "org.acme.Bank/mp-rest/url";
    private static final String TIMEOUT = "quarkus.rest-client.bank.read-timeout";
    private static final String DEFAULT_TIMEOUT = "quarkus.rest-client.read-timeout";
    private static final String URL_OF_KEYSTORE = "quarkus.rest-client.keystore.url";
    private static final List<Setting> SETTINGS = List.of(new Setting(List.of(URL, URL_BY_CLASS), List.of()),
            new Setting(List.of(TIMEOUT), List.of(DEFAULT_TIMEOUT)), new Setting(List.of(URL_OF_KEYSTORE), List.of()));
    private static final DeclaredNames DECLARED = new DeclaredNames(name -> false, name -> false,
            name -> SETTINGS.stream().filter(it -> it.names().contains(name) || it.defaults().contains(name)).toList());

    private final NameRules rules = new NameRules(null, NameRules.SECRET, List.of(), List.of(), DECLARED);

    @Test
    void onlyTheSettingsOfThisBuildAreNotProtected() {
        assertThat(List.of(URL, URL_BY_CLASS, TIMEOUT, DEFAULT_TIMEOUT)).noneMatch(rules::isProtected);
        assertThat(rules.isProtected("quarkus.rest-client.other.url")).isTrue();
    }

    @Test
    void aClientWhoseNameLooksLikeSecurityStaysProtected() {
        assertThat(rules.isProtected(URL_OF_KEYSTORE)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop.*                                | false | false
            org.acme.*                            | true  | false
            quarkus.*                             | true  | true
            quarkus.* !quarkus.rest-client.bank.* | false | false
            quarkus.* !org.acme.Bank/mp-rest/url  | false | true
            quarkus.* !org.acme.*                 | true  | true
            """)
    void aGlobProtectsOrPermitsTheWholeSetting(String globs, boolean protectsUrl, boolean protectsTimeout) {
        NameRules listed = new NameRules(List.of(globs.split(" ", -1)), NameRules.SECRET, List.of(), List.of(), DECLARED);

        assertThat(listed.isProtected(URL)).isEqualTo(protectsUrl);
        assertThat(listed.isProtected(URL_BY_CLASS)).isEqualTo(protectsUrl);
        assertThat(listed.isProtected(TIMEOUT)).isEqualTo(protectsTimeout);
    }

    @Test
    void aReferenceFromSecurityProtectsAllNames() {
        rules.protectReferences("quarkus.oidc.auth-server-url", List.of(URL));

        assertThat(rules.referringSetting(URL_BY_CLASS)).isEqualTo("quarkus.oidc.auth-server-url");
        assertThat(List.of(URL, URL_BY_CLASS)).allMatch(rules::isProtected);
        assertThat(rules.isProtected(TIMEOUT)).isFalse();
    }

    @Test
    void anApprovalForOneNameHoldsForTheOthersAndForTheDefault() {
        NameRules ofUrl = new NameRules(null, NameRules.SECRET, List.of(), List.of(URL), DECLARED);
        NameRules ofTimeout = new NameRules(null, NameRules.SECRET, List.of(), List.of(TIMEOUT), DECLARED);

        assertThat(ofUrl.needsApproval(URL_BY_CLASS)).isTrue();
        assertThat(ofUrl.needsApproval(DEFAULT_TIMEOUT)).isFalse();
        assertThat(ofTimeout.needsApproval(DEFAULT_TIMEOUT)).isTrue();
    }

    @Test
    void aDefaultIsNotOneOfTheNamesOfASetting() {
        assertThat(rules.namesOfSetting(URL_BY_CLASS)).containsExactly(URL, URL_BY_CLASS);
        assertThat(rules.namesOfSetting(DEFAULT_TIMEOUT)).doesNotContain(TIMEOUT);
        assertThat(rules.namesOfSetting("shop.banner")).isEmpty();
    }

    @Test
    void aRightForOneNameExtendsToTheOthersButNotToTheDefault() {
        Predicate<String> right = Set.of(URL, TIMEOUT, "shop.banner")::contains;

        assertThat(List.of(URL, URL_BY_CLASS, "shop.banner")).allMatch(name -> rules.isCovered(name, right));
        assertThat(List.of(DEFAULT_TIMEOUT, URL_OF_KEYSTORE, "shop.title")).noneMatch(name -> rules.isCovered(name, right));
        assertThat(NameRules.DEFAULTS.isCovered(URL_BY_CLASS, right)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({ "%orders.quarkus.rest-client.other.url, true", "%orders.quarkus.mailer.host, true",
            "quarkus.rest-client.keystore.url, false", "%orders.quarkus.oidc.client-id, false", "shop.banner, false" })
    void aMemberStoresTheSettingsOfOtherApplicationsExceptForSecurity(String name, boolean isStorable) {
        assertThat(NameRules.DEFAULTS.isStorableForOthers(name)).isEqualTo(isStorable);
    }

    @Test
    void aMemberDoesNotStoreForOthersWhatItsOperatorOrItsSecurityProtects() {
        NameRules member = new NameRules(List.of("quarkus.*", "!quarkus.rest-client.bank.*"), NameRules.SECRET);
        member.protectReferences("quarkus.oidc.auth-server-url", List.of(URL));

        assertThat(member.isStorableForOthers(TIMEOUT)).isTrue();
        assertThat(member.isStorableForOthers(URL)).isFalse();
        assertThat(member.isStorableForOthers("quarkus.rest-client.other.url")).isFalse();
    }
}
