package io.quarkiverse.raftconfig.runtime.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.RecordKind;

/** A setting with several names is one setting for all rules. */
class DeclaredSettingsTest {
    private static final String URL = "quarkus.rest-client.bank.url";
    private static final String OLD_URL = "bank/mp-rest/url";
    private static final String SHARED_URL = "quarkus.rest-client.Api.url";
    private static final String POST_URL = "quarkus.rest-client.post.url";
    private static final List<String> ADDRESS = List.of(URL, OLD_URL, "quarkus.rest-client.\"bank.Api\".uri", SHARED_URL);
    private static final String TIMEOUT = "quarkus.rest-client.bank.read-timeout";
    private static final String ALL_TIMEOUTS = "quarkus.rest-client.read-timeout";
    private static final String POOL = "quarkus.datasource.jdbc.max-size";

    @Test
    void exactlyTheDeclaredNamesAreOpen() {
        NameRules rules = open(null, List.of());

        assertThat(ADDRESS).noneMatch(rules::isProtected);
        assertThat(List.of(POOL, "%prod." + POOL, ALL_TIMEOUTS, "quarkus.rest-client.bank.headers.X-Tenant"))
                .noneMatch(rules::isProtected);
        assertThat(List.of("quarkus.datasource.jdbc.url", "quarkus.rest-client.other.url", "quarkus.rest-client.BANK.url",
                "quarkus.rest-client.bank.trust-store", "quarkus.rest-client.bank.headers.x.trust-store"))
                .allMatch(rules::isProtected);
    }

    @Test
    void anApplicationThatDoesNotDeclareThemPermitsThemOnlyOnRequest() {
        assertThat(List.of(URL, POOL)).allMatch(NameRules.DEFAULTS::isProtected);

        assertThat(List.of(URL, "%orders." + POOL))
                .noneMatch(new NameRules(List.of("!" + URL, "!" + POOL), NameRules.SECRET)::isProtected);
    }

    @Test
    void anExplicitListProtectsAllNamesOfASetting() {
        for (String glob : List.of(URL, OLD_URL, "quarkus.rest-client.bank.*", "quarkus.*")) {
            assertThat(ADDRESS).as(glob).allMatch(protecting(glob)::isProtected);
        }
        assertThat(protecting(NameRules.PROTECTED.toArray(String[]::new)).isProtected(POOL)).isTrue();
        assertThat(List.of(POST_URL, TIMEOUT, POOL)).noneMatch(protecting(URL)::isProtected);
        assertThat(ADDRESS).noneMatch(protecting("!quarkus.log.file.path")::isProtected);
    }

    @Test
    void anExceptionPermitsAllNamesOfASetting() {
        for (String exception : List.of("!" + URL, "!" + OLD_URL, "!quarkus.rest-client.bank.*")) {
            NameRules rules = protecting("quarkus.*", exception);

            // but not the one that another client has too
            assertThat(ADDRESS).as(exception).filteredOn(rules::isProtected).containsExactly(SHARED_URL);
        }
        // and not against a glob for a name that it does not match
        assertThat(ADDRESS).allMatch(protecting("quarkus.*", "!quarkus.rest-client.*", OLD_URL)::isProtected);
    }

    @Test
    void aReferenceOfASecuritySettingProtectsAllNames() {
        NameRules rules = open(null, List.of());

        rules.protectReferences("quarkus.oidc.auth-server-url", List.of(URL));

        assertThat(ADDRESS)
                .allMatch(it -> rules.isProtected(it) && "quarkus.oidc.auth-server-url".equals(rules.referringSetting(it)));
        assertThat(rules.isProtected(POST_URL)).isFalse();
    }

    @Test
    void allNamesNeedTheTrialAndTheApprovalOfOne() {
        for (String listed : ADDRESS) {
            NameRules rules = listing(listed);

            assertThat(ADDRESS).as(listed).allMatch(it -> rules.isTriedFirst(it) && rules.needsApproval("%prod." + it));
            assertThat(rules.needsApproval(TIMEOUT)).isFalse();
        }
    }

    @Test
    void aDefaultIsNoWayAroundTheRulesOfASetting() {
        assertThat(listing(TIMEOUT).needsApproval(ALL_TIMEOUTS)).isTrue();
        assertThat(protecting(TIMEOUT).isProtected(ALL_TIMEOUTS)).isTrue();

        assertThat(listing(ALL_TIMEOUTS).needsApproval(TIMEOUT)).isFalse();
    }

    @Test
    void eachHeaderIsASettingOfItsOwn() {
        NameRules rules = listing("quarkus.rest-client.bank.headers.X-Tenant");

        assertThat(rules.needsApproval("quarkus.rest-client.Api.headers.\"x-tenant\"")).isTrue();
        assertThat(rules.needsApproval("quarkus.rest-client.Api.headers.Accept")).isFalse();
    }

    @Test
    void aRightForOneNameCoversTheOthersButNoOtherSetting() {
        NameRules rules = open(null, List.of());

        assertThat(List.of(OLD_URL, "quarkus.rest-client.\"bank.Api\".uri"))
                .allMatch(name -> rules.isCovered(name, it -> it.startsWith("quarkus.rest-client.bank.")));
        assertThat(List.of(SHARED_URL, POST_URL, ALL_TIMEOUTS, "%prod." + OLD_URL))
                .noneMatch(name -> rules.isCovered(name, it -> it.startsWith("quarkus.rest-client.bank.")));
        assertThat(rules.isCovered(TIMEOUT, ALL_TIMEOUTS::equals)).isFalse();
    }

    @Test
    void headersWithCredentialsAreSecretInEveryApplicationWhateverItsListOfSecrets() {
        for (NameRules rules : List.of(NameRules.DEFAULTS, new NameRules(null, NameRules.matching(List.of("pin"))))) {
            assertThat(List.of("Authorization", "\"cookie\"", "Proxy-Authorization", "X-API-Key", "Ocp-Apim-Subscription-Key"))
                    .allMatch(header -> rules.isSecret("quarkus.rest-client.headers." + header)
                            && rules.isSecret("%orders.quarkus.rest-client.\"a.B\".headers." + header));
            assertThat(List.of("quarkus.rest-client.auth.headers.Accept", "shop.headers.Cookie"))
                    .noneMatch(rules::isSecret);
        }
    }

    private static NameRules protecting(String... globs) {
        return open(List.of(globs), List.of());
    }

    private static NameRules listing(String name) {
        return open(null, List.of(name));
    }

    private static NameRules open(@Nullable List<String> protectedNames, List<String> listed) {
        List<PropertyDeclaration> all = new ArrayList<>();
        ADDRESS.forEach(it -> all.add(setting("bank.Api", "url", it)));
        List.of(POST_URL, SHARED_URL).forEach(it -> all.add(setting("post.Api", "url", it)));
        List.of("bank", "Api")
                .forEach(it -> all.add(setting("bank.Api", "headers", "quarkus.rest-client." + it + ".headers.*")));
        all.add(setting("bank.Api", "timeout", TIMEOUT));
        all.add(setting("bank.Api", "timeout", ALL_TIMEOUTS).with(DeclarationTrait.DEFAULT));
        all.add(setting("Pool", "size", POOL));
        return new NameRules(protectedNames, NameRules.SECRET, listed, listed,
                SchemaTextFormat.read(SchemaTextFormat.write(List.of(), all)).declaredNames(RecordKind::propertyOf, null));
    }

    private static PropertyDeclaration setting(String owner, String member, String name) {
        return new PropertyDeclaration(name, ValueType.of(String.class), true, true, owner, member, false, null, List.of())
                .with(DeclarationTrait.SETTING);
    }
}
