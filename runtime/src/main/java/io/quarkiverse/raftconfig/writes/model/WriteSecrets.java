package io.quarkiverse.raftconfig.writes.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.RecordKind;

/**
 * The secrets of one write: what the {@link SecretClassifier} says about its values, with {@code secret=true} and
 * {@code secret=false} applied. The methods also take the internal names of plans and proposals. Thread-safe.
 */
public final class WriteSecrets {

    private final Write write;
    private final SecretClassifier classifier;

    /** A property may get several values: in both branches, or now and by a plan. */
    private final Map<String, List<String>> values = new HashMap<>();
    /** The write declares the value as secret, or takes the value from a hidden one. */
    private final Set<String> markedByWrite = new HashSet<>();
    private final Set<String> revealed;

    /** Many steps of the write ask about the same names. */
    private final Map<String, Boolean> stillSecret = new ConcurrentHashMap<>();

    WriteSecrets(Write write, WriteContext context) {
        this.write = write;
        this.classifier = context.classifier();
        for (Change change : write.concerned()) {
            if (change.value() != null) {
                values.merge(change.name(), List.of(change.value()),
                        (earlier, next) -> Stream.concat(earlier.stream(), next.stream()).toList());
            }
        }
        write.changes().stream().filter(it -> write.declaresSecret(it.value())).map(Change::name).forEach(markedByWrite::add);
        write.kind().valueSources(context.stored()).filter(it -> bringsSecret(it, context))
                .forEach(it -> markedByWrite.add(RecordKind.propertyOf(it.name())));
        this.revealed = write.is(Write.Option.NOT_SECRET) ? findRevealed(context.encryption().isOn()) : Set.of();
    }

    /** Otherwise a writer could read a hidden value: make its name readable, and roll back. */
    private static boolean bringsSecret(Property source, WriteContext context) {
        return EncryptedValue.isEncrypted(source.value())
                || (context.stored().secretMarks().isRevealed(RecordKind.propertyOf(source.name()))
                        && context.encryption().hiddenIn(context.whole()).isFromBeforeSecret(source));
    }

    /** Without a key, even a name that is secret by the rules is stored in clear text. */
    private Set<String> findRevealed(boolean hasKey) {
        return write.changes().stream().filter(it -> it.value() != null).map(Change::name)
                .filter(name -> isStillSecret(name) && !(hasKey && holdsForAnyValue(name, classifier::isSecretByRules)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean holdsForAnyValue(String name, BiPredicate<String, @Nullable String> question) {
        String property = RecordKind.propertyOf(name);
        List<String> written = values.get(property);
        if (written == null) {
            return question.test(property, null);
        }
        for (String value : written) {
            if (question.test(property, value)) {
                return true;
            }
        }
        return false;
    }

    /** Whether it was made for this very write. */
    boolean isOf(Write other) {
        @SuppressWarnings("ReferenceEquality") // To compare all changes would take as long as to classify them.
        boolean isSame = write == other;
        return isSame;
    }

    /** Whether the value of {@code name} is secret, for whatever reason. */
    public boolean isSecret(String name) {
        return isMarked(name) || holdsForAnyValue(name, classifier::isSecretByRules);
    }

    /** As {@link SecretClassifier#isSecretName}. */
    public boolean isSecretName(String name) {
        return holdsForAnyValue(name, classifier::isSecretName);
    }

    /** Whether {@code name} is secret regardless of {@code names.secret}: by {@code secret=true}, or by earlier values. */
    public boolean isMarked(String name) {
        String property = RecordKind.propertyOf(name);
        return (isStillSecret(name) || markedByWrite.contains(property)) && !revealed.contains(property);
    }

    /** As {@link SecretClassifier#isEncrypted}. */
    public boolean isEncrypted(String name) {
        return classifier.isEncrypted(name);
    }

    /** As {@link SecretClassifier#isStillSecret}. */
    public boolean isStillSecret(String name) {
        return stillSecret.computeIfAbsent(name, it -> holdsForAnyValue(it, classifier::isStillSecret));
    }

    /** The names that are no longer secret after the write, because it has {@code secret=false}. */
    public Set<String> revealed() {
        return revealed;
    }
}
