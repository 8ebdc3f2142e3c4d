package io.quarkiverse.raftconfig.properties.state;

import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;

/**
 * The properties as they would be after changes that nobody has made, so that a write can be checked. It has no history, and
 * no cache takes it for a state that the node has applied.
 *
 * @param revision of the last of these changes
 */
public record HypotheticalState(TreePMap<String, Property> properties, long revision) implements ApplicationState {
    public static final HypotheticalState EMPTY = new HypotheticalState(TreePMap.empty(), 0);

    @Override
    public @Nullable Property find(String name) {
        return properties.get(name);
    }

    public Stream<String> names() {
        return properties.keySet().stream();
    }

    /** After one more revision. It is the latest one, which decides between the two forms of a list. */
    public HypotheticalState after(List<Change> changes) {
        long next = revision + 1;
        TreePMap<String, Property> changed = properties;
        for (Change change : changes) {
            String name = change.name();
            changed = change.value() == null ? changed.minus(name)
                    : changed.plus(name, new Property(name, change.value(), next, next, 1, "", Instant.EPOCH, null));
        }
        return new HypotheticalState(changed, next);
    }

    /** The names, with their profiles, whose properties are not the same in one of {@code others}. */
    public Set<String> differences(Stream<HypotheticalState> others) {
        // By identity: to compare states would take long.
        Set<Map<String, Property>> compared = Collections.newSetFromMap(new IdentityHashMap<>());
        compared.add(properties);
        Set<String> names = new HashSet<>();
        others.map(HypotheticalState::properties).filter(compared::add).forEach(other -> {
            properties.values().stream().filter(it -> !it.equals(other.get(it.name()))).forEach(it -> names.add(it.name()));
            other.keySet().stream().filter(name -> !properties.containsKey(name)).forEach(names::add);
        });
        return names;
    }

    /** With the property called {@code name} as {@code other} has it. */
    public HypotheticalState with(String name, HypotheticalState other) {
        Property property = other.find(name);
        return new HypotheticalState(property == null ? properties.minus(name) : properties.plus(name, property), revision);
    }

    /** Without values. */
    @Override
    public String toString() {
        return "HypotheticalState[revision " + revision + "]";
    }
}
