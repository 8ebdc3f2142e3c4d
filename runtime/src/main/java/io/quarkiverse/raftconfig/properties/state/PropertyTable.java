package io.quarkiverse.raftconfig.properties.state;

import java.util.Collection;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Property;

/**
 * All properties at one revision. Immutable.
 *
 * @param namesRevision the last revision that added or removed a name; 0 for none
 * @param sizeBytes the sum of {@link PublishedState#sizeBytes(Property)} of all
 * @param hash the sum of {@link StateHash#of(Property)} of all
 */
record PropertyTable(long revision, long namesRevision, TreePMap<String, Property> byName, long sizeBytes, long hash) {

    static final PropertyTable EMPTY = new PropertyTable(0, 0, TreePMap.empty(), 0, 0);

    static PropertyTable of(long revision, long namesRevision, TreePMap<String, Property> byName) {
        Collection<Property> all = byName.values();
        return new PropertyTable(revision, namesRevision, byName, all.stream().mapToLong(PublishedState::sizeBytes).sum(),
                all.stream().mapToLong(StateHash::of).sum());
    }

    /** The same, after revisions up to {@code newest} that have changed none of these properties. */
    PropertyTable upTo(long newest) {
        return new PropertyTable(newest, namesRevision, byName, sizeBytes, hash);
    }

    /** After {@code revision} has changed a property; {@code now} is null if that has removed it. */
    PropertyTable with(long revision, String name, @Nullable Property now) {
        Property before = byName.get(name);
        return new PropertyTable(revision, (before == null) == (now == null) ? namesRevision : revision,
                now == null ? byName.minus(name) : byName.plus(name, now),
                sizeBytes + PublishedState.sizeBytes(now) - PublishedState.sizeBytes(before),
                hash + StateHash.of(now) - StateHash.of(before));
    }
}
