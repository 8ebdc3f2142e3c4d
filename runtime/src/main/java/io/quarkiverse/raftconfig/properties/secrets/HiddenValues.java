package io.quarkiverse.raftconfig.properties.secrets;

import java.util.Collection;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;

/**
 * Decides which values no client may see, whether they are current, earlier, planned or proposed. These are the stored secrets,
 * and the values that were readable before their name became secret. Immutable.
 *
 * <pre>
 * revision   1            2             3
 * write      readable     secret=true   secret=false
 * hidden     from 2 on    yes           no
 * </pre>
 *
 * The current value of a property stays readable until it is replaced, because clients read it.
 */
public final class HiddenValues {
    private final NameRules names;
    private final PublishedState state;
    private final SecretClassifier classifier;
    /** By property, the last revision that has encrypted it or its plan. Followers have the history, but no marks. */
    private final TreePMap<String, Long> lastEncrypted;

    private HiddenValues(NameRules names, PublishedState state, TreePMap<String, Long> lastEncrypted) {
        this.names = names;
        this.state = state;
        this.classifier = new SecretClassifier(names, state);
        this.lastEncrypted = lastEncrypted;
    }

    /** Reads the whole history. */
    public static HiddenValues in(PublishedState state, NameRules names) {
        return new HiddenValues(names, state, with(TreePMap.empty(), state.history().newestFirst()));
    }

    /** The same for {@code other}, unless this one is of a later state. It reads only the new revisions. */
    HiddenValues advancedTo(PublishedState other) {
        if (other.repairs() < state.repairs() || (other.repairs() == state.repairs() && other.revision() <= state.revision())) {
            return this;
        }
        return other.repairs() == state.repairs() && other.history().reaches(state.revision())
                ? new HiddenValues(names, other, with(lastEncrypted, other.history().after(state.revision())))
                : in(other, names);
    }

    private static TreePMap<String, Long> with(TreePMap<String, Long> known, Collection<Revision> revisions) {
        TreePMap<String, Long> all = known;
        for (Revision revision : revisions) {
            for (PropertyChange change : revision.changes()) {
                Property written = change.after();
                if (written != null && EncryptedValue.isEncrypted(written.value())) {
                    String name = RecordKind.propertyOf(change.name());
                    all = all.plus(name, Math.max(revision.revision(), all.getOrDefault(name, 0L)));
                }
            }
        }
        return all;
    }

    public NameRules names() {
        return names;
    }

    /** False for null. */
    public boolean include(@Nullable Property stored) {
        return stored != null && (SecretClassifier.isStoredSecret(stored, names) || isFromBeforeSecret(stored));
    }

    /** False for the plan of a removal. */
    public boolean include(PlannedChange plan) {
        String value = plan.value();
        return value != null && (SecretClassifier.isStoredSecret(plan.name(), value, names)
                || isFromBeforeSecret(plan.name(), value, plan.revision()));
    }

    /** Whether some values of the property may be hidden, so that a response must not reveal whether two are equal. */
    public boolean concern(String name) {
        return names.isSecret(name) || lastEncrypted.containsKey(name) || classifier.isStillSecret(name, null);
    }

    /** Whether a record of any kind has a value in clear text, and its name has become secret since. */
    public boolean isFromBeforeSecret(Property stored) {
        return RecordKind.of(stored.name()).encryption == RecordKind.Encryption.AS_PROPERTY
                && !EncryptedValue.isEncrypted(stored.value())
                && isFromBeforeSecret(RecordKind.propertyOf(stored.name()), stored.value(), stored.revision());
    }

    private boolean isFromBeforeSecret(String name, String value, long revision) {
        Property current = state.find(name);
        if (current != null && current.revision() == revision && current.value().equals(value)) {
            return false;
        }
        return revision < lastEncrypted.getOrDefault(name, 0L) || classifier.isStillSecret(name, value);
    }
}
