package io.quarkiverse.raftconfig.properties.secrets;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.properties.state.SecretMarks;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/**
 * Decides what is secret, for writes, imports, exports and responses (docs/design/security.md). Thread-safe.
 *
 * <ul>
 * <li>A value <b>in the store</b> is secret if it is encrypted, or if the {@link NameRules} say so: {@link #isStoredSecret}.
 * {@link HiddenValues} adds the values from before a name became secret.
 * <li>A <b>new value</b>, in a write or a file, is secret if the rules say so. It is also secret if its name has had an
 * encrypted value, or a name that it can replace: {@link #isSecret}.
 * <li>A <b>deployed value</b> is secret in all these cases, and even after {@code secret=false}: {@link #isDeployedSecret}.
 * </ul>
 *
 * The answer for a name of one application never depends on the secrets of another one.
 */
public final class SecretClassifier {
    private final NameRules names;
    private final PublishedState state;
    private final SecretMarks marks;
    private final BiPredicate<String, String> runsWithProfile;
    private final Predicate<String> isEncrypted;
    /** Null until they are needed: most writes have no name that is secret with another profile. */
    private volatile @Nullable List<TokenScope> scopes;

    /** For {@link #isDeployedSecret}, whose caller knows the profiles. */
    public SecretClassifier(NameRules names, PublishedState state) {
        this(names, state, (application, profile) -> false);
    }

    /** @param runsWithProfile whether a running instance of an application, the first argument, has a profile */
    public SecretClassifier(NameRules names, PublishedState state, BiPredicate<String, String> runsWithProfile) {
        this(names, state, state.secretMarks(), runsWithProfile);
    }

    private SecretClassifier(NameRules names, PublishedState state, SecretMarks marks,
            BiPredicate<String, String> runsWithProfile) {
        this.names = names;
        this.state = state;
        this.marks = marks;
        this.runsWithProfile = runsWithProfile;
        this.isEncrypted = state.encryptedNames();
    }

    /** For {@link #isDeployedSecret} on a node that may be a follower. That gets no marks, so this reads the whole history. */
    public static SecretClassifier withHistory(NameRules names, PublishedState state) {
        SecretMarks known = state.secretMarks();
        return new SecretClassifier(names, state, known.isEmpty() ? SecretMarks.foundIn(state) : known,
                (application, profile) -> false);
    }

    /** Whether no client may read the value of a current or an earlier record of any kind. False for null. */
    public static boolean isStoredSecret(@Nullable Property stored, NameRules names) {
        return stored != null && isStoredSecret(stored.name(), stored.value(), names);
    }

    /** The same for a name and a value in their stored form. False for null. */
    public static boolean isStoredSecret(String name, @Nullable String value, NameRules names) {
        RecordKind kind = RecordKind.of(name);
        if (value == null) {
            return false;
        } else if (kind.encryption != RecordKind.Encryption.AS_PROPERTY) {
            return kind.isOwnSecret(name);
        }
        return EncryptedValue.isEncrypted(value) || (names.isSecret(name, value) && !isOfFlag(name, value, names));
    }

    /** Also true for the plan or proposal of a flag. */
    private static boolean isOfFlag(String name, String value, NameRules names) {
        Change meant = RecordKind.meant(new Change(name, value, Expectation.none()));
        return names.isReadableFlag(meant.name(), meant.value());
    }

    /**
     * Whether {@code value} becomes a secret if it is written now, without {@code secret=true} or {@code secret=false}.
     *
     * @param name of a property
     * @param value null if it is not known
     */
    public boolean isSecret(String name, @Nullable String value) {
        return isSecretByRules(name, value) || isStillSecret(name, value);
    }

    /**
     * Whether a value is secret that an application has from its deployment. Nobody has chosen to publish such a value. So a
     * password in any URL counts, and so does a name that {@code secret=false} has made readable.
     *
     * @param profiles of the application
     * @param name as the application reads it
     * @param value null if it is not known
     */
    public boolean isDeployedSecret(List<String> profiles, String name, @Nullable String value) {
        return isSecretName(name, value) || (value != null && EmbeddedPasswords.areIn(value))
                || marks.cover(name, true, profiles::contains)
                || Stream.concat(Stream.of(name), profiles.stream().map(it -> ParsedName.withProfile(it, name)))
                        .anyMatch(it -> isEncrypted(it) || marks.isRevealed(it));
    }

    /** The part of {@link #isSecret} that {@code secret=false} can't change: the name, or a password in the value. */
    public boolean isSecretByRules(String name, @Nullable String value) {
        return isSecretName(name, value) || (value != null && names.hasPassword(name, value));
    }

    /** True for a secret name, unless the stored and the new values are flags. A plan may keep the stored value. */
    public boolean isSecretName(String name, @Nullable String value) {
        return names.isSecret(name) && !(FeatureFlags.isName(name) && names.isReadableFlag(name, value)
                && Plans.withItsPlan(state, name).stream().noneMatch(it -> isStoredSecret(it, names)));
    }

    /** The other part of {@link #isSecret}: {@code name}, or a name that it can replace, has had an encrypted value. */
    public boolean isStillSecret(String name, @Nullable String value) {
        boolean mayBeMap = value != null && value.indexOf('=') > 0;
        return isEncrypted(name) || state.isMarkedSecret(name, mayBeMap, profile -> ownerReads(name, profile));
    }

    /** Whether {@code name}, or a name that it can replace, has an encrypted value now. */
    public boolean isEncrypted(String name) {
        return isEncrypted.test(name);
    }

    /**
     * Whether {@code name} belongs to an application that reads {@code profile}. A profile looks like the name of another
     * application, so only a token or a running instance can show that.
     */
    private boolean ownerReads(String name, String profile) {
        String application = PropertyOwners.of(name);
        return !application.equals(PropertyOwners.SHARED) && (runsWithProfile.test(application, profile)
                || scopes().anyMatch(it -> it.application().equals(application) && it.has(profile)));
    }

    private Stream<TokenScope> scopes() {
        List<TokenScope> known = scopes;
        if (known == null) {
            known = StoredToken.in(state).stream().map(StoredToken::scope).toList();
            scopes = known;
        }
        return known.stream();
    }
}
