package io.quarkiverse.raftconfig.properties.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;

/** The properties at one revision, present or past: all, or those with a prefix. Immutable. */
public record ConfigTable(long revision, NavigableMap<String, Property> properties) implements ConfigSnapshot {
    @Override
    public Optional<Property> get(String name) {
        return Optional.ofNullable(properties.get(name));
    }

    /** Only the properties whose name begins with {@code prefix}. */
    public ConfigTable below(String prefix) {
        return new ConfigTable(revision, below(prefix, properties));
    }

    /** The same table after {@code changes}. */
    public ConfigTable after(Collection<PropertyChange> changes) {
        TreePMap<String, Property> changed = persistent();
        for (PropertyChange change : changes) {
            Property property = change.after();
            changed = property == null ? changed.minus(change.name()) : changed.plus(change.name(), property);
        }
        return new ConfigTable(revision, changed);
    }

    /** The table that clients see of the {@code stored} records. */
    static ConfigTable visible(long revision, TreePMap<String, Property> stored) {
        return new ConfigTable(revision, without(stored, kind -> kind.visibility == RecordKind.Visibility.HIDDEN));
    }

    /** The {@code stored} records without the internal ones of these {@code kinds}. */
    static TreePMap<String, Property> without(TreePMap<String, Property> stored, Predicate<RecordKind> kinds) {
        List<Property> internal = RecordKind.internalIn(stored, kinds);
        return internal.isEmpty() ? stored : stored.minusAll(internal.stream().map(Property::name).toList());
    }

    /** The properties as a persistent map. They are copied only if this table is a part of a state. */
    TreePMap<String, Property> persistent() {
        return properties instanceof TreePMap<String, Property> tree ? tree : TreePMap.from(properties);
    }

    /** The part of {@code all} whose names begin with {@code prefix}: no name has the largest character. */
    static <V> NavigableMap<String, V> below(String prefix, NavigableMap<String, V> all) {
        return all.subMap(prefix, true, prefix + Character.MAX_VALUE, false);
    }

    /** The properties whose names begin with one of {@code prefixes}. It allocates little if there are none, as is usual. */
    public static List<Property> belowAny(List<String> prefixes, NavigableMap<String, Property> all) {
        List<Property> found = new ArrayList<>();
        for (String prefix : prefixes) {
            if (hasBelow(prefix, all)) {
                found.addAll(below(prefix, all).values());
            }
        }
        return found;
    }

    public static boolean hasBelow(String prefix, NavigableMap<String, Property> all) {
        String first = all.ceilingKey(prefix);
        return first != null && first.startsWith(prefix);
    }

    /**
     * The first properties whose name begins with {@code prefix}, in the order of names.
     *
     * @param after the name before the first; null to begin with the first
     */
    public List<Property> page(String prefix, @Nullable String after, int limit) {

        return after(prefix, after).limit(limit).collect(Collectors.toCollection(ArrayList::new));
    }

    /** As {@link #page}, without a limit. */
    public Stream<Property> after(String prefix, @Nullable String after) {
        NavigableMap<String, Property> all = below(prefix, properties);
        return (after == null ? all : all.tailMap(after, false)).values().stream();
    }
}
