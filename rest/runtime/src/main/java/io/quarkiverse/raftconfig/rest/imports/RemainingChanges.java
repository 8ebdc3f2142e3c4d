package io.quarkiverse.raftconfig.rest.imports;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * The changes of an import that have not been left out yet. A file can have tens of thousands of changes, and as many reasons
 * to leave some out, so the changes below a name are found without looking at the others.
 */
final class RemainingChanges {
    /** Between a name and its profile in a key. It is sorted before each character of a valid name. */
    private static final char SEPARATOR = '\0';

    private final Map<String, Integer> positions = new HashMap<>();
    private final NavigableMap<String, Change> byName = new TreeMap<>();
    /** The key is the name without its profile, the separator, and the whole name. */
    private final NavigableMap<String, Change> byPlainName = new TreeMap<>();

    RemainingChanges(List<Change> changes) {
        for (Change change : changes) {
            positions.put(change.name(), positions.size());
            byName.put(change.name(), change);
            byPlainName.put(plainKey(change), change);
        }
    }

    private static String plainKey(Change change) {
        return ParsedName.of(change.name()).withoutProfile() + SEPARATOR + change.name();
    }

    /** In their first order, like all lists of this class. */
    List<Change> all() {
        return inOrder(byName.values().stream());
    }

    /** The change of this name, if it is left. */
    List<Change> named(String name) {
        return Stream.ofNullable(byName.get(name)).toList();
    }

    /** Those of {@code part} and of the names below it, with any profile. All if {@code part} is empty. */
    List<Change> below(String part) {
        return part.isEmpty() ? all() : inOrder(ranges(part).flatMap(Collection::stream));
    }

    /** As {@link #below(String)}, but only those with this profile. */
    List<Change> below(String part, String profile) {
        String name = ParsedName.withProfile(profile, part);
        return inOrder(Stream.of(named(name), continuing(byName, name, '.'), continuing(byName, name, '['))
                .flatMap(Collection::stream));
    }

    boolean hasBelow(String part) {
        return part.isEmpty() ? !byName.isEmpty() : ranges(part).anyMatch(it -> !it.isEmpty());
    }

    /** {@code part}, or the nearest name around it below which there are changes; empty if there is none. */
    String nearestWithChanges(String part) {
        String nearest = part;
        while (!nearest.isEmpty() && !hasBelow(nearest)) {
            nearest = ParsedName.of(nearest).around();
        }
        return nearest;
    }

    /** @return false if it was left out before */
    boolean remove(Change change) {
        byPlainName.remove(plainKey(change));
        return byName.remove(change.name()) != null;
    }

    private Stream<Collection<Change>> ranges(String part) {
        return Stream.of(SEPARATOR, '.', '[').map(next -> continuing(byPlainName, part, next));
    }

    private static Collection<Change> continuing(NavigableMap<String, Change> changes, String beginning, char next) {
        return changes.subMap(beginning + next, beginning + (char) (next + 1)).values();
    }

    private List<Change> inOrder(Stream<Change> changes) {
        return changes.sorted(Comparator.comparing(it -> Objects.requireNonNull(positions.get(it.name())))).toList();
    }
}
