package io.quarkiverse.raftconfig.rest;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.name.NameRules;
import io.quarkiverse.raftconfig.rest.http.Views;
import io.quarkiverse.raftconfig.state.ConfigTable;

/**
 * What files have in place of secrets. None of it may overwrite a stored secret.
 *
 * @param now the properties of the store
 */
record FileSecrets(ConfigTable now, NameRules names) {
    static final String ENCRYPTED = "is encrypted by another tool, so the application could not use it. Decrypt the file first. "
            + "To store this very text, use PUT";

    boolean isSecret(String name) {
        return names.isSecret(name) || Views.isSecret(now.properties().get(name), names);
    }

    /** The same values, but an empty secret, such as {@code shop.token=}, has none. */
    SortedMap<String, @Nullable String> withoutPlaceholders(SortedMap<String, @Nullable String> values) {
        SortedMap<String, @Nullable String> real = new TreeMap<>();
        values.forEach((name, value) -> real.put(name, value != null && value.isBlank() && isSecret(name) ? null : value));
        return real;
    }

    /**
     * Whether it is a value of SOPS, eyaml, Spring Cloud Config, Ansible Vault or Jasypt. Other applications may decrypt those
     * of Jasypt themselves, but they never get secrets.
     */
    boolean isEncrypted(String name, String value) {
        return Stream.of("ENC[", "{cipher}", "'{cipher}", "$ANSIBLE_VAULT;").anyMatch(value::startsWith)
                || (value.startsWith("ENC(") && isSecret(name));
    }
}
