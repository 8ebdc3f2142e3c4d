package io.quarkiverse.raftconfig.runtime.live;

import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * The names that one place has looked up in the configuration of static initialization. If it keeps asking for new ones, it
 * counts for all names that begin like these, so that the memory is limited and no lookup is forgotten. One thread at a time
 * may change it, while others read it.
 */
final class EarlyLookups {
    private static final int NAMES_MAX = 10_000;

    private final String place;
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    /** What the names that did not fit have in common; null if all did. */
    private volatile @Nullable String prefixOfOthers;
    private volatile boolean areOfListing;

    EarlyLookups(String place) {
        this.place = place;
    }

    String place() {
        return place;
    }

    void add(String name) {
        if (names.size() < NAMES_MAX) {
            names.add(name);
        } else {
            String prefix = prefixOfOthers;
            prefixOfOthers = prefix == null ? name : commonPrefix(prefix, name);
        }
    }

    private static String commonPrefix(String one, String other) {
        int length = Arrays.mismatch(one.toCharArray(), other.toCharArray());
        return length < 0 ? one : one.substring(0, length);
    }

    /** The place reads whichever name is listed. That does not show what it uses, so it counts for no name. */
    void markAsListing() {
        areOfListing = true;
        names.clear();
        prefixOfOthers = null;
    }

    boolean areOfListing() {
        return areOfListing;
    }

    boolean include(String name) {
        String prefix = prefixOfOthers;
        return names.contains(name) || (prefix != null && name.startsWith(prefix));
    }

    /** Whether the place may have read {@code name}, or a list of which it is an element. */
    boolean concern(String name) {
        return include(name) || ParsedName.of(name).listsAround().stream().anyMatch(names::contains);
    }
}
