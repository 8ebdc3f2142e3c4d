package io.quarkiverse.raftconfig.properties.name;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The settings that decide who may do what, and whom the application trusts. A replicated value must not change them, directly
 * or by an expression.
 */
public final class SecuritySettings {
    /** Quarkus keeps the expressions of {@code @RolesAllowed("${shop.admins}")} as properties with such names. */
    private static final String ROLES_ALLOWED = "QuarkusSecurityRolesAllowedConfigSource.";
    static final List<String> PREFIXES = List.of("quarkus.raft-config.", "quarkus.http.auth.", "quarkus.security.",
            "quarkus.oidc", "quarkus.tls.", "quarkus.http.cors", "quarkus.http.proxy.", "quarkus.http.insecure-requests",
            "quarkus.management.auth.", "quarkus.rest-csrf.", "quarkus.smallrye-jwt", "quarkus.keycloak.", "quarkus.webauthn.",
            "quarkus.vault.", "quarkus.profile", "quarkus.config.", "smallrye.config.", "smallrye.jwt.", "mp.config.",
            "mp.jwt.");
    /** What connections trust, and how they log in, whatever the extension. */
    static final List<String> PARTS = List.of("key-store", "keystore", "trust-store", "truststore", "trust-all",
            "hostname-verif", "verify-host", "trust-certificate", "key-certificate", ".ssl.", ".tls", "sasl", "jaas",
            "encryption-key", "security.protocol");
    /** Extensions pass all properties with these prefixes to their libraries, as they do with {@code kafka.}. */
    private static final List<String> LIBRARIES = List.of("camel.", "pulsar.", "amqp-", "rabbitmq-", "otel.",
            "resteasy.");
    /** The Kafka extension takes each name that begins so, in any case, skips one character and reads {@code _} as a dot. */
    private static final String KAFKA = "kafka";
    /** Of those libraries, in addition to {@link #PARTS}. */
    private static final Pattern TLS = Pattern.compile("([.-]|use)(ssl|tls)|securityprotocol|security-protocol");
    /** How a server of another extension authenticates its clients, and what it does to trust them. */
    private static final Pattern LOGIN = Pattern
            .compile("^quarkus\\.[\\w-]+\\.(server\\.)?(auth|security|proxy)(\\.|$)");
    /** More names for certificates and logins, of exporters, clients and drivers. Logging also writes the audit log. */
    private static final Pattern NEVER_OPENED = Pattern
            .compile("cert(s|ificate)?\\b|client-auth|plain-text|auth-mechanism|^quarkus\\.log\\.");
    private static final String CORS = "quarkus.http.cors";
    /** Of REST clients, {@code client/mp-rest/url} is the application's own. */
    static final List<String> REST_CLIENTS = List.of("*/mp-rest/*store*", "*/mp-rest/*verif*", "*/mp-rest/tls*",
            "*/mp-rest/providers*", "*/mp-rest/proxy*");
    private static final List<Glob> REST_CLIENT_GLOBS = REST_CLIENTS.stream().map(Glob::new).toList();

    private SecuritySettings() {
    }

    /** The name under which users know a setting. */
    static String shown(String name) {
        return name.startsWith(ROLES_ALLOWED) ? "@RolesAllowed" : name;
    }

    /** Fast for the application's own names: it is called for each read of the configuration. */
    public static boolean include(String name) {
        if (name.startsWith("quarkus.") || name.startsWith("mp.") || name.startsWith("smallrye.")
                || name.startsWith("kafka.")) {
            return isSecurityOfQuarkus(name);
        }
        return name.startsWith(ROLES_ALLOWED) || isSecurityOfLibrary(name) || (name.contains("/mp-rest/")
                && REST_CLIENT_GLOBS.stream().anyMatch(it -> it.matches(ParsedName.of(name).bare())));
    }

    /** Whether an application can open {@code name}, whatever its spelling and profile. Of these settings, only CORS can be. */
    public static boolean mayBeOpened(String name) {
        String bare = ParsedName.of(name).bare();
        String dotted = bare.replace('_', '.');
        return isOfCors(bare) || !(include(bare) || isSecurityOfQuarkus(dotted) || TLS.matcher(dotted).find()
                || bare.startsWith(ROLES_ALLOWED.toLowerCase(Locale.ROOT)) || LOGIN.matcher(dotted).find()
                || NEVER_OPENED.matcher(dotted).find());
    }

    public static boolean isOfCors(String name) {
        return ParsedName.isBelow(CORS, name);
    }

    static boolean isPassedToLibrary(String name) {
        for (String prefix : LIBRARIES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        // With a dot, names.protected has the whole prefix.
        return name.regionMatches(true, 0, KAFKA, 0, KAFKA.length()) && !name.startsWith(".", KAFKA.length());
    }

    /** @param name without a profile */
    static boolean isSecurityOfLibrary(String name) {
        if (!isPassedToLibrary(name)) {
            return false;
        }
        String bare = ParsedName.of(name).bare().replace('_', '.').replaceFirst("^kafka.", "kafka.");
        return isSecurityOfQuarkus(bare) || TLS.matcher(bare).find();
    }

    /** Without streams: a start asks for thousands of names, before any of this code is compiled. */
    private static boolean isSecurityOfQuarkus(String name) {
        for (String prefix : PREFIXES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        for (String part : PARTS) {
            if (name.contains(part)) {
                return true;
            }
        }
        return false;
    }
}
