package io.quarkiverse.raftconfig.runtime.settings;

import java.util.NoSuchElementException;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.runtime.source.LiteralPasswords;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * People choose this setting freely, so it may look like an expression. It stays out of the mapping of {@link SettingsReader},
 * which would expand it a second time.
 */
public final class AdminPasswordSetting implements ConfigSourceInterceptor {
    static final String NAME = RaftConfigSettings.key("admin-password");

    private static final long serialVersionUID = 1L;
    private static final Pattern SPELLINGS = LiteralPasswords.spellings(NAME);

    private AdminPasswordSetting() {
    }

    /** The password must be {@linkplain LiteralPasswords literal} for all readers, because Quarkus maps it too. */
    public static SmallRyeConfigBuilder addTo(SmallRyeConfigBuilder builder) {
        return builder.withInterceptors(new LiteralPasswords(), new AdminPasswordSetting());
    }

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        // Each read of the application passes here, and most end with the first comparison.
        boolean isPassword = name.regionMatches(true, name.length() - 8, "password", 0, 8) && SPELLINGS.matcher(name).matches();
        return isPassword ? LiteralPasswords.read(context, name) : context.proceed(name);
    }

    /** Call it before anything else reads the password: the errors of SmallRye Config would show a part of it. */
    static void requireReadable(ConfigSourceContext context, LaunchMode launchMode) {
        ConfigValue password;
        try {
            password = context.getValue(NAME);
        } catch (NoSuchElementException | IllegalArgumentException e) {
            throw unreadable();
        }
        if (!launchMode.isDevOrTest() && password != null && password.getValue() == null && password.getRawValue() != null) {
            throw unreadable();
        }
    }

    private static ConfigurationException unreadable() {
        return new ConfigurationException(
                NAME + " refers to a property or environment variable that is not set. Set it. If the "
                        + "password itself has ${ in it, put it into a variable.",
                Set.of(NAME));
    }
}
