package io.quarkiverse.raftconfig.runtime.source;

import java.util.function.Supplier;
import java.util.regex.Pattern;

import jakarta.annotation.Priority;

import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;

/**
 * Keeps the dollar signs of a password that comes from a variable. SmallRye Config still expands the password, so a file can
 * refer to the variable. This interceptor is just below that expansion, and escapes what variables contribute to it.
 * <p>
 * It changes only the lookups of passwords. Stored secrets and other nodes depend on how a key or a peer secret is read,
 * even if that comes from the same variable.
 */
@Priority(Priorities.LIBRARY + 299)
public final class LiteralPasswords implements ConfigSourceInterceptor {
    private static final long serialVersionUID = 1L;
    private static final ScopedValue<Lookup> LOOKUP = ScopedValue.newInstance();
    /** The environment, system properties, and a mounted Secret. A {@code .env} file has a longer name. */
    private static final Pattern VARIABLES = Pattern
            .compile("EnvConfigSource|SysPropConfigSource|FileSystemConfigSource\\[.*");
    /** Anybody who sees the manifest or the script with such a placeholder could log in with its text. */
    private static final Pattern ONLY_A_REFERENCE = Pattern.compile("\\$\\{[\\w.-]+(:.*)?}");

    /** Only the interceptor that calls {@link #read} knows whether a name is that of a password. */
    private static final class Lookup {
        final String name;
        boolean isPassword;

        Lookup(String name) {
            this.name = name;
        }
    }

    /** The environment also lists a setting by the name of its variable, which may have a profile. */
    public static Pattern spellings(String name) {
        return Pattern.compile("([%_].+?[._])?" + name.replaceAll("\\W", "[._-]"), Pattern.CASE_INSENSITIVE);
    }

    /** @param context of an interceptor that is above the expansion, as one with the default priority is */
    public static @Nullable ConfigValue read(ConfigSourceInterceptorContext context, String name) {
        return asLookupOf(name, () -> {
            LOOKUP.get().isPassword = true;
            return context.proceed(name);
        });
    }

    /**
     * For code that reads {@code name}, and then follows its expression by itself. If that is a password, the code gets the
     * variables with escapes too, so that it does not take a part of the password for the name of a property.
     */
    public static <T extends @Nullable Object> T asLookupOf(String name, Supplier<T> reads) {
        boolean hasBegun = LOOKUP.isBound() && LOOKUP.get().name.equals(name);
        return hasBegun ? reads.get() : ScopedValue.where(LOOKUP, new Lookup(name)).call(reads::get);
    }

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        ConfigValue value = context.proceed(name);
        boolean isForPassword = LOOKUP.isBound() && LOOKUP.get().isPassword;
        if (isForPassword && value != null && isLiteral(value) && hasExpressions(context)) {
            String escaped = QuarkusCompat.CURRENT.escaped(value.getValue());
            return value.from().withValue(escaped).withRawValue(escaped).build();
        }
        return value;
    }

    private static boolean isLiteral(ConfigValue value) {
        return value.getValue() != null && VARIABLES.matcher(String.valueOf(value.getConfigSourceName())).matches()
                && !ONLY_A_REFERENCE.matcher(value.getValue().strip()).matches();
    }

    /** Without them, nothing would remove the escapes. */
    private static boolean hasExpressions(ConfigSourceInterceptorContext context) {
        ConfigValue enabled = context.proceed(Config.PROPERTY_EXPRESSIONS_ENABLED);
        return enabled == null || !"false".equalsIgnoreCase(enabled.getValue());
    }
}
