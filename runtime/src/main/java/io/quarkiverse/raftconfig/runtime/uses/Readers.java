package io.quarkiverse.raftconfig.runtime.uses;

import io.quarkiverse.raftconfig.runtime.schema.Dependents;
import io.quarkiverse.raftconfig.runtime.schema.Declaration;
import io.quarkiverse.raftconfig.runtime.schema.NamePattern;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.Effect;
import io.quarkiverse.raftconfig.properties.name.LogLevel;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.source.LiveParts;
import io.quarkiverse.raftconfig.runtime.source.SeenReads;

/**
 * The places on this instance that keep the value of a name until a restart: those that the application declares, those that
 * have read it once, and each {@link Copy}. Never blocks. Thread-safe.
 */
public final class Readers {
    private final Schema schema;
    private final SeenReads seen;
    private final Dependents readers;
    private final LiveParts parts;
    private final Start start;
    private final List<Copy> calls = new CopyOnWriteArrayList<>();
    /** By the name that was read. */
    private final Map<String, Copy> reads = new ConcurrentHashMap<>();

    /**
     * @param state that the application has read first
     * @param earlyClasses the classes of the beans that were created before the node started
     * @param holdsNames whether a name follows only if it has no keeper: {@code live=safe}
     */
    public record Start(HypotheticalState state, Set<String> earlyClasses, boolean holdsNames) {
    }

    /**
     * @param reader the name that the place has read: the one in question, or one whose value depends on it
     * @param declaration null if the place has read the name in another way
     * @param copy null unless the place has seen a value that follows
     */
    record Keeper(String place, String reader, @Nullable Declaration declaration, @Nullable Copy copy) {
    }

    public Readers(Schema schema, SeenReads seen, Dependents readers, LiveParts parts, Start start) {
        this.schema = schema;
        this.seen = seen;
        this.readers = readers;
        this.parts = parts;
        this.start = start;
    }

    Start start() {
        return start;
    }

    public void addCall(Copy copy) {
        calls.add(copy);
    }

    /** Only the first read of a name counts. It is ignored as long as nothing else gets new values of that name. */
    public void addRead(String name, Copy copy) {
        reads.putIfAbsent(name, copy);
    }

    public boolean hasRead(String name) {
        return reads.containsKey(name);
    }

    /** False if the application declares {@code name} as a property of its own, and not as an element of a list or map. */
    public boolean mayBeElement(String name) {
        List<Declaration> declared = schema.declarationsOf(name);
        return declared.isEmpty() || declared.stream().anyMatch(it -> NamePattern.isWild(it.name()));
    }

    Stream<Copy> copies() {
        return Stream.concat(calls.stream(), reads.values().stream());
    }

    int countCopies() {
        return calls.size() + reads.size();
    }

    /** By name, a place that injects it, and of which the build does not know how long it lives. */
    public Map<String, String> placesOfUnknownLifetime() {
        return schema.declarations().stream().filter(it -> it.has(Trait.LIFETIME_UNKNOWN) && it.has(Trait.INJECTED))
                .collect(Collectors.toMap(Declaration::name, Declaration::declaredBy, (first, other) -> first));
    }

    /** Whether {@code live=safe} holds back new values of {@code name}, because a place keeps the old one. */
    boolean isHeld(String name) {
        return start.holdsNames && !of(name).isEmpty();
    }

    /** As {@link #isHeld}, but only by keepers that each instance of this build has. */
    boolean isHeldEverywhere(String name) {
        return start.holdsNames && of(name).stream().anyMatch(it -> it.copy == null || it.copy.isOfStart());
    }

    /** @param name without a profile */
    List<Keeper> of(String name) {
        List<Keeper> found = new ArrayList<>();
        if (LogLevel.category(name) == null) {
            addKeepers(name, found);
            readers.of(name).stream().filter(reader -> !isOtherNameOfLiveSetting(reader, name))
                    .forEach(reader -> addKeepers(reader, found));
        }
        return found;
    }

    /** Quarkus asks for a setting by names that can't be stored, and that only a client that exists has read again. */
    private boolean isOtherNameOfLiveSetting(String reader, String name) {
        return schema.declarationsOf(reader).isEmpty() && readers.inputs(reader).referenced().isEmpty()
                && schema.declarationsOf(name).stream().anyMatch(it -> it.live() && it.has(Trait.SETTING));
    }

    private void addKeepers(String reader, List<Keeper> found) {
        List<Declaration> declared = schema.declarationsOf(reader).stream().filter(it -> !it.isExpression()).toList();
        int before = found.size();
        if (!declared.stream().allMatch(it -> it.has(Trait.LOOKED_UP))) {
            declared.stream().filter(this::keeps).forEach(it -> found.add(new Keeper(it.declaredBy(), reader, it, null)));
        } else if (isReadOnce(reader)) {
            readBy(reader, declared).forEach(place -> found.add(new Keeper(place, reader, null, null)));
        }
        Copy read = reads.get(reader);
        // Another keeper explains the read.
        if (read != null && found.size() == before && isCopy(reader, declared)) {
            found.add(new Keeper(read.place(), reader, null, read));
        }
        calls.stream().filter(it -> it.names().test(reader)).forEach(it -> found.add(new Keeper(it.place(), reader, null, it)));
    }

    /** Whether a read of {@code name} by code whose results last was that code's own. */
    private boolean isCopy(String name, List<Declaration> declared) {
        if (declared.stream().anyMatch(it -> it.has(Trait.SETTING)) || !readers.stepsReading(name).isEmpty()) {
            // Quarkus itself reads its settings and the schedules of jobs during the start.
            return false;
        } else if (declared.stream().anyMatch(it -> it.has(Trait.LIFETIME_UNKNOWN))) {
            return isFollowed(name);
        }
        // Quarkus reads the expression in an annotation at each call, as for the header of a REST client.
        return declared.isEmpty() ? isFollowed(name) || isReadOften(name)
                : declared.stream().anyMatch(it -> it.live() && (it.mapped() || it.has(Trait.INJECTED) || it.isMadeLive()));
    }

    private boolean keeps(Declaration place) {
        if (place.live()) {
            return place.has(Trait.ALSO_KEPT);
        } else if (place.has(Trait.LIFETIME_UNKNOWN)) {
            // The filter of a REST client is created with each client. Any other read of such a place is a copy.
            String name = Schema.withoutWildcards(place.name());
            return !isFollowed(name) && !isReadOften(name);
        }
        return !isEarly(place) && (place.mapped() || place.has(Trait.INJECTED) || !isReadOften(place.name()));
    }

    private boolean isFollowed(String name) {
        return schema.declarationsOf(name).stream().anyMatch(Declaration::isMadeLive) || parts.follows(name);
    }

    private boolean isReadOnce(String name) {
        return LogLevel.category(name) != null || ((seen.names().contains(name) || name.startsWith("quarkus."))
                && schema.effect(name) != Effect.LIVE && !isReadOften(name) && !parts.follows(name));
    }

    /** Whether the application reads {@code name} so often that it probably does so at each use. */
    boolean isReadOften(String name) {
        // An injection point is read once for each bean that has it, and there may be many.
        boolean isInjected = schema.declarationsOf(name).stream().anyMatch(it -> it.has(Trait.INJECTED));
        // An extension reads it once for each method or job, and keeps it.
        return seen.readsSinceStart(name) >= (isInjected ? SeenReads.MANY : SeenReads.SEVERAL)
                && readers.stepsReading(name).isEmpty();
    }

    private Stream<String> readBy(String name, List<Declaration> declared) {
        List<String> known = Stream.concat(declared.stream().map(Declaration::declaredBy),
                readers.stepsReading(name).stream().map(it -> it.step().owner())).toList();
        return known.isEmpty() ? Stream.of("a read of " + PropertyName.printable(name)) : known.stream();
    }

    /** Whether {@code place} got its value before the node started. It does so at each start, so it never has a stored one. */
    boolean isEarly(Declaration place) {
        // Other methods with injected parameters are called later, such as producers and observers.
        return !place.live() && !place.mapped() && start.earlyClasses.contains(place.declaredIn())
                && (!place.member().endsWith(")") || place.member().startsWith("<init>("));
    }
}
