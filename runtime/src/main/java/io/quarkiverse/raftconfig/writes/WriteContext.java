package io.quarkiverse.raftconfig.writes;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.EncryptedValue;
import io.quarkiverse.raftconfig.properties.state.InternalNames;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/**
 * The state against which a write is checked and encoded.
 *
 * @param stored may be an earlier state than {@code whole}, or have only the history of some owners
 * @param now as far as this node knows the clocks
 * @param builds that run, as far as this node knows them
 */
record WriteContext(PublishedState whole, PublishedState stored, SecretEncryption encryption, Clocks now,
        Collection<ApplicationBuild> builds) {
    WriteContext(PublishedState whole, SecretEncryption encryption, Clocks now, Collection<ApplicationBuild> builds) {
        this(whole, whole, encryption, now, builds);
    }

    ClientVisibleState visible() {
        return stored.visible();
    }

    /** May be a later state, so what is encoded from it must expect that its properties are unchanged. */
    DecryptedState decrypted() {
        return encryption.decrypted(whole);
    }

    /** The outcome of {@code command} if it were applied next. Times are those of this node. */
    Outcome preview(StampedCommand command) {
        return ConfigState.preview(stored,
                command.stamped(new Transaction.Stamp(now.logMillis(), 0, 0).showing(now.wall().toEpochMilli())));
    }

    /** Expects that the property {@code name} is still as it is here. */
    Expectation unchanged(String name) {
        Property present = stored.find(name);
        return present == null ? Expectation.absent() : Expectation.revision(present.revision());
    }

    /** True for the names whose values are secret in {@code write}, with their plans and proposals. */
    Predicate<String> secretsIn(Write write) {
        return markedIn(write).or(secretByRulesIn(write));
    }

    /** True for the names that are secret by their words or their declarations, or by a password in their value. */
    private Predicate<String> secretByRulesIn(Write write) {
        NameRules names = encryption.names();
        Set<String> withPasswords = write.concerned()
                .filter(it -> it.value() != null && names.hasPassword(it.name(), it.value()))
                .map(Change::name).collect(Collectors.toSet());
        return secretNamesIn(write).or(name -> withPasswords.contains(InternalNames.propertyOf(name)));
    }

    /** True for secret names, unless the stored and the new values are flags. A plan may keep the stored value. */
    Predicate<String> secretNamesIn(Write write) {
        NameRules names = encryption.names();
        Set<String> withOtherValues = write.concerned()
                .filter(it -> FeatureFlags.isName(it.name()) && !names.isReadableFlag(it.name(), it.value())).map(Change::name)
                .collect(Collectors.toSet());
        Predicate<String> staysFlag = name -> FeatureFlags.isName(name) && !withOtherValues.contains(name)
                && names.isReadableFlag(name, null)
                && Plans.withItsPlan(stored, name).stream().noneMatch(encryption::isSecret);
        return name -> names.isSecret(name) && !staysFlag.test(InternalNames.propertyOf(name));
    }

    /** The names that are secret regardless of {@code names.secret}: by {@code secret=true}, or by earlier values. */
    Predicate<String> markedIn(Write write) {
        Stream<String> said = !write.is(Write.Option.SECRET) ? Stream.empty()
                : write.changes().filter(it -> it.value() != null).map(Change::name);
        Stream<String> taken = write.kind().valueSources(stored).filter(it -> EncryptedValue.isEncrypted(it.value()))
                .map(it -> InternalNames.propertyOf(it.name()));
        Set<String> marked = Stream.concat(said, taken).collect(Collectors.toSet());
        Set<String> revealed = revealedBy(write);
        return stillSecretIn(write).or(name -> marked.contains(InternalNames.propertyOf(name)))
                .and(name -> !revealed.contains(InternalNames.propertyOf(name)));
    }

    /** True for the names that are secret because they, or the names that they can replace, have had encrypted values. */
    Predicate<String> stillSecretIn(Write write) {
        Set<String> maps = write.concerned().filter(it -> it.value() != null && it.value().indexOf('=') > 0).map(Change::name)
                .collect(Collectors.toSet());
        boolean hasCaller = write.origin() == Write.Origin.HTTP || write.origin() == Write.Origin.JAVA;
        Predicate<String> mayRead = name -> hasCaller && write.rights().mayRead(name);
        SecretInheritance inheritance = new SecretInheritance(stored, builds);
        return stored.encryptedNames().or(storedName -> {
            String name = InternalNames.propertyOf(storedName);
            return stored.isMarkedSecret(name, maps.contains(name), profile -> inheritance.inherits(name, profile, mayRead));
        });
    }

    /** The names that are no longer secret after {@code write}, because it has {@code secret=false}. */
    Set<String> revealedBy(Write write) {
        if (!write.is(Write.Option.NOT_SECRET)) {
            return Set.of();
        }
        // Without a key, even a name that is secret by the rules is stored in clear text.
        Predicate<String> staysEncrypted = secretByRulesIn(write).and(name -> encryption.isOn());
        return write.changes().filter(it -> it.value() != null).map(Change::name)
                .filter(stillSecretIn(write).and(staysEncrypted.negate())).collect(Collectors.toCollection(TreeSet::new));
    }

    /** With a history that goes back as far as it does for the names of {@code write}. */
    WriteContext narrowedTo(Write write) {
        return new WriteContext(whole, write.kind().narrow(stored, write), encryption, now, builds);
    }

    WriteContext asOf(long revision) {
        return new WriteContext(whole, stored.asOf(revision), encryption, now, builds);
    }
}
