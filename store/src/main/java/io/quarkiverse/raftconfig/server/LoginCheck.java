package io.quarkiverse.raftconfig.server;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import org.jboss.logging.Logger;

import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkus.elytron.security.properties.runtime.MPRealmRuntimeConfig;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/**
 * Stops the start of a store to which nobody could log in. It would be ready, and answer each request with 401. Also warns of
 * passwords that Quarkus changes.
 */
@Singleton
final class LoginCheck {
    static final String HAS_PROVIDER = "quarkus.oidc.tenant-enabled";

    private static final Logger LOG = Logger.getLogger(LoginCheck.class);
    private static final String CLIENT_SECRET = "quarkus.oidc.credentials.secret";
    private static final String ADMIN_PASSWORD = "quarkus.raft-config.admin-password";
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)(:.*)?}");

    void check(@Observes StartupEvent start, SmallRyeConfig config) {
        if (!hasUsers(config) && !config.getValue(HAS_PROVIDER, Boolean.class)) {
            throw new ConfigurationException("""
                    The store has no login, so nobody could use it. Set one of these:
                      - a password for the user admin, in the environment variable QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD;
                      - an OpenID Connect provider: quarkus.oidc.tenant-enabled=true, quarkus.oidc.auth-server-url, \
                    quarkus.oidc.client-id and quarkus.oidc.credentials.secret.""");
        }
        var names = new TreeSet<>(Set.of(ADMIN_PASSWORD));
        config.getPropertyNames().forEach(names::add);
        for (String name : names) {
            if ((name.startsWith(PasswordErrors.USERS) || name.equals(CLIENT_SECRET) || name.equals(ADMIN_PASSWORD))
                    && isChanged(config, name)) {
                LOG.warnf("%s is not read as it is written, so a login with the written text fails. Quarkus reads $$ and \\$ "
                        + "as $, and ${...} as a variable. Ignore this if you meant that, or else choose a text without $.",
                        name);
            }
        }
    }

    /** Whether anybody can log in with a password. */
    static boolean hasUsers(SmallRyeConfig config) {
        return RaftConfigHolder.adminPassword().isPresent()
                || !config.getConfigMapping(MPRealmRuntimeConfig.class).users().isEmpty();
    }

    /** A value that is only a variable, such as that of {@code k8s/store}, is written in that variable. */
    private static boolean isChanged(SmallRyeConfig config, String name) {
        ConfigValue value = config.getConfigValue(name);
        String written = value.getRawValue();
        if (written == null || written.isEmpty()) {
            return false;
        }
        Matcher variable = VARIABLE.matcher(written);
        return variable.matches() ? isChanged(config, variable.group(1)) : !written.equals(value.getValue());
    }
}
