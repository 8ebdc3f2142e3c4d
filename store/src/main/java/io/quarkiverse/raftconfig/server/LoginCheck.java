package io.quarkiverse.raftconfig.server;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import io.quarkus.elytron.security.properties.runtime.MPRealmRuntimeConfig;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfig;

/** Stops the start of a store to which nobody could log in. It would be ready, and answer each request with 401. */
@Singleton
final class LoginCheck {
    void check(@Observes StartupEvent start, SmallRyeConfig config) {
        boolean hasUsers = !config.getConfigMapping(MPRealmRuntimeConfig.class).users().isEmpty();
        if (!hasUsers && !config.getValue("quarkus.oidc.tenant-enabled", Boolean.class)) {
            throw new ConfigurationException("""
                    The store has no login, so nobody could use it. Set one of these:
                      - a password for the user admin, in the environment variable QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN;
                      - an OpenID Connect provider: quarkus.oidc.tenant-enabled=true, quarkus.oidc.auth-server-url, \
                    quarkus.oidc.client-id and quarkus.oidc.credentials.secret.""");
        }
    }
}
