package io.quarkiverse.raftconfig.runtime.boot;

import java.util.Iterator;
import java.util.function.Consumer;
import java.util.logging.Level;

import jakarta.annotation.Priority;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.LoggingSettings;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.SecuritySettings;
import io.quarkiverse.raftconfig.runtime.schema.PropertyReferences;
import io.quarkiverse.raftconfig.runtime.source.LiteralPasswords;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SecretKeys;

/**
 * Reads the settings of the application's security without replicated values, also where an expression refers to one: otherwise
 * a user who may write {@code sam.roles} could become an administrator by {@code quarkus.security...sam=${sam.roles}}.
 * <p>
 * This holds for every source and every expression, because the whole read runs inside of this interceptor. It also reports the
 * names that such a setting refers to, so that writes of them are rejected.
 */
@Priority(Integer.MAX_VALUE)
public final class SecuritySettingsInterceptor implements ConfigSourceInterceptor {
    /** Null until the node runs. */
    private transient volatile @Nullable NameRules names;
    private transient volatile @Nullable RaftConfigSource source;

    /** From now on, reports references to {@code rules} rules. */
    public void reportsTo(NameRules rules) {
        names = rules;
    }

    /** From now on, hides the values of {@code source} from security settings. */
    public void guardsAgainst(RaftConfigSource source) {
        this.source = source;
    }

    /**
     * Finds all references: reads each security setting among {@code names} with {@code reader}, which calls an interceptor.
     */
    public static void readAll(Iterator<String> names, Consumer<String> reader) {
        names.forEachRemaining(name -> {
            if (SecuritySettings.include(name)) {
                SecretKeys.doUnlocked(() -> reader.accept(name));
            }
        });
    }

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        NameRules rules = names;
        RaftConfigSource replicated = source;
        if (rules == null || !SecuritySettings.include(name)) {
            ConfigValue value = context.proceed(name);
            return replicated != null && value != null && LoggingSettings.canSilence(name)
                    ? notQuieter(value, replicated.without(() -> context.proceed(name)))
                    : value;
        }
        return replicated == null ? read(context, name, rules)
                : replicated.only(rules::mayChangeSecurity, () -> read(context, name, rules));
    }

    /**
     * A handler also writes the audit log. So a replicated value, to which its level may refer, can only make it write more.
     */
    private static ConfigValue notQuieter(ConfigValue value, @Nullable ConfigValue deployed) {
        String now = value.getValue();
        String before = deployed == null ? null : deployed.getValue();
        if (deployed == null || before == null) {
            // The deployed level refers to a stored property, so it is no limit for a level that is stored itself.
            boolean silences = RaftConfigSource.NAME.equals(value.getSourceName()) && now != null && LogLevelNames.isValue(now)
                    && LogLevelNames.parse(now).intValue() > Level.INFO.intValue();
            return silences ? value.withValue(Level.INFO.getName()) : value;
        }
        boolean writesMore = now != null && LogLevelNames.isValue(now) && LogLevelNames.isValue(before)
                && LogLevelNames.parse(now).intValue() < LogLevelNames.parse(before).intValue();
        return writesMore ? value : deployed;
    }

    private static @Nullable ConfigValue read(ConfigSourceInterceptorContext context, String name, NameRules rules) {
        return LiteralPasswords.asLookupOf(name, () -> {
            ConfigValue value = context.proceed(name);
            String raw = value == null ? null : value.getRawValue();
            if (raw != null && raw.contains("${")) {
                rules.protectReferences(name, PropertyReferences.in(raw, context::proceed));
            }
            return value;
        });
    }
}
