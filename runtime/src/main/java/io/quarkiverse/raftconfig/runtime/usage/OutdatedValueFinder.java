package io.quarkiverse.raftconfig.runtime.usage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.NamePattern;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.smallrye.config.ConfigValue;

/**
 * Finds the places on this instance that keep an older value until a restart. Such a place has the values of one state: that of
 * the start, or that in which its bean was created. Values are only compared on request. Thread-safe.
 */
public final class OutdatedValueFinder {

    private final Schema schema;
    private final PropertyDependents dependents;
    private final PropertyReaderFinder readers;
    private final WaitingNames waiting;
    private final ConfigReadTracker tracker;
    private final HypotheticalConfig config;
    private final HypotheticalState atStart;
    private final Supplier<StateWithTrial> state;

    /** By class, the beans that have not been created yet. */
    private final Map<String, List<BooleanSupplier>> missing = new HashMap<>();
    /** By class, the states in which its beans were created. */
    private final Map<String, List<HypotheticalState>> created = new ConcurrentHashMap<>();
    private @Nullable StateWithTrial last;

    /** @param state that the application sees now */
    public OutdatedValueFinder(Schema schema, PropertyDependents dependents, PropertyReaderFinder readers,
            WaitingNames waiting, ConfigReadTracker tracker,
            HypotheticalConfig config,
            Supplier<StateWithTrial> state) {
        this.schema = schema;
        this.dependents = dependents;
        this.readers = readers;
        this.waiting = waiting;
        this.tracker = tracker;
        this.config = config;
        this.atStart = readers.stateAtStart();
        this.state = state;
    }

    /** The classes whose beans keep the values of the time at which they are created. */
    public Set<String> keepingClasses() {
        if (readers.holdsNames()) {
            // They get the values of the start.
            return Set.of();
        }
        return schema.declarations().stream().filter(it -> it.has(DeclarationTrait.INJECTED) && !it.live())
                .map(PropertyDeclaration::declaredIn)
                .collect(Collectors.toSet());
    }

    /**
     * Called at the end of the start. Other classes count as having the values of the start.
     *
     * @param beans for some of the {@link #keepingClasses}, whether each of its beans exists
     */
    public synchronized void watchCreations(Map<String, List<BooleanSupplier>> beans) {
        beans.forEach((type, creations) -> {
            missing.put(type, new ArrayList<>(creations));
            created.put(type, List.of());
        });
        noteCreated(() -> atStart);
        last = state.get();
    }

    /** Called after each change. A bean that is new since the last call has the values that were stored before this change. */
    public synchronized void changed(StateWithTrial now) {
        StateWithTrial before = last;
        if (before != null && !missing.isEmpty()) {
            noteCreated(before.committed().seen()::hypothetical);
            last = missing.isEmpty() ? null : now;
        }
    }

    /** A dry run, and the response to a write, ask before {@link #changed} is called. */
    private synchronized void noteCreatedSinceLastChange() {
        StateWithTrial before = last;
        if (before != null) {
            noteCreated(before.committed().seen()::hypothetical);
        }
    }

    private void noteCreated(Supplier<HypotheticalState> state) {
        HypotheticalState then = null;
        for (Map.Entry<String, List<BooleanSupplier>> type : missing.entrySet()) {
            if (type.getValue().removeIf(BooleanSupplier::getAsBoolean)) {
                then = then == null ? state.get() : then;
                created.merge(type.getKey(), List.of(then), (one, more) -> Stream.concat(one.stream(), more.stream()).toList());
            }
        }
        missing.values().removeIf(List::isEmpty);
    }

    /**
     * For each property of which an older value is in use, the places that use it. May block.
     *
     * @param names those that are wanted, without profiles
     */
    public SortedMap<String, SortedSet<String>> find(Predicate<String> names) {
        HypotheticalState now = after(List.of());
        SortedMap<String, SortedSet<String>> found = new TreeMap<>();
        for (String name : changed(now)) {
            SortedSet<String> places = names.test(name) ? places(name, () -> now) : Collections.emptySortedSet();
            if (!places.isEmpty()) {
                found.put(name, places);
            }
        }
        waiting.now().forEach((stored, place) -> {
            String name = ParsedName.of(stored).withoutProfile();
            if (names.test(name)) {
                found.computeIfAbsent(name, _ -> new TreeSet<>()).add(place);
            }
        });
        return found;
    }

    public WaitingNames waiting() {
        return waiting;
    }

    /**
     * The properties whose values are not those of the start, also live ones, without profiles. May block.
     *
     * @param stored the wanted names, with profiles
     */
    public Stream<String> changedSinceStart(Predicate<String> stored) {
        HypotheticalState now = after(List.of());
        return now.differences(Stream.of(atStart)).stream().filter(stored).map(it -> ParsedName.of(it).withoutProfile())
                .distinct().filter(name -> differs(name, atStart, false, now));
    }

    /** The stored properties that the application would see after {@code changes}. */
    public HypotheticalState after(List<Change> changes) {
        return state.get().committed().after(changes);
    }

    /**
     * The places that have another value of {@code name} than that in {@code stored}. May block.
     *
     * @param name without a profile
     */
    public SortedSet<String> places(String name, Supplier<HypotheticalState> stored) {
        dependents.refresh();
        noteCreatedSinceLastChange();
        SortedSet<String> places = new TreeSet<>();
        for (PropertyReader reader : readers.of(name)) {
            switch (reader) {
                case PropertyReader.Keeping keeping -> {
                    if (hasOtherValue(keeping, name, stored.get())) {
                        places.add(keeping.place());
                    }
                }
                case PropertyReader.MayKeep(String read, KeptValues kept) -> {
                    if (differs(compared(read, name), kept.seen(), false, stored.get())) {
                        places.add(kept.place());
                    }
                }
                case PropertyReader.Anonymous _,PropertyReader.Early _ -> {
                }
            }
        }
        return places;
    }

    /** The names of which a place may have another value than that in {@code now}. */
    private Set<String> changed(HypotheticalState now) {
        Stream<HypotheticalState> kept = Stream
                .of(Stream.of(atStart), created.values().stream().flatMap(List::stream),
                        readers.keptValues().map(KeptValues::seen))
                .flatMap(it -> it);
        // Code may have read a value that was written after the start and removed again.
        return Stream.concat(now.differences(kept).stream().map(it -> ParsedName.of(it).withoutProfile()),
                tracker.readFromStoreSinceStart()).collect(Collectors.toSet());
    }

    /** A name with wildcards has no value, so the written name stands for it. */
    private static String compared(String read, String written) {
        return NamePattern.isWild(read) ? written : read;
    }

    private boolean hasOtherValue(PropertyReader.Keeping keeping, String name, HypotheticalState now) {
        String compared = compared(keeping.name(), name);
        PropertyDeclaration place = keeping.declaration();
        if (place == null) {
            return differs(compared, atStart, true, now);
        }
        List<PropertyDeclaration> declared = schema.declarationsOf(keeping.name()).stream().filter(it -> !it.isExpression())
                .toList();
        // Quarkus has built its mappings during the start, so a later read of a setting was made by other code.
        boolean mayReadLater = declared.size() == 1 && !(place.mapped() && place.has(DeclarationTrait.OPENED));
        boolean hasLastRead = !readers.holdsNames() && declared.stream().noneMatch(PropertyDeclaration::live)
                && tracker.readsSinceStart(compared) <= (mayReadLater ? 1 : 0);
        return statesOf(place).stream().anyMatch(then -> differs(compared, then, hasLastRead, now));
    }

    private List<HypotheticalState> statesOf(PropertyDeclaration place) {
        List<HypotheticalState> ofBeans = place.mapped() || place.member().endsWith("()") ? null
                : created.get(place.declaredIn());
        return ofBeans == null ? List.of(atStart) : ofBeans;
    }

    /**
     * Compares through the configuration, so that profiles and other sources count.
     *
     * @param hasLastRead whether the place has the value that was read last. That is more exact: the state may have changed
     *        while the application started
     */
    private boolean differs(String name, HypotheticalState then, boolean hasLastRead, HypotheticalState now) {
        ConfigValue value = config.showing(now, () -> config.value(name));
        if (hasLastRead && tracker.names().contains(name)) {
            return tracker.lastReadDiffers(name, value);
        }
        return !Objects.equals(value.getValue(), config.showing(then, () -> config.value(name)).getValue());
    }
}
