package io.quarkiverse.raftconfig.source;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.state.PublishedState;

/**
 * One read of a live value, by one thread. All lookups use the same state, and are recorded. So it is known which later changes
 * can affect the value, also through expressions in the application's own configuration.
 */
final class Reading {
    private final @Nullable Predicate<String> names;
    private final int repairs;
    private final long lastApplied;
    private final long namesRevision;
    /** The recorded lookups and their results. */
    private final Map<String, Optional<Property>> seen = new TreeMap<>();
    /** Null after the read, to free the memory. */
    private @Nullable PublishedState state;

    Reading(PublishedState state) {
        this(state, null);
    }

    /** @param names the only ones that this read finds; null for all */
    Reading(PublishedState state, @Nullable Predicate<String> names) {
        this.state = state;
        this.names = names;
        this.repairs = state.repairs();
        this.lastApplied = state.lastApplied();
        this.namesRevision = state.namesRevision();
    }

    @Nullable
    Property find(String name) {
        Property stored = state().find(name);
        Property property = stored != null && (names == null || names.test(name)) ? stored : null;
        seen.put(name, Optional.ofNullable(property));
        return property;
    }

    void end() {
        state = null;
    }

    /** Whether the same read of {@code later} could give another result. A list or a map also depends on the names. */
    boolean isOutdatedBy(PublishedState later) {
        if (later.repairs() != repairs) {
            return later.repairs() > repairs;
        }
        return later.lastApplied() > lastApplied && (later.namesRevision() != namesRevision || !changed(later).isEmpty());
    }

    boolean findsAllNames() {
        return names == null;
    }

    boolean isEarlierThan(Reading other) {
        return other.repairs == repairs ? lastApplied < other.lastApplied : repairs < other.repairs;
    }

    /** The names of the properties that were read and have changed in {@code later}. */
    List<String> changed(PublishedState later) {
        return seen.entrySet().stream().filter(it -> !it.getValue().equals(later.get(it.getKey())))
                .map(Map.Entry::getKey).toList();
    }

    PublishedState state() {
        if (state == null) {
            throw new IllegalStateException("this read has ended");
        }
        return state;
    }
}
