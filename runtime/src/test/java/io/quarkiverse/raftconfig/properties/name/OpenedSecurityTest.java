package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The settings of security stay protected, even if {@code shop} opens every name. */
class OpenedSecurityTest {

    private final NameRules names = new NameRules(null, NameRules.SECRET, List.of(), List.of(),
            new DeclaredNames(name -> false, name -> false, null, new OpenedSettings("shop", name -> true)));

    static Stream<String> settingsOfSecurity() {
        Stream<String> byPart = Stream.of("quarkus.datasource.a", "kafka.a", "mp.messaging.incoming.a")
                .flatMap(start -> SecuritySettings.PARTS.stream().map(part -> start + part + "b"));
        Stream<String> others = Stream.of("quarkus.otel.exporter.otlp.traces.trust-cert.certs",
                "quarkus.grpc.clients.a.plain-text",
                "quarkus.kubernetes-client.ca-cert-file", "quarkus.vertx.eventbus.client-auth", "quarkus.log.console.format",
                "quarkus.mongodb.credentials.auth-mechanism",
                "quarkus.datasource.jdbc.additional-jdbc-properties.trustServerCertificate");
        return Stream.of(SecuritySettings.PREFIXES.stream().map(start -> start + "a"), byPart, others).flatMap(it -> it)
                .filter(name -> !name.startsWith("quarkus.http.cors"));
    }

    @ParameterizedTest
    @MethodSource("settingsOfSecurity")
    void noSpellingAndNoProfileOpensOne(String setting) {
        String quoted = setting.replaceFirst("\\.(.*)", ".\"$1\"");

        for (String spelling : List.of(setting, setting + "[0]", quoted, setting.toUpperCase(Locale.ROOT))) {
            for (String profile : List.of("", "%shop.", "%prod.", "%shop,prod.", "%shop.%prod.")) {
                assertThat(names.isProtected(profile + spelling)).as(profile + spelling).isTrue();
                assertThat(names.isStorableForOthers(profile + spelling)).as(profile + spelling).isFalse();
            }
        }
    }

    @Test
    void anOpenedSettingIsProtectedOnceASettingOfSecurityRefersToIt() {
        assertThat(names.isProtected("%shop.quarkus.http.host")).isFalse();

        names.protectReferences("quarkus.oidc.auth-server-url", List.of("quarkus.http.host"));

        assertThat(names.isProtected("%shop.quarkus.http.host")).isTrue();
    }

    @Test
    void corsOpensOnlyAsAnOwnProperty() {
        assertThat(names.isProtected("%shop.quarkus.http.cors.origins")).isFalse();
        assertThat(names.isProtected("quarkus.http.cors.origins")).isTrue();
    }
}
