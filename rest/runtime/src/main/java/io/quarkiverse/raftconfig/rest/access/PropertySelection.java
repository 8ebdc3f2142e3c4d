package io.quarkiverse.raftconfig.rest.access;

import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;

/**
 * The property names that a list or a watch shows, by its prefix and the rights of its caller.
 *
 * @param filter for the names with the prefix; null if it has them all
 * @param owners of these names, as in {@link PropertyOwners}; null for any
 */
public record PropertySelection(String prefix, @Nullable Predicate<String> filter, @Nullable Set<String> owners) {
    /** All names with this prefix. */
    public static PropertySelection of(String prefix) {
        String owner = PropertyOwners.ofPrefix(prefix);
        return new PropertySelection(prefix, null, owner == null ? null : Set.of(owner));
    }

    /** Only the names that have {@code part} after the prefix, in upper or lower case; all if it is null or empty. */
    public PropertySelection containing(@Nullable String part) {
        if (part == null || part.isEmpty()) {
            return this;
        }
        String wanted = part.toLowerCase(Locale.ROOT);
        return new PropertySelection(prefix,
                name -> has(name) && name.substring(prefix.length()).toLowerCase(Locale.ROOT).contains(wanted), owners);
    }

    /** {@code state} with a history that goes back as far as it does for these names. */
    public ClientVisibleState narrow(ClientVisibleState state) {
        return owners == null ? state : state.narrowedTo(owners);
    }

    public boolean has(String name) {
        return name.startsWith(prefix) && (filter == null || filter.test(name));
    }

    /** Whether it may leave out names that have the prefix. */
    public boolean isFiltered() {
        return filter != null;
    }

    public boolean hasAllNames() {
        return prefix.isEmpty() && filter == null;
    }
}
