package io.quarkiverse.raftconfig.properties.state;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/**
 * The stored record of a token for one application. It is enough to recognize the token, but not to recreate it. Like a
 * {@link Plan}, it is stored as a property whose name no client can write:
 *
 * <pre>
 * %token+3fa9c1d2e07b55aa.orders = key " " scope
 * </pre>
 *
 * Only its withdrawal changes it: rollbacks, imports and exports leave it out.
 *
 * @param key the SHA-256 of its public key, in hexadecimal
 * @param revision that has stored it
 */
public record StoredToken(String key, TokenScope scope, long revision, String by, Instant at, @Nullable String comment) {

    static final String PREFIX = "%token+";
    private static final int ID_LENGTH = 16;

    public static boolean isStored(String name) {
        return name.startsWith(PREFIX);
    }

    /** Stores a new one. */
    public static Change granting(String key, TokenScope scope) {
        return new Change(nameOf(key, scope), key + " " + scope.text(), Expectation.absent());
    }

    public Change withdrawal() {
        return new Change(nameOf(key, scope), null, Expectation.revision(revision));
    }

    /** Null if {@code state} has none with this key. */
    public static @Nullable StoredToken find(PublishedState state, String key) {
        return below(PREFIX + idOf(key), state).filter(it -> it.key.equals(key)).findFirst().orElse(null);
    }

    /** Those of all applications, the oldest first. */
    public static List<StoredToken> in(PublishedState state) {
        return below(PREFIX, state).sorted(Comparator.comparingLong(StoredToken::revision)).toList();
    }

    /** Whether a current or an earlier property stores one. */
    public static boolean wereIn(PublishedState state) {
        return !in(state).isEmpty() || state.history().changedAfter(0).stream().anyMatch(StoredToken::isStored);
    }

    private static Stream<StoredToken> below(String prefix, PublishedState state) {
        return ConfigTable.below(prefix, state.properties()).values().stream().map(StoredToken::of);
    }

    /**
     * @param stored has the name of a token
     * @throws IllegalArgumentException if its value is not that of a token
     */
    public static StoredToken of(Property stored) {
        String[] parts = stored.value().split(" ", 2);
        if (parts.length < 2 || parts[0].length() < ID_LENGTH) {
            throw new IllegalArgumentException("not a token");
        }
        return new StoredToken(parts[0], TokenScope.parse(parts[1]), stored.revision(), stored.modifiedBy(),
                stored.modifiedAt(),
                stored.comment());
    }

    /** False once it is withdrawn. */
    public boolean isIn(PublishedState state) {
        return state.find(nameOf(key, scope)) != null;
    }

    /** Names it for people. It is not secret. */
    public String id() {
        return idOf(key);
    }

    public static boolean isId(String text) {
        return text.matches("[0-9a-f]{" + ID_LENGTH + "}");
    }

    public static String idOf(String key) {
        return key.substring(0, ID_LENGTH);
    }

    /** @param stored the name under which a token is stored, or a name in a rejected write that begins like one */
    public static String idIn(String stored) {
        return stored.substring(PREFIX.length(), Math.min(PREFIX.length() + ID_LENGTH, stored.length()));
    }

    private static String nameOf(String key, TokenScope scope) {
        return PREFIX + idOf(key) + "." + scope.application();
    }
}
