package io.quarkiverse.raftconfig.properties.state;

import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * Finds the writes that end a trial: those of a tried property, or of another part of the same list or map.
 * <p>
 * A trial can outlast the history. So each call only looks at what was written since the last one. Not thread-safe.
 */
public final class TrialConflicts {
    private final Set<String> owners;
    private final NavigableSet<String> roots = new TreeSet<>();
    /** No write up to this revision conflicts. */
    private long checkedUpTo;
    private @Nullable ClientVisibleState lastChecked;

    /**
     * @param names of the tried properties
     * @param revision of the state to which their values apply
     */
    public TrialConflicts(Collection<String> names, long revision) {
        this.owners = PropertyOwners.ofAll(names);
        this.checkedUpTo = revision;
        names.forEach(name -> roots.add(ParsedName.of(name).root()));
    }

    /**
     * Whether such a write was made after the trial's revision. If the history no longer reaches the last call, it compares the
     * two states, and so misses a property that was added and removed again. Without an earlier state, any write counts.
     */
    public boolean existIn(ClientVisibleState now) {
        if (now.revision() > checkedUpTo && existSinceLastCall(now)) {
            return true;
        } else if (now.revision() >= checkedUpTo) {
            checkedUpTo = now.revision();
            lastChecked = now;
        }
        return false;
    }

    private boolean existSinceLastCall(ClientVisibleState now) {
        ClientVisibleState own = now.narrowedTo(owners);
        if (own.reaches(checkedUpTo)) {
            return own.changedAfter(checkedUpTo).stream().anyMatch(this::isPart);
        }
        return lastChecked == null || !partsIn(lastChecked).equals(partsIn(now));
    }

    private List<Property> partsIn(ClientVisibleState state) {
        return state.table().properties().values().stream().filter(it -> isPart(it.name())).toList();
    }

    private boolean isPart(String name) {
        String root = ParsedName.of(name).root();
        String below = roots.ceiling(root + ".");
        return ParsedName.of(root).beginnings().stream().anyMatch(roots::contains)
                || (below != null && below.startsWith(root + "."));
    }
}
