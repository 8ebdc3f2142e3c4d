package io.quarkiverse.raftconfig.properties.secrets;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.EncryptedValue;

/** The keys that the settings of this node have. Immutable. */
public final class Keyring {
    private static final Pattern QUOTED = Pattern.compile("^([\"'])(.*)\\1$", Pattern.DOTALL);

    private final @Nullable EncryptionKey current;
    private final Map<Integer, EncryptionKey> keys;

    /**
     * @param current {@code secrets.key}; null for none: then this node encrypts nothing, but can decrypt earlier values
     * @param previous {@code secrets.previous-keys}, the newest first
     */
    public Keyring(@Nullable String current, List<String> previous) {
        Map<Integer, EncryptionKey> all = new LinkedHashMap<>();
        this.current = current == null ? null : added(current, all);
        previous.forEach(it -> added(it, all));
        this.keys = Collections.unmodifiableMap(all);
    }

    /**
     * Some files for environment variables keep the quotes around a value, so both forms are the same key. The text with quotes
     * is a previous key, because earlier versions encrypted with it.
     */
    private static EncryptionKey added(String secret, Map<Integer, EncryptionKey> keys) {
        String unquoted = QUOTED.matcher(secret).replaceFirst("$2");
        EncryptionKey key = new EncryptionKey(unquoted);
        keys.putIfAbsent(key.id(), key);
        if (!unquoted.equals(secret)) {
            EncryptionKey withQuotes = new EncryptionKey(secret);
            keys.putIfAbsent(withQuotes.id(), withQuotes);
        }
        return key;
    }

    /** The key for values that are written now; null for none. */
    @Nullable
    EncryptionKey current() {
        return current;
    }

    /** The newest first. */
    List<EncryptionKey> keys() {
        return new ArrayList<>(keys.values());
    }

    /** The ids of the keys, which the node sends to others. They are not secret. */
    public List<Integer> ids() {
        return List.copyOf(keys.keySet());
    }

    boolean has(int keyId) {
        return keys.containsKey(keyId);
    }

    /** Null if this node does not have its key, or the value is damaged. */
    @Nullable
    String decrypt(String name, String encrypted) {
        EncryptedValue value = EncryptedValue.parse(encrypted);
        EncryptionKey key = value == null ? null : keys.get(value.keyId());
        return value == null || key == null ? null : key.decrypt(name, value);
    }

    /** The ids only. */
    @Override
    public String toString() {
        return keys.values().toString();
    }
}
