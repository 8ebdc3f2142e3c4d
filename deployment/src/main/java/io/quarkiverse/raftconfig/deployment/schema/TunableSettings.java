package io.quarkiverse.raftconfig.deployment.schema;

import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.SecuritySettings;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/**
 * Chooses the run-time settings of Quarkus that each application opens. With them a writer can tune the application, but can't
 * run code, reach another host, delete data, weaken a login, or cut off the store's own API, probes and stop.
 * <p>
 * The type and the words of a name decide, so the rule also covers unknown extensions. The keys of maps are stars here, and
 * don't count. {@code TunableSettingsTest} has the result for many extensions.
 */
final class TunableSettings {
    /** They make the application log more, but no headers, bodies or parameters of SQL. */
    private static final Pattern SWITCHES = Pattern.compile("quarkus\\.(" + String.join("|",
            "http\\.(access-log\\.enabled|record-request-start-time)",
            "hibernate-orm\\.(\\*\\.)?log\\.(sql|format-sql|highlight-sql|jdbc-warnings)",
            "datasource\\.(\\*\\.)?jdbc\\.(extended-leak-report|detect-statement-leaks)") + ")");
    /** Quarkus declares the share of sampled traces as text, because another sampler takes an address there. */
    private static final String SAMPLED_SHARE = "quarkus.otel.traces.sampler.arg";

    /** The words of numbers that do more than tune. */
    private static final Pattern HARMFUL = Pattern.compile("[.-](" + String.join("|",
            // They lead to another host.
            "ports?|redirects|ndots",
            // They choose data, or decide how much of it is kept.
            "version|id|index|(database|db|partition|shard)$|replicas|replication|retention|retain(ed)?|rotation|backups?"
                    + "|history|purge|prune|cleanup",
            // They belong to a login, a signature, or the defence against an attack.
            "auth[a-z]*|oauth2?|login(?!-timeout)|token|session|cookie|jwt|saml|ldap|kerberos|csrf|cors|password|secret"
                    + "|credentials?|key|iterations|skew|lockout|permissions|dkim|flood",
            // They decide which filter or login comes first.
            "order|(?<!thread-)priority",
            // They run a job before it is due.
            "fire-ahead",
            // They belong to another config source, which does not see stored values.
            "config",
            // They put more of a message into the log.
            "(body|payload)-limit") + ")(?=[.-]|$)");

    /** What the requests of the store's API, the probes and the stop of the process pass through. */
    private static final Pattern OF_SERVER = Pattern.compile("quarkus\\.(http|management|rest|resteasy|servlet|netty|vertx"
            + "|thread-pool|virtual-threads|load-shedding|smallrye-health|grpc\\.server)\\..*|.*[.-]shutdown[.-].*");

    private TunableSettings() {
    }

    /** The declaration for the schema; null if {@code setting} needs {@code quarkus.raft-config.open}, or can't be stored. */
    static @Nullable PropertyDeclaration of(PropertyDeclaration setting) {
        String name = setting.name();
        if (SWITCHES.matcher(name).matches()) {
            return opened(setting);
        } else if (name.equals(SAMPLED_SHARE)) {
            return opened(new PropertyDeclaration(name, ValueType.of(Double.class), true, false, setting.declaredIn(),
                    setting.member(), true, null, List.of()));
        } else if (!isSingleNumber(setting) || !isHarmless(name)) {
            return null;
        }
        return OF_SERVER.matcher(name).matches() ? opened(setting).with(DeclarationTrait.ONLY_FOLLOWERS) : opened(setting);
    }

    /** Not of a list, and not the value of a map, whose key may mean anything. */
    private static boolean isSingleNumber(PropertyDeclaration setting) {
        return setting.type().isNumber() && !setting.name().contains("[") && !setting.name().endsWith("*");
    }

    /** Names outside of {@code quarkus} are not protected, so they need no opening. */
    private static boolean isHarmless(String name) {
        return name.startsWith("quarkus.") && SecuritySettings.mayBeOpened(name) && !HARMFUL.matcher(name).find();
    }

    private static PropertyDeclaration opened(PropertyDeclaration setting) {
        return setting.with(DeclarationTrait.OPENED).with(DeclarationTrait.TUNABLE);
    }
}
