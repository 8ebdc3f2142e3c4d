package io.quarkiverse.raftconfig.rest.access;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The property names that a list or a watch shows, by its prefix and the rights of its caller.
 *
 * @param filter for the names with the prefix; null if the caller may read them all
 */
public record PropertySelection(String prefix, @Nullable Predicate<String> filter) {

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
