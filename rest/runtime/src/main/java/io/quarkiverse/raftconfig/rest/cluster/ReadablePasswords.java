package io.quarkiverse.raftconfig.rest.cluster;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;

/**
 * Finds the properties whose value contains a password, and is not secret. Consoles ask for the status all the time, so it
 * searches only the values that have changed since the last call. Thread-safe.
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
        return List.copyOf(names);
    }

    private void search(Collection<String> changed, ClientVisibleState state) {
        for (String name : changed) {
            Property property = state.find(name);
            if (property != null && EmbeddedPasswords.areIn(property.value())
                    && !SecretClassifier.isStoredSecret(property, rules)) {
                names.add(name);
            } else {
                names.remove(name);
            }
        }
    }
}
