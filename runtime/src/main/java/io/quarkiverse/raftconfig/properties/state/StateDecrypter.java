package io.quarkiverse.raftconfig.properties.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;

/**
 * Decrypts the states of a node for its application. Values that can't be decrypted are left out. Only the newest state is
 * kept, and each is computed from the previous one, so that only changed values are decrypted. Thread-safe.
 */
public final class StateDecrypter {
    private final Function<Property, @Nullable String> reader;
    private volatile Newest newest = new Newest(PublishedState.EMPTY, DecryptedState.EMPTY);

    private record Newest(PublishedState stored, DecryptedState decrypted) {
    }

    /** @param reader returns the value of an encrypted property in clear text; null if it can't be decrypted here */
    public StateDecrypter(Function<Property, @Nullable String> reader) {
        this.reader = reader;
    }

    /** Returns {@code stored} in clear text, or a later state that was already requested. */
    public DecryptedState of(PublishedState stored) {
        Newest last = newest;
        return last.stored == stored ? last.decrypted : next(stored);
    }

    /** The same property in clear text; null if it can't be decrypted here. */
    public @Nullable Property read(Property property) {
        if (!EncryptedValue.isEncrypted(property.value())) {
            return property;
        }
        String value = reader.apply(property);
        return value == null ? null
                : new Property(property.name(), value, property.revision(), property.createdRevision(), property.version(),
                        property.modifiedBy(), property.modifiedAt(), property.comment());
    }

    private synchronized DecryptedState next(PublishedState stored) {
        if (stored.history().owners() != null) {
            throw new IllegalArgumentException("a narrowed state lacks changes that all later states must have");
        }
        Newest last = newest;
        if (stored.repairs() < last.stored.repairs()
                || (stored.repairs() == last.stored.repairs() && stored.lastApplied() <= last.stored.lastApplied())) {
            return last.decrypted;
        }
        boolean follows = stored.repairs() == last.stored.repairs() && stored.history().reaches(last.stored.revision());
        PublishedState decrypted = follows ? after(last, stored) : whole(stored);
        DecryptedState decryptedState = new DecryptedState(decrypted,
                decrypted == stored ? TreePMap.empty() : unreadable(last, stored, decrypted, follows));
        if (follows) {
            decryptedState.continueTable(last.decrypted, stored.history());
        }
        newest = new Newest(stored, decryptedState);
        return decryptedState;
    }

    /** @param follows whether the history shows all changes since {@code last} */
    private static TreePMap<String, DecryptedState.Unreadable> unreadable(Newest last, PublishedState stored,
            PublishedState decrypted,
            boolean follows) {
        TreePMap<String, DecryptedState.Unreadable> found = follows ? last.decrypted.unreadable : TreePMap.empty();
        for (String name : follows ? stored.history().changedAfter(last.stored.revision()) : stored.properties().keySet()) {
            Property property = stored.find(name);
            found = property != null && decrypted.find(name) == null && RecordKind.isProperty(name)
                    ? found.plus(name, new DecryptedState.Unreadable(property.revision(), last.decrypted.findShown(name)))
                    : found.minus(name);
        }
        return found;
    }

    private PublishedState after(Newest last, PublishedState stored) {
        Collection<Revision> since = stored.history().after(last.stored.revision());
        PublishedState before = last.decrypted.stored;
        if (before == last.stored && since.stream().noneMatch(StateDecrypter::hasEncrypted)) {
            return stored;
        }
        TreePMap<String, Property> properties = before.table.byName();
        long namesRevision = Math.max(before.namesRevision(), stored.namesRevision());
        List<Revision> read = since.stream().map(this::read).toList();
        for (Revision revision : read) {
            for (PropertyChange change : revision.changes()) {
                String name = change.name();
                if (properties.containsKey(name) != (change.after() != null)) {
                    // The stored name may not be new: this node may have had no key for the previous value.
                    namesRevision = revision.revision();
                }
                properties = change.after() == null ? properties.minus(name) : properties.plus(name, change.after());
            }
        }
        return stored.reading(properties, namesRevision, before.history().followedBy(read, stored.history()));
    }

    /** Decrypts all values: for the first state, and if the history has a gap since the last one. */
    private PublishedState whole(PublishedState stored) {
        if (!stored.hasEncryptedValues()) {
            return stored;
        }
        TreePMap<String, Property> properties = stored.table.byName();
        for (Property property : stored.properties().values()) {
            Property plain = read(property);
            if (!property.equals(plain)) {
                properties = plain == null ? properties.minus(property.name()) : properties.plus(property.name(), plain);
            }
        }
        History history = stored.history();
        List<Revision> read = history.newestFirst().stream().map(this::read).toList();
        // The names that can't be decrypted may differ from those of the last state, so the set of names counts as changed.
        return stored.reading(properties, stored.revision(), History.EMPTY.followedBy(read, history));
    }

    private Revision read(Revision revision) {
        List<PropertyChange> changes = new ArrayList<>();
        for (PropertyChange change : revision.changes()) {
            Property before = change.before() == null ? null : read(change.before());
            Property after = change.after() == null ? null : read(change.after());
            if (before != null || after != null) {
                changes.add(new PropertyChange(change.name(), before, after));
            }
        }
        return new Revision(revision.revision(), revision.by(), revision.at(), revision.comment(), changes);
    }

    static boolean hasEncrypted(Revision revision) {
        for (PropertyChange change : revision.changes()) {
            if (isEncrypted(change.before()) || isEncrypted(change.after())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isEncrypted(@Nullable Property property) {
        return property != null && EncryptedValue.isEncrypted(property.value());
    }
}
