package io.quarkiverse.raftconfig.runtime.settings;

import java.util.NoSuchElementException;
import java.util.Set;

import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigValue;

/**
 * People choose this setting freely, so it may look like an expression. It stays out of the mapping of {@link SettingsReader},
 * which would expand it a second time.
 */
final class AdminPasswordSetting {
    static final String NAME = RaftConfigSettings.key("admin-password");

    private AdminPasswordSetting() {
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
                        + "password itself has ${ in it, write $${ there.",
                Set.of(NAME));
    }
}
