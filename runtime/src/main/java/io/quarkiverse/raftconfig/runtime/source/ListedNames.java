package io.quarkiverse.raftconfig.runtime.source;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;

/**
 * Says which stored names a {@link RaftConfigSource} lists. A lookup also finds the others.
 *
 * @param owners the {@link PropertyOwners} whose names are listed; null for all
 * @param unmapped true for names that a mapping would reject as unknown. They are never listed
 */
public record ListedNames(@Nullable Set<String> owners, Predicate<String> unmapped) {
    boolean includeOwnerOf(String name) {
        return owners == null || owners.contains(PropertyOwners.of(name));
    }

    /** The properties of the {@link #owners}. It skips those of each other application with one lookup. */
    Map<String, Property> ofOwners(NavigableMap<String, Property> properties) {
        if (owners == null) {
            return properties;
        }
        Map<String, Property> owned = new HashMap<>();
        Map.Entry<String, Property> next = properties.ceilingEntry("");
        while (next != null) {
            String name = next.getKey();
            if (includeOwnerOf(name)) {
                owned.put(name, next.getValue());
                next = properties.higherEntry(name);
            } else {
                next = properties.higherEntry(PropertyOwners.afterProfileOf(name));
            }
        }
        return owned;
    }
}
