package io.quarkiverse.raftconfig.runtime.source;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ApplicationState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;

/**
 * One read of a live value, by one thread. All lookups use the same state, and are recorded. So it is known which later changes
 * can affect the value, also through expressions in the application's own configuration.
 */
final class LiveValueRead {
    private final @Nullable Predicate<String> names;
    /** Null for a hypothetical state: no other state is later than that. */
    private final StateWithTrial.@Nullable Version version;
    /** Null unless the application itself reads, while a bean is created. */
    private final @Nullable RecordedInputs inputs;
    /** The recorded lookups and their results. */
    private final Map<String, Optional<Property>> seen = new TreeMap<>();
    /** Null after the read, to free the memory. */
    private @Nullable ApplicationState state;

    LiveValueRead(StateWithTrial state) {
        this(state, null);
    }

    /** @param names the only ones that this read finds; null for all */
    LiveValueRead(ApplicationState state, @Nullable Predicate<String> names) {
        this(state, names, null);
    }

    LiveValueRead(ApplicationState state, @Nullable Predicate<String> names, @Nullable RecordedInputs inputs) {
        this.inputs = inputs;
        this.state = state;
        this.names = names;
        this.version = state instanceof StateWithTrial stateWithTrial ? stateWithTrial.version() : null;
    }

    @Nullable
    Property find(String name) {
        Property stored = state().find(name);
        Property property = stored != null && (names == null || names.test(name)) ? stored : null;
        seen.put(name, Optional.ofNullable(property));
        if (inputs != null) {
            inputs.lookedUp(name, state());
        }
        return property;
    }

    /** The reader lists the names below {@code prefix}. */
    void lists(String prefix) {
        if (inputs != null) {
            inputs.listed(prefix, state());
        }
    }

    boolean isOfApplication() {
        return inputs != null;
    }

    Set<String> lookedUp() {
        return seen.keySet();
    }

    void end() {
        state = null;
    }

    /** Whether the same read of {@code later} could give another result. A list or a map also depends on the names. */
    boolean isOutdatedBy(StateWithTrial later) {
        return version != null && version.isBefore(later.version())
                && (!version.hasNamesOf(later.version()) || !changed(later).isEmpty());
    }

    boolean findsAllNames() {
        return names == null;
    }

    boolean isEarlierThan(LiveValueRead other) {
        return version != null && other.version != null && version.isBefore(other.version);
    }

    /** The names of the properties that were read and have changed in {@code later}. */
    List<String> changed(StateWithTrial later) {
        return seen.entrySet().stream().filter(it -> !it.getValue().equals(Optional.ofNullable(later.find(it.getKey()))))
                .map(Map.Entry::getKey).toList();
    }

    /** The names, without profiles, for which this read has found something else than {@code earlier}. */
    Set<String> changedSince(LiveValueRead earlier) {
        return seen.keySet().stream().filter(name -> !value(name).equals(earlier.value(name)))
                .map(name -> ParsedName.of(name).withoutProfile()).collect(Collectors.toSet());
    }

    private Optional<String> value(String name) {
        return seen.getOrDefault(name, Optional.empty()).map(Property::value);
    }

    ApplicationState state() {
        if (state == null) {
            throw new IllegalStateException("this read has ended");
        }
        return state;
    }
}
