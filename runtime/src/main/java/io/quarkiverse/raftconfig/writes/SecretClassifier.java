package io.quarkiverse.raftconfig.writes;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.EncryptedValue;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/**
 * Decides which names are secret in one write, by one state. Many steps of the write ask about the same names, so it remembers
 * its answers. The methods also take the internal names of plans and proposals. Thread-safe.
 */
final class SecretClassifier {

    private final Write write;
    private final PublishedState stored;
    private final SecretEncryption encryption;
    private final NameRules names;
    private final SecretInheritance inheritance;
    private final Predicate<String> isEncrypted;

    // What the values of the write show about its names.
    private final Set<String> withPasswords = new HashSet<>();
    private final Set<String> flagsWithText = new HashSet<>();
    private final Set<String> possibleMaps = new HashSet<>();
    /** The write has {@code secret=true}, or takes the value from an encrypted one. */
    private final Set<String> markedByWrite = new HashSet<>();
    private final Set<String> revealed;

    private final Map<String, Boolean> stillSecret = new ConcurrentHashMap<>();

    /** @param builds that run, as far as this node knows them */
    SecretClassifier(Write write, PublishedState stored, SecretEncryption encryption, Collection<ApplicationBuild> builds) {
        this.write = write;
        this.stored = stored;
        this.encryption = encryption;
        this.names = encryption.names();
        this.inheritance = new SecretInheritance(stored, builds);
        this.isEncrypted = stored.encryptedNames();
        write.concerned().forEach(this::readValue);
        if (write.is(Write.Option.SECRET)) {
            write.changes().stream().filter(it -> it.value() != null).map(Change::name).forEach(markedByWrite::add);
        }
        write.kind().valueSources(stored).filter(it -> EncryptedValue.isEncrypted(it.value()))
                .forEach(it -> markedByWrite.add(RecordKind.propertyOf(it.name())));
        this.revealed = write.is(Write.Option.NOT_SECRET) ? findRevealed() : Set.of();
    }

    private void readValue(Change change) {
        String name = change.name();
        String value = change.value();
        if (value != null && names.hasPassword(name, value)) {
            withPasswords.add(name);
        }
        if (value != null && value.indexOf('=') > 0) {
            possibleMaps.add(name);
        }
        if (FeatureFlags.isName(name) && !names.isReadableFlag(name, value)) {
            flagsWithText.add(name);
        }
    }

    /** Without a key, even a name that is secret by the rules is stored in clear text. */
    private Set<String> findRevealed() {
        return write.changes().stream().filter(it -> it.value() != null).map(Change::name)
                .filter(name -> isStillSecret(name) && !(isSecretByRules(name) && encryption.isOn()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether it was made for this very write. */
    boolean isOf(Write other) {
        @SuppressWarnings("ReferenceEquality") // To compare all changes would take as long as to classify them.
        boolean isSame = write == other;
        return isSame;
    }

    /** Whether the value of {@code name} is secret, for whatever reason. */
    boolean isSecret(String name) {
        return isMarked(name) || isSecretByRules(name);
    }

    /** By its words or its declarations, or by a password in its value. */
    private boolean isSecretByRules(String name) {
        return isSecretName(name) || withPasswords.contains(RecordKind.propertyOf(name));
    }

    /** True for a secret name, unless the stored and the new values are flags. A plan may keep the stored value. */
    boolean isSecretName(String name) {
        return names.isSecret(name) && !staysFlag(RecordKind.propertyOf(name));
    }

    private boolean staysFlag(String name) {
        return FeatureFlags.isName(name) && !flagsWithText.contains(name) && names.isReadableFlag(name, null)
                && Plans.withItsPlan(stored, name).stream().noneMatch(encryption::isSecret);
    }

    /** Whether {@code name} is secret regardless of {@code names.secret}: by {@code secret=true}, or by earlier values. */
    boolean isMarked(String name) {
        String property = RecordKind.propertyOf(name);
        return (isStillSecret(name) || markedByWrite.contains(property)) && !revealed.contains(property);
    }

    /** Whether {@code name}, or a name that it can replace, has an encrypted value now. */
    boolean isEncrypted(String name) {
        return isEncrypted.test(name);
    }

    /** Whether {@code name} is secret because it, or a name that it can replace, has had an encrypted value. */
    boolean isStillSecret(String name) {
        return stillSecret.computeIfAbsent(name, it -> isEncrypted(it) || hasMark(RecordKind.propertyOf(it)));
    }

    private boolean hasMark(String name) {
        return stored.isMarkedSecret(name, possibleMaps.contains(name),
                profile -> inheritance.inherits(name, profile, this::mayCallerRead));
    }

    private boolean mayCallerRead(String name) {
        return (write.origin() == Write.Origin.HTTP || write.origin() == Write.Origin.JAVA) && write.rights().mayRead(name);
    }

    /** The names that are no longer secret after the write, because it has {@code secret=false}. */
    Set<String> revealed() {
        return revealed;
    }
}
