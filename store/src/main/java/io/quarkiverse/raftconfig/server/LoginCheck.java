package io.quarkiverse.raftconfig.server;

import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import org.jboss.logging.Logger;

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
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)(:.*)?}");

    void check(@Observes StartupEvent start, SmallRyeConfig config) {
        boolean hasUsers = !config.getConfigMapping(MPRealmRuntimeConfig.class).users().isEmpty();
        if (!hasUsers && !config.getValue(HAS_PROVIDER, Boolean.class)) {
            throw new ConfigurationException("""
                    The store has no login, so nobody could use it. Set one of these:
                      - a password for the user admin, in the environment variable QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN;
                      - an OpenID Connect provider: quarkus.oidc.tenant-enabled=true, quarkus.oidc.auth-server-url, \
                    quarkus.oidc.client-id and quarkus.oidc.credentials.secret.""");
        }
        var names = new TreeSet<String>();
        config.getPropertyNames().forEach(names::add);
        for (String name : names) {
            if ((name.startsWith(PasswordErrors.USERS) || name.equals(CLIENT_SECRET)) && isChanged(config, name)) {
                LOG.warnf("%s is not read as it is written, so a login with the written text fails. Quarkus reads $$ and \\$ "
                        + "as $, and ${...} as a variable. Ignore this if you meant that, or else choose a text without $.",
                        name);
            }
        }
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
