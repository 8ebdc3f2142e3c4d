package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which names the application's own security keeps to itself, and which hold secrets. */
class NameRulesTest {
    @ParameterizedTest
    @ValueSource(strings = { "quarkus.http.port", "mp.config.profile", "smallrye.config.locations", "java.io.tmpdir",
            "javax.net.ssl.trustStore", "jakarta.x", "jdk.tls.client", "sun.misc.x", "io.netty.x", "vertx.x", "org.jboss.x",
            "kubernetes.master", "kafka.bootstrap.servers", "quarkus.raft-config.limits.properties", "QUARKUS.http.port",
            "%prod.quarkus.http.port", "%{dev,prod}.quarkus.http.port", "\"quarkus\".http.port", "\"quarkus.http\".port",
            "%Prod.\"QuarKus\".http.port", "%a.%b.quarkus.http.port", "quarkus.\"oidc\".client-id" })
    void theseAreProtected(String name) {
        assertThat(NameRules.DEFAULTS.isProtected(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "greeting", "quarkusy.x", "my.quarkus.x", "mp", "javascript.x", "%quarkus.greeting", "io.acme.x",
            "org.acme.x", "sunny.day" })
    void theseAreNot(String name) {
        assertThat(NameRules.DEFAULTS.isProtected(name)).isFalse();
    }

    @Test
    void theOperatorMayNameOthersButNotOpenWhatGuardsTheApplication() {
        NameRules rules = new NameRules(List.of("acme.*.locked"), NameRules.SECRET);
        assertThat(rules.isProtected("acme.a.b.Locked")).isTrue();
        assertThat(rules.isProtected("acme.a.b")).isFalse();
        assertThat(rules.isProtected("quarkus.log.level")).isFalse();
        for (String name : List.of("quarkus.raft-config.node-id", "quarkus.http.auth.basic", "quarkus.security.x",
                "quarkus.oidc.client-id", "quarkus.tls.x", "quarkus.datasource.password")) {
            assertThat(rules.isProtected(name)).as(name).isTrue();
        }
    }

    @Test
    void aListIsTriedWithItsElements() {
        NameRules rules = new NameRules(NameRules.PROTECTED, NameRules.SECRET, List.of("*.timeout", "shop.limits"),
                List.of());
        for (String name : List.of("shop.timeout", "%prod.Shop.\"timeout\"", "shop.limits", "shop.limits[0]",
                "shop.limits[1].max")) {
            assertThat(rules.isTriedFirst(name)).as(name).isTrue();
        }
        for (String name : List.of("timeout", "shop.timeouts", "shop.limits-of", "shop.limit[0]")) {
            assertThat(rules.isTriedFirst(name)).as(name).isFalse();
        }
        assertThat(NameRules.DEFAULTS.isTriedFirst("shop.timeout")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "shop.hosts", "shop.hosts.eu", "shop.hosts[eu]", "%prod.shop.hosts[0].port", "shop", "payments",
            "payments.fee.eu", "shop.tags", "shop.tags[0]", "shop.timeout.max" })
    void aGlobCoversTheSameNamesForTrialsAndApprovals(String name) {
        List<String> globs = List.of("shop.hosts", "payments.*", "shop.tags[1]", "*.timeout");
        NameRules rules = new NameRules(NameRules.PROTECTED, NameRules.SECRET, globs, globs);

        assertThat(rules.needsApproval(name)).isTrue();
        assertThat(rules.isTriedFirst(name)).isTrue();
        assertThat(rules.isTriedFirst(name + "s")).isEqualTo(rules.needsApproval(name + "s"));
    }

    /** Quarkus reads {@code quarkus.rest-client.client.*} by these names as well. */
    @ParameterizedTest
    @ValueSource(strings = { "trustStore", "key-store", "hostnameVerifier", "verifyHost", "verify-host",
            "tls-configuration-name", "providers", "providers/org.acme.Filter/priority", "proxyAddress", "proxy-user" })
    void whatARestClientTrustsAndLoadsIsGuardedUnderItsOldNames(String property) {
        for (NameRules rules : List.of(NameRules.DEFAULTS, new NameRules(List.of("quarkus.*"), NameRules.SECRET))) {
            assertThat(rules.isProtected("org.acme.Client/mp-rest/" + property)).isTrue();
            assertThat(rules.isProtected("org.acme.Client/mp-rest/url")).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.log.level", "quarkus.log.category.\"com.acme.orders\".level",
            "quarkus.log.category.orders.level", "%prod.quarkus.log.level", "%until-20261227T000000Z.quarkus.log.level",
            "quarkus.log.category.\"com.acme.token\".level" })
    void administratorsMayWriteLogLevels(String name) {
        assertThat(NameRules.DEFAULTS.isProtected(name)).isFalse();
        assertThat(NameRules.DEFAULTS.isForAdministrators(name)).isTrue();
        assertThat(NameRules.DEFAULTS.isSecret(name)).isFalse();
        // An operator who has permitted them to all writers means it.
        assertThat(new NameRules(List.of("!quarkus.log.*"), NameRules.SECRET).isForAdministrators(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.log.category.\"io.quarkiverse.raftconfig.audit\".level",
            "quarkus.log.handler.file.audit.level",
            "quarkus.log.min-level", "quarkus.log.category.\"a\".use-parent-handlers", "quarkus.log.category.a.b.level",
            "quarkus.log.category.level", "Quarkus.log.level", "quarkus.log.level.x" })
    void otherSettingsOfTheLogStayProtected(String name) {
        assertThat(NameRules.DEFAULTS.isProtected(name)).isTrue();
        assertThat(NameRules.DEFAULTS.isForAdministrators(name)).isFalse();
    }

    @Test
    void singleNamesMayBeOpened() {
        NameRules rules = new NameRules(List.of("!quarkus.log.*", "!quarkus.datasource.jdbc.max-size", "!quarkus.oidc.*",
                "!quarkus.raft-config.node-id"), NameRules.SECRET);
        assertThat(rules.isProtected("quarkus.log.level")).isFalse();
        assertThat(rules.isProtected("quarkus.http.port")).isTrue();
        assertThat(rules.isProtected("quarkus.datasource.jdbc.max-size")).isFalse();
        assertThat(rules.isProtected("quarkus.datasource.jdbc.url")).isTrue();
        assertThat(rules.isProtected("quarkus.oidc.client-id")).isTrue();
        assertThat(rules.isProtected("quarkus.raft-config.node-id")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "db.password", "DB.Password", "a.passwd", "key.passphrase", "client-secret", "auth.token.value",
            "aws.credentials", "tokens.host", "tokens.\"shop.host\"", "api-key.name", "webhook-secret-url",
            "token-service.value",
            "private.key", "my.apiKey", "my.api-key", "%prod.db.password", "db.\"pass\"word" })
    void theseAreSecret(String name) {
        assertThat(NameRules.DEFAULTS.isSecret(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.raft-config.peer.secret", "quarkus.raft-config.peer.previous-secret",
            "%prod.quarkus.raft-config.secrets.key", "quarkus.raft-config.secrets.previous-keys[0]" })
    void ownSecretsAreSecretWhateverIsSet(String name) {
        assertThat(new NameRules(List.of(), NameRules.matching(List.of("nothing"))).isSecret(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "greeting", "%secret.greeting", "%{token,a}.greeting", "bypass.words", "compass",
            "authentication.token-service.type", "secret-store.url", "passwordPolicy.mode", "token_provider.Name" })
    void theseAreNotSecret(String name) {
        assertThat(NameRules.DEFAULTS.isSecret(name)).isFalse();
    }

    /** Names from the documentation of Quarkus, Spring Boot and their extensions, and as applications write them. */
    @ParameterizedTest
    @ValueSource(strings = { "api_key", "api.key", "apiKey", "APIKEY", "OPENAI_API_KEY", "openai.apikey", "pwd", "db_pwd",
            "DB_PASS",
            "smtp.pass", "access-key", "AWS_ACCESS_KEY_ID", "aws.secretAccessKey", "encryption-key", "encryptionKey",
            "sasl.jaas.config", "mp.messaging.connector.smallrye-kafka.sasl.jaas.config", "quarkus.datasource.password",
            "quarkus.datasource.\"orders\".password", "quarkus.http.auth.session.encryption-key",
            "quarkus.oidc.credentials.secret", "quarkus.oidc-client.grant-options.password.password",
            "quarkus.langchain4j.openai.api-key", "quarkus.mailer.password", "quarkus.redis.password",
            "quarkus.tls.key-store.p12.password", "quarkus.vault.authentication.client-token", "spring.datasource.password",
            "spring.mail.password", "spring.ai.openai.api-key", "spring.data.redis.password", "spring.rabbitmq.password",
            "spring.kafka.ssl.key-store-password", "spring.security.user.password", "server.ssl.key-store-password",
            "spring.cloud.azure.storage.account-key", "spring.security.oauth2.client.registration.github.client-secret",
            "management.datadog.metrics.export.api-key", "stripe.signing_key", "github.token", "GITHUB_TOKEN",
            "slack.bot-token",
            "jwt.privateKey", "shop.passwords[0]", "keys.license-key", "tokenvalue", "dbpassword" })
    void wellKnownSecretsAreSecretHoweverTheyAreWritten(String name) {
        assertThat(NameRules.DEFAULTS.isSecret(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "token-bucket.requests-per-second", "token_bucket.capacity", "basic-client-credentials.enabled",
            "quarkus.langchain4j.openai.chat-model.max-tokens", "spring.ai.openai.chat.options.maxTokens", "MAX_TOKENS",
            "password.min-length", "quarkus.smallrye-jwt.new-token.lifespan", "quarkus.oidc.token.refresh-token-time-skew",
            "spring.security.oauth2.client.provider.acme.token-uri", "login.token.ttl", "secrets.enabled", "passkey-login",
            "quarkus.http.port", "quarkus.datasource.jdbc.url", "quarkus.datasource.username", "quarkus.http.cors.origins",
            "spring.application.name", "spring.jpa.hibernate.ddl-auto", "spring.datasource.hikari.maximum-pool-size",
            "server.servlet.context-path", "management.endpoints.web.exposure.include", "logging.level.root", "shop.public-key",
            "quarkus.cache.caffeine.keys.maximum-size", "shop.keyboard", "monkey.business", "feature.pass-through",
            "tokenizer.model" })
    void wellKnownNamesOfOtherThingsAreNot(String name) {
        assertThat(NameRules.DEFAULTS.isSecret(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "kafka.basic.auth.user.info", "schema.registry.basic.auth.user.info", "sources.psk", "VPN_PSK",
            "sources.psk[1]", "kafka.ssl.keystore.key", "hash.pepper", "webhook.hmacKey", "proxy.basic-auth", "sentry.dsn",
            "quarkus.oidc.credentials.jwt.key", "quarkus.oidc.credentials.client-secret.value",
            "quarkus.rest-csrf.token-signature-key", "quarkus.flyway.placeholders.token-of-bank",
            "quarkus.rest-client.bank.headers.x-token-v2", "quarkus.oidc-client.refresh-token", "quarkus.acme.password-hash",
            "quarkus.acme.secrets.stripe", "quarkus.s3.aws.credentials.static-provider.access-key-id" })
    void secretsAreFoundByTheEndOfTheirNames(String name) {
        assertThat(NameRules.DEFAULTS.isSecret(name)).isTrue();
    }

    /** Earlier versions have hidden these, and none is a number, a duration, a switch or an enum. */
    @ParameterizedTest
    @ValueSource(strings = { "quarkus.acme.password.prod", "quarkus.acme.api-key.primary", "quarkus.acme.private-key.pem",
            "quarkus.acme.credentials.eu", "quarkus.acme.credentials-json", "quarkus.acme.credentials.jwt.pem",
            "quarkus.acme.token-string", "quarkus.acme.cache-password", "quarkus.messaging.incoming.orders.sasl.jaas.config" })
    void textsOfSecretsBelowQuarkusAreSecret(String name) {
        assertThat(NameRules.DEFAULTS.isSecret(name)).isTrue();
    }

    /** Members don't know the types that other applications declare. */
    @ParameterizedTest
    @ValueSource(strings = { "%orders.quarkus.cache.caffeine.oauth2-client-credentials.expire-after-write",
            "quarkus.cache.caffeine.tokens.expire-after-access", "quarkus.fault-tolerance.\"a.Tokens/get\".timeout.value",
            "quarkus.datasource.credentials-provider", "quarkus.datasource.credentials-provider-name",
            "quarkus.http.cors.access-control-allow-credentials", "quarkus.oidc.credentials.client-secret.method",
            "quarkus.oidc.token.age", "quarkus.oidc.token.verify-access-token-with-user-info",
            "quarkus.oidc.token-state-manager.split-tokens", "quarkus.oidc.logout.backchannel.token-cache-time-to-live",
            "quarkus.oidc-client.client-credentials.early-tokens-acquisition", "quarkus.s3.aws.credentials.type",
            "quarkus.oidc.user-info-path", "kafka.basic.auth.credentials.source", "mail.credentials-provider", "psk.enabled",
            "shop.salt.price", "quarkus.http.same-site-cookie.token.value" })
    void settingsNextToSecretsAreNot(String name) {
        assertThat(NameRules.DEFAULTS.isSecret(name)).isFalse();
    }

    /** A time that grows with the square of the length would be hours. */
    @ParameterizedTest
    @ValueSource(strings = { "a", "a-", "aB", "api", "api-", "token", "tokenize", "max-input-", "%a.", "%{a}.", "[0]", "\"" })
    @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aNameIsReadOnce(String part) {
        assertThat(NameRules.DEFAULTS.isSecret(part.repeat(1_000_000) + ".key.size")).isFalse();
    }

    @Test
    void declaredNumbersAndSwitchesAreShownUnlessTheOperatorListsThem() {
        DeclaredNames declared = new DeclaredNames("shop.secret-sale"::equals, name -> false, null);
        NameRules rules = new NameRules(NameRules.PROTECTED, NameRules.SECRET, List.of(), List.of(), declared);
        NameRules listed = new NameRules(NameRules.PROTECTED, NameRules.matching(List.of("shop.secret-*")), List.of(),
                List.of(), declared);
        assertThat(rules.isSecret("shop.secret-sale")).isFalse();
        assertThat(rules.isSecret("shop.secret-code")).isTrue();
        assertThat(listed.isSecret("shop.secret-sale")).isTrue();
    }

    @Test
    void aStarStandsForAnyText() {
        assertThat(new Glob("a*b*c").matches("abc")).isTrue();
        assertThat(new Glob("a*b*c").matches("axbxbxc")).isTrue();
        assertThat(new Glob("a*b*c").matches("axbx")).isFalse();
        assertThat(new Glob("*").matches("")).isTrue();
        assertThat(new Glob("").matches("a")).isFalse();
        assertThat(new Glob("a").matches("ab")).isFalse();
        assertThat(new Glob("*a").matches("ba")).isTrue();
        assertThat(new Glob("a.*").matches("a")).isFalse();
        assertThat(new Glob("a.*").matches("axb")).isFalse();
        assertThat(new Glob("*a*".repeat(60)).matches("a".repeat(100) + "b".repeat(155))).isTrue();
        assertThat(new Glob("*a".repeat(120) + "c").matches("a".repeat(255))).isFalse();
    }
}
