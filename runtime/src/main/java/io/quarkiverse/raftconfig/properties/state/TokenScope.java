package io.quarkiverse.raftconfig.properties.state;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * The properties that a follower with a {@link StoredToken} receives and may write.
 *
 * @param application whose own properties it gets, and the only ones that it may write
 * @param profiles whose properties it gets too, besides those without a profile. Sorted
 * @param issuer the id of the peer secret from which the token is made. The key for its secrets depends on that
 * @param readsSharedSecrets false if it gets only the values of its own secrets
 */
public record TokenScope(String application, List<String> profiles, String issuer, boolean readsSharedSecrets) {

    /** Follows the application in the idempotency key of a holder. No client can send a key with it. Part of the format. */
    static final char KEY_PREFIX_END = '\t';
    private static final String OWN_SECRETS = "own-secrets";

    public TokenScope {
        profiles = profiles.stream().sorted().distinct().toList();
    }

    /** @throws IllegalArgumentException if {@code text} is not a result of {@link #text} */
    public static TokenScope parse(String text) {
        String[] parts = text.split(" ", -1);
        if (parts.length != 3 && (parts.length != 4 || !parts[3].equals(OWN_SECRETS))) {
            throw new IllegalArgumentException("not a scope");
        }
        return new TokenScope(parts[0], List.of(parts[1].split(",", -1)), parts[2], parts.length == 3);
    }

    /** Whether an application can have this name. Its prefix must not be that of stored plans or proposals. */
    public static boolean isPossibleApplication(String name) {
        return PropertyName.canNameApplication(name) && RecordKind.isProperty(ParsedName.withProfile(name, "x"));
    }

    /** Part of the format. */
    public String text() {
        return application + " " + String.join(",", profiles) + " " + issuer + (readsSharedSecrets ? "" : " " + OWN_SECRETS);
    }

    /** Whether the holder gets the record with this stored name. Its {@link RecordKind} may withhold it. */
    public boolean covers(String stored) {
        String profile = profileOf(stored);
        return profile == null || (has(profile) && isSent(stored));
    }

    /** Whether {@code stored} is the name of an own property of the application, or of its plan. */
    public boolean owns(String stored) {
        return application.equals(profileOf(stored)) && isSent(stored);
    }

    /** Whether the holder gets the properties of {@code profile}. */
    public boolean has(String profile) {
        return application.equals(profile) || profiles.contains(profile);
    }

    /** Whether the holder gets the properties of {@code profile}, although that is not its own name. */
    public boolean sharesProfile(String profile) {
        return !application.equals(profile) && profiles.contains(profile);
    }

    /** Whether the holder must not get the value of {@code stored} if that is secret. */
    public boolean excludesSecret(String stored) {
        return !readsSharedSecrets && !owns(stored);
    }

    private static @Nullable String profileOf(String stored) {
        return ParsedName.of(isSent(stored) ? RecordKind.propertyOf(stored) : stored).profile();
    }

    private static boolean isSent(String stored) {
        return RecordKind.of(stored).forFollowers == RecordKind.ForFollowers.AS_PROPERTY;
    }

    /** The prefix of the application's own properties. */
    public String prefix() {
        return ParsedName.withProfile(application, "");
    }

    /** The idempotency key under which the store remembers a write of the holder. Other applications can't use that key. */
    public String keyOf(String idempotencyKey) {
        return StampedCommand.keyOf(StampedCommand.ownerOf(idempotencyKey),
                keyPrefix() + StampedCommand.keyAsSent(idempotencyKey));
    }

    /** Whether {@code idempotencyKey} is a result of {@link #keyOf}. */
    public boolean ownsKey(String idempotencyKey) {
        return StampedCommand.keyAsSent(idempotencyKey).startsWith(keyPrefix());
    }

    String keyPrefix() {
        return application + KEY_PREFIX_END;
    }
}
