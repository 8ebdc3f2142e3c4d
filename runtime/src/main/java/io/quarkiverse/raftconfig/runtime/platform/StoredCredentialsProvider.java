package io.quarkiverse.raftconfig.runtime.platform;

import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Supplier;

import jakarta.inject.Named;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkus.credentials.CredentialsProvider;
import io.smallrye.config.SecretKeys;
import io.smallrye.config.SmallRyeConfig;

/**
 * Provides the current user and password to a connection pool, so that they can be rotated without a restart. Agroal and the
 * reactive SQL clients ask for each new connection.
 */
@Named(RaftConfigSource.NAME)
public class StoredCredentialsProvider implements CredentialsProvider {

    /** Both are of one revision, because users take turns in a rotation. */
    @Override
    public Map<String, String> getCredentials(String name) {
        SmallRyeConfig config = ConfigProvider.getConfig().unwrap(SmallRyeConfig.class);
        Supplier<Map<String, String>> both = () -> SecretKeys
                .doUnlocked(() -> Map.of(USER_PROPERTY_NAME, config.getValue(name + ".user", String.class),
                        PASSWORD_PROPERTY_NAME, config.getValue(name + ".password", String.class)));
        return config.getConfigSource(RaftConfigSource.NAME).map(it -> ((RaftConfigSource) it).only(any -> true, both))
                .orElseGet(both);
    }

    /** Whether a trial has changed the user or the password, also through an expression. */
    boolean isTried(String name) {
        return ConfigProvider.getConfig().unwrap(SmallRyeConfig.class).getConfigSource(RaftConfigSource.NAME)
                .map(it -> !credentialsIfSet(name).equals(((RaftConfigSource) it).withoutTrial(() -> credentialsIfSet(name))))
                .orElse(false);
    }

    private Map<String, String> credentialsIfSet(String name) {
        try {
            return getCredentials(name);
        } catch (NoSuchElementException e) {
            return Map.of();
        }
    }
}
