package io.quarkiverse.raftconfig.rest.cluster;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;

/**
 * Finds the properties whose value or plan contains a password, and is not secret. Consoles ask for the status all the time,
 * so it searches only the values that have changed since the last call. Thread-safe.
 */
final class ReadablePasswords {
    private final NameRules rules;
    private final SortedSet<String> names = new TreeSet<>();
    private long revision;
    private int repairs = -1;

    ReadablePasswords(NameRules rules) {
        this.rules = rules;
    }

    /** Their names in {@code state}, or in a later state that was already searched. */
    synchronized List<String> in(ClientVisibleState state) {
        if (state.repairs() > repairs || (state.repairs() == repairs && state.revision() > revision)) {
            if (state.repairs() == repairs && state.reaches(revision)) {
                search(state.changedAfter(revision), state);
            } else {
                names.clear();
                search(state.table().properties().keySet(), state);
            }
            revision = state.revision();
            repairs = state.repairs();
        }
        Stream<String> planned = state.plans().stream().filter(it -> isReadablePassword(it.name(), it.value()))
                .map(PlannedChange::name);
        return Stream.concat(names.stream(), planned).distinct().sorted().toList();
    }

    private boolean isReadablePassword(String name, @Nullable String value) {
        return value != null && EmbeddedPasswords.areIn(value) && !SecretClassifier.isStoredSecret(name, value, rules);
    }

    private void search(Collection<String> changed, ClientVisibleState state) {
        for (String name : changed) {
            Property property = state.find(name);
            if (property != null && isReadablePassword(name, property.value())) {
                names.add(name);
            } else {
                names.remove(name);
            }
        }
    }
}
