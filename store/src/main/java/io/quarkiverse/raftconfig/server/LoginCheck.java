package io.quarkiverse.raftconfig.server;

import java.util.TreeSet;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.rest.access.PasswordSettings;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkus.elytron.security.properties.runtime.MPRealmRuntimeConfig;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfig;

/**
 * Stops the start of a store to which nobody could log in. It would be ready, and answer each request with 401. Also checks
 * the passwords of its other users, as the extension checks that of {@code admin}.
 */
@Singleton
final class LoginCheck {
    static final String HAS_PROVIDER = "quarkus.oidc.tenant-enabled";

    void check(@Observes StartupEvent start, SmallRyeConfig config) {
        if (!hasUsers(config) && !config.getValue(HAS_PROVIDER, Boolean.class)) {
            throw new ConfigurationException("""
                    The store has no login, so nobody could use it. Set one of these:
                      - a password for the user admin, in the environment variable QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD;
                      - an OpenID Connect provider: quarkus.oidc.tenant-enabled=true, quarkus.oidc.auth-server-url, \
                    quarkus.oidc.client-id and quarkus.oidc.credentials.secret.""");
        }
        var names = new TreeSet<String>();
        config.getPropertyNames().forEach(names::add);
        names.stream().filter(name -> name.startsWith(StorePasswords.USERS) || name.equals(StorePasswords.CLIENT_SECRET))
                .forEach(name -> PasswordSettings.check(config, name));
    }

    /** Whether anybody can log in with a password. */
    static boolean hasUsers(SmallRyeConfig config) {
        return RaftConfigHolder.adminPassword().isPresent()
                || !config.getConfigMapping(MPRealmRuntimeConfig.class).users().isEmpty();
    }
}
