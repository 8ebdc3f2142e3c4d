package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which names concern the security of the application, of its login and of its libraries. */
class SecurityNamesTest {
    private final NameRules rules = new NameRules(null, NameRules.SECRET);

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.oidc.client-id", "quarkus.redis.tls.enabled", "mp.jwt.verify.issuer",
            "smallrye.config.locations", "kafka.sasl.mechanism", "QuarkusSecurityRolesAllowedConfigSource.property-0",
            "org.acme.Bank/mp-rest/trustStore", "camel.component.kafka.ssl-protocol" })
    void theseDecideWhomTheApplicationTrusts(String name) {
        assertThat(SecuritySettings.include(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.http.port", "mp.messaging.incoming.orders.topic", "kafka.bootstrap.servers",
            "org.acme.Bank/mp-rest/url", "camel.component.kafka.brokers", "shop.keystore" })
    void theseDoNot(String name) {
        assertThat(SecuritySettings.include(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "camel.component.kafka.sasl-mechanism", "%orders.pulsar.client.useTls", "amqp-use-ssl",
            "KAFKA_SECURITY_PROTOCOL", "kafka-ssl.protocol" })
    void theTlsAndSaslSettingsOfLibrariesAreProtected(String name) {
        assertThat(rules.isProtectedForLibrary(name)).isTrue();
        assertThat(rules.isForAdministrators(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "camel.component.kafka.brokers", "%orders.rabbitmq-host", "KAFKA_BOOTSTRAP_SERVERS" })
    void otherSettingsOfLibrariesAreForAdministrators(String name) {
        assertThat(rules.isProtectedForLibrary(name)).isFalse();
        assertThat(rules.isForAdministrators(name)).isTrue();
        assertThat(rules.isRestricted(name)).isTrue();
    }

    @Test
    void aGlobPermitsALibraryButItsSecurityOnlyOneByOne() {
        NameRules permitting = new NameRules(List.of("!amqp-*", "!amqp-use-ssl"), NameRules.SECRET);

        assertThat(permitting.isForAdministrators("amqp-host")).isFalse();
        assertThat(permitting.isProtectedForLibrary("amqp-use-ssl")).isFalse();
        assertThat(permitting.isProtectedForLibrary("amqp-sasl-mechanisms")).isTrue();
    }

    @Test
    void whatTheLoginReadsIsForAdministratorsUnlessItIsPermitted() {
        // given a login that reads login.*, of which the operator permits one name
        NameRules permitting = new NameRules(List.of("!login.banner"), NameRules.SECRET);
        permitting.restrictLogin(List.of("login.*"));

        // then the other names are restricted
        assertThat(permitting.isForAdministrators("%orders.login.admins")).isTrue();
        assertThat(permitting.isRestricted("login.admins")).isTrue();
        assertThat(permitting.isForAdministrators("login.banner")).isFalse();
        assertThat(permitting.isForAdministrators("shop.banner")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "login.admins", "camel.component.kafka.brokers", "quarkus.http.access-log.pattern" })
    void whatTheLoginALibraryOrLoggingRefersToIsForAdministrators(String setting) {
        // given a login, and an ordinary setting with a reference
        rules.restrictLogin(List.of("login.*"));
        rules.restrictReferences("shop.banner", List.of("shop.title"), true);

        // when a restricted setting refers to a name
        rules.restrictReferences(setting, List.of("shop.team"), true);

        // then only that name is restricted
        assertThat(rules.isRestricted(setting)).isTrue();
        assertThat(rules.isForAdministrators("shop.team")).isTrue();
        assertThat(rules.isForAdministrators("shop.title")).isFalse();
    }

    @Test
    void aReferenceToAListProtectsItsElements() {
        rules.protectReferences("quarkus.http.auth.policy.p.roles-allowed", List.of("shop.roles"));

        assertThat(rules.referringSetting("%prod.Shop.roles[1]")).isEqualTo("quarkus.http.auth.policy.p.roles-allowed");
        assertThat(rules.referringSetting("shop.rules[1]")).isNull();
    }

    @Test
    void anExpressionInRolesAllowedIsShownAsThatAnnotation() {
        rules.protectReferences("QuarkusSecurityRolesAllowedConfigSource.property-0", List.of("shop.admins"));

        assertThat(rules.referringSetting("shop.admins")).isEqualTo("@RolesAllowed");
    }

    @ParameterizedTest
    @CsvSource({ "shop.admins, true", "quarkus.oidc.client-id, true", "%shop.quarkus.http.cors.origins, true",
            "quarkus.oidc.auth-server-url, false", "%shop.quarkus.http.host, false", "shop.banner, false" })
    void onlyPermittedNamesAndOpenedCorsMayChangeSecurity(String name, boolean mayChange) {
        NameRules permitting = opening(List.of("!shop.admins", "!quarkus.oidc.client-id"));

        assertThat(permitting.mayChangeSecurity(name)).isEqualTo(mayChange);
    }

    @ParameterizedTest
    @CsvSource({ "shop.banner, true", "quarkus.http.host, true", "quarkus.mailer.host, false" })
    void aSettingCanBeStoredIfItsOwnPropertyIsOpened(String name, boolean canBeStored) {
        assertThat(opening(null).canBeStored(name)).isEqualTo(canBeStored);
        assertThat(rules.canBeStored(name)).isEqualTo(!rules.isProtected(name));
    }

    @Test
    void anOpenedSettingIsProtectedOnRequest() {
        NameRules closing = opening(List.of("quarkus.http.*", "!quarkus.http.limits.*"));

        assertThat(closing.isProtected("%shop.quarkus.http.host")).isTrue();
        assertThat(closing.isProtected("%shop.quarkus.http.limits.max-body-size")).isFalse();
    }

    /** The rules of {@code shop}, which opens {@code quarkus.http}. */
    private static NameRules opening(@Nullable List<String> protectedNames) {
        OpenedSettings opened = new OpenedSettings("shop", name -> name.startsWith("quarkus.http."));
        return new NameRules(protectedNames, NameRules.SECRET, List.of(), List.of(),
                new DeclaredNames(name -> false, name -> false, null, opened));
    }
}
