package io.quarkiverse.raftconfig.schema;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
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

import io.quarkiverse.raftconfig.name.LogLevel;
import io.quarkiverse.raftconfig.name.Name;
import io.quarkiverse.raftconfig.name.PropertyName;
import io.quarkiverse.raftconfig.source.SeenReads;
import io.quarkiverse.raftconfig.state.ImaginedState;
import io.quarkiverse.raftconfig.state.SeenState;
import io.smallrye.config.ConfigValue;

/**
 * Finds the places on this instance that still use an older value, and will until a restart. Such a place has the values of one
 * state: that of the start, or that in which its bean was created. Nothing is compared until somebody asks. Thread-safe.
 */
public final class OldValues {

    private final Schema schema;
    private final PropertyUses uses;
    private final SeenReads seen;
    private final ImaginedConfig config;
    private final ImaginedState atStart;
    private final Supplier<SeenState> state;

    /** By class, the beans that have not been created yet. */
    private final Map<String, List<BooleanSupplier>> missing = new HashMap<>();
    /** By class, the states in which its beans were created. */
    private final Map<String, List<ImaginedState>> created = new ConcurrentHashMap<>();
    private @Nullable SeenState last;

    /**
     * @param first the state that the application has read first
     * @param state that it sees now
     */
    public OldValues(Schema schema, PropertyUses uses, SeenReads seen, ImaginedConfig config, SeenState first,
            Supplier<SeenState> state) {
        this.schema = schema;
        this.uses = uses;
        this.seen = seen;
        this.config = config;
        this.atStart = first.imagined();
        this.state = state;
    }

    /** The classes whose beans keep what was injected into them. */
    public Set<String> keepingClasses() {
        return schema.declarations().stream().filter(it -> it.has(Trait.INJECTED) && !it.live()).map(Declaration::declaredIn)
                .collect(Collectors.toSet());
    }

    /**
     * Called at the end of the start. Other classes count as having the values of the start.
     *
     * @param beans for some of the {@link #keepingClasses}, whether each of its beans exists
     */
    public synchronized void follow(Map<String, List<BooleanSupplier>> beans) {
        beans.forEach((type, its) -> {
            missing.put(type, new ArrayList<>(its));
            created.put(type, List.of());
        });
        noteCreated(() -> atStart);
        last = state.get();
    }

    /** To be called after each change: a bean that is new now was created before it. */
    public synchronized void changed(SeenState now) {
        SeenState before = last;
        if (before != null && !missing.isEmpty()) {
            noteCreated(before::imagined);
            last = missing.isEmpty() ? null : now;
        }
    }

    private void noteCreated(Supplier<ImaginedState> state) {
        ImaginedState then = null;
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
        Readers readers = uses.readers();
        ImaginedState now = state.get().committed().seen().imagined();
        SortedMap<String, SortedSet<String>> found = new TreeMap<>();
        for (String name : changed(now)) {
            if (names.test(name) && LogLevel.category(name) == null) {
                SortedSet<String> places = Stream.concat(Stream.of(name), readers.of(name).stream())
                        .flatMap(reader -> places(name, reader, now, readers)).collect(Collectors.toCollection(TreeSet::new));
                if (!places.isEmpty()) {
                    found.put(name, places);
                }
            }
        }
        return found;
    }

    /** The names of which a place may have another value than that in {@code now}. */
    private Set<String> changed(ImaginedState now) {
        Set<String> changed = new HashSet<>();
        // By identity: to compare states would take long.
        Set<ImaginedState> kept = Collections.newSetFromMap(new IdentityHashMap<>());
        kept.add(atStart);
        created.values().forEach(kept::addAll);
        for (ImaginedState then : kept) {
            addOthers(then, now, changed);
            addOthers(now, then, changed);
        }
        // Code may have read a value that was written since, and has gone again.
        seen.readFromStoreSinceStart().forEach(changed::add);
        return changed;
    }

    private static void addOthers(ImaginedState one, ImaginedState other, Set<String> names) {
        one.properties().forEach((name, property) -> {
            if (!property.equals(other.find(name))) {
                names.add(Name.of(name).withoutProfile());
            }
        });
    }

    /** Those that read {@code name} as {@code reader}, and have another value than that in {@code now}. */
    private Stream<String> places(String name, String reader, ImaginedState now, Readers readers) {
        String compared = NamePattern.isWild(reader) ? name : reader;
        List<Declaration> declared = schema.declarationsOf(reader).stream()
                .filter(it -> !it.declaredIn().equals(Declaration.CONFIGURATION)).toList();
        if (declared.isEmpty() || declared.stream().allMatch(it -> it.has(Trait.LOOKED_UP))) {
            return isReadOnce(reader) && differs(compared, atStart, true, now) ? readBy(reader, declared, readers)
                    : Stream.empty();
        }
        int reads = seen.readsSinceStart(compared);
        boolean hasLastRead = declared.stream().noneMatch(Declaration::live) && reads <= (declared.size() == 1 ? 1 : 0);
        return declared.stream().filter(it -> !it.live() || it.has(Trait.ALSO_KEPT))
                .filter(it -> statesOf(it).stream().anyMatch(then -> differs(compared, then, hasLastRead, now)))
                .map(Declaration::declaredBy);
    }

    private boolean isReadOnce(String reader) {
        return LogLevel.category(reader) != null
                || ((seen.names().contains(reader) || reader.startsWith("quarkus.")) && uses.own(reader) != Effect.LIVE);
    }

    private static Stream<String> readBy(String reader, List<Declaration> declared, Readers readers) {
        List<String> known = Stream.concat(declared.stream().map(Declaration::declaredBy),
                readers.stepsReading(reader).stream().map(it -> it.step().owner())).toList();
        return known.isEmpty() ? Stream.of("a read of " + PropertyName.printable(reader)) : known.stream();
    }

    private List<ImaginedState> statesOf(Declaration place) {
        List<ImaginedState> ofBeans = place.mapped() || place.member().endsWith("()") ? null : created.get(place.declaredIn());
        if (ofBeans != null) {
            return ofBeans;
        }
        // What is read all the time belongs to beans that don't live long.
        return !place.mapped() && !place.has(Trait.ALSO_KEPT) && uses.own(place.name()) == Effect.LIVE ? List.of()
                : List.of(atStart);
    }

    /**
     * Through the configuration, so that profiles and other sources count.
     *
     * @param hasLastRead whether the place has the value that was read last. That is more exact: the state may have changed
     *        while the application started
     */
    private boolean differs(String name, ImaginedState then, boolean hasLastRead, ImaginedState now) {
        ConfigValue value = config.showing(now, () -> config.value(name));
        if (hasLastRead && seen.names().contains(name)) {
            return seen.lastReadDiffers(name, value);
        }
        return !Objects.equals(value.getValue(), config.showing(then, () -> config.value(name)).getValue());
    }
}
