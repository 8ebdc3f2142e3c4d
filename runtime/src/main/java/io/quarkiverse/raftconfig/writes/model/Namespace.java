package io.quarkiverse.raftconfig.writes.model;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.CollectionForms;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;

/**
 * The one namespace of an embedded store (docs/design/config-source.md). A name without a profile means the property that the
 * embedding application reads under that name. For {@code orders}:
 *
 * <pre>
 * stored              x means
 * %orders.x           %orders.x
 * %orders.x and x     %orders.x
 * x, or nothing       x, unless it is a new setting
 * </pre>
 *
 * In any other store, and for an application without a name, each name means itself.
 */
public record Namespace(NameRules names, CollectionForms forms, ClientVisibleState state) {

    /** @param forms only asked for if there are two layers */
    public static Namespace of(NameRules names, Supplier<CollectionForms> forms, ClientVisibleState state) {
        return new Namespace(names, names.embedding().application() == null ? CollectionForms.LISTS : forms.get(), state);
    }

    /** {@code state} with a history that goes back as far as it does for the shared and own properties together. */
    public static ClientVisibleState withBothLayers(NameRules names, ClientVisibleState state) {
        String application = names.embedding().application();
        return application == null ? state : state.narrowedTo(Set.of(PropertyOwners.SHARED, application));
    }

    /** The same namespace at an earlier {@code revision}; this one if the history does not have that. */
    public Namespace asOf(long revision) {
        ClientVisibleState both = withBothLayers(names, state);
        return revision >= 0 && revision < state.revision() && both.reaches(revision)
                ? new Namespace(names, forms, both.asOf(revision))
                : this;
    }

    /** The stored name that a read or a removal of {@code name} means. */
    public String stored(String name) {
        String own = names.embedding().own(name);
        return own != null && decides(own) ? own : name;
    }

    /** The stored name whose plan {@code name} means. */
    public String planned(String name) {
        String own = names.embedding().own(name);
        return own != null && state.planOf(own) != null ? own : name;
    }

    /**
     * The stored name that gets a new value for {@code name}. An own property that is only planned counts too. A new setting
     * becomes an own property, because other applications may have a pool or a client with the same name.
     */
    public String written(String name) {
        String own = names.embedding().own(name);
        return own != null && names.isOwnSetting(name) && !decides(name) && state.planOf(name) == null ? own
                : stored(planned(name));
    }

    public Optional<Property> get(String name) {
        return state.get(stored(name));
    }

    public List<Revision> history(String name) {
        return state.historyWithCauses(stored(name));
    }

    /** The properties below {@code prefix}, with the own ones in place of those that they hide. Sorted by stored name. */
    public List<Property> list(String prefix) {
        String own = prefix.isEmpty() ? null : names.embedding().own(prefix);
        return Stream.concat(Stream.ofNullable(own), Stream.of(prefix)).sorted().flatMap(it -> state.table().after(it, null))
                .filter(it -> !isHidden(it.name())).collect(Collectors.toCollection(ArrayList::new));
    }

    /** Whether the application reads an own property in place of the stored {@code name}. */
    public boolean isHidden(String name) {
        return !stored(name).equals(name);
    }

    /** Whether {@code name} is stored, or else its list, the other form of its list or map, or another name of its setting. */
    private boolean decides(String name) {
        NavigableMap<String, Property> all = state.table().properties();
        ParsedName parsed = ParsedName.of(name);
        if (!ConfigTable.hasBelow(name.substring(0, name.length() - parsed.withoutProfile().length()), all)) {
            return false;
        }
        return all.containsKey(name) || !forms.elementsOf(name, all).isEmpty()
                || !forms.wholesOf(name, all::containsKey).isEmpty()
                || parsed.listsAround().stream().anyMatch(list -> ConfigTable.hasBelow(list + "[0]", all))
                || names.namesOfSetting(name).stream().anyMatch(all::containsKey);
    }
}
