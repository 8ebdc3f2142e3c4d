package io.quarkiverse.raftconfig.runtime.uses;

import io.quarkiverse.raftconfig.runtime.schema.Dependents;
import io.quarkiverse.raftconfig.runtime.schema.Declaration;
import io.quarkiverse.raftconfig.runtime.schema.References;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.Trait;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.Effect;
import io.quarkiverse.raftconfig.properties.name.LogLevel;
import io.quarkiverse.raftconfig.properties.name.Name;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.Typos;
import io.quarkiverse.raftconfig.runtime.source.LiveParts;
import io.quarkiverse.raftconfig.runtime.source.SeenReads;

/**
 * Whether and when the application on this node uses a property: by what it declares, and by what it was seen to read. A read
 * that has not happened yet can't be seen, so the answer for a name can rise from unused to restart and to live. Thread-safe.
 */
public final class PropertyUses {

    private final Schema schema;
    private final SeenReads seen;
    private final Dependents readers;
    private final NameRules names;
    private final List<String> profiles;
    private final LiveParts parts;
    private final Readers keepers;
    /** Without declared names, and without those of Quarkus. */
    private volatile List<String> readAtStart = List.of();

    /** @param profiles that are active */
    public PropertyUses(Schema schema, SeenReads seen, Dependents readers, NameRules names, List<String> profiles,
            LiveParts parts, Readers keepers) {
        this.keepers = keepers;
        this.parts = parts;
        this.schema = schema;
        this.seen = seen;
        this.readers = readers;
        this.names = names;
        this.profiles = List.copyOf(profiles);
    }

    /** From now on reads are counted, and {@code background} records what new ones depend on. */
    public void startHasEnded(Executor background) {
        AtomicBoolean isDue = new AtomicBoolean();
        Runnable soon = () -> {
            if (isDue.compareAndSet(false, true)) {
                background.execute(() -> {
                    isDue.set(false);
                    readers();
                });
            }
        };
        readers.startHasEnded();
        readAtStart = seen.names().stream().filter(it -> !it.startsWith("quarkus.") && !it.startsWith("smallrye."))
                .filter(it -> schema.declarationsOf(it).isEmpty()).toList();
        seen.startHasEnded(soon);
        soon.run();
    }

    /** With all reads so far. May block. */
    public Dependents readers() {
        readers.refresh((reader, inputs) -> References.restrict(names, reader, inputs,
                !isKept(reader, own(reader, keepers.isHeldEverywhere(reader)))));
        return readers;
    }

    /** As {@link #readers}; null if that would have to block. */
    @Nullable
    public Dependents readersAtOnce() {
        return readers.areCurrent() ? readers : null;
    }

    /** When the application sees a new value of {@code name}, whatever its profile. May block. */
    public Effect effect(String name) {
        readers();
        // Code that asks for new values still gets them, but the change is complete only after a restart.
        return keepers.isHeld(Name.of(name).withoutProfile()) ? Effect.RESTART : known(name);
    }

    /** Whether the application may use {@code name}. Never blocks, so it may miss the very latest reads. */
    public boolean mayUse(String name) {
        return known(name) != Effect.UNUSED || !ignoredBy(name).isEmpty();
    }

    /** Whether {@code name} only counts as used because the application has read more names than are recorded. May block. */
    public boolean isUseUnknown(String name) {
        readers();
        return seen.haveOverflowed() && recorded(name) == Effect.UNUSED;
    }

    /** When the first place on any instance of this build sees a new value. */
    private Effect known(String name) {
        Effect effect = recorded(name);
        return effect == Effect.UNUSED && seen.haveOverflowed() ? Effect.RESTART : effect;
    }

    private Effect recorded(String name) {
        String plain = Name.of(name).withoutProfile();
        boolean isHeld = keepers.isHeldEverywhere(plain);
        Effect effect = own(plain, isHeld);
        for (String reader : readers.of(plain)) {
            // Only a stored log level is applied at once, not what a deployed one refers to.
            effect = sooner(effect, LogLevel.category(reader) != null ? Effect.RESTART : own(reader, isHeld));
        }
        return effect == Effect.UNUSED && !readers.stepsReading(plain).isEmpty() ? Effect.RESTART : effect;
    }

    /**
     * By the declarations and reads of this very name.
     *
     * @param isHeld whether only code that asks for new values gets them
     */
    private Effect own(String name, boolean isHeld) {
        List<Declaration> places = schema.declarationsOf(name);
        Effect declared = schema.effect(name);
        if (declared == Effect.LIVE && (!isHeld || places.isEmpty() || places.stream().anyMatch(PropertyUses::asks))) {
            return Effect.LIVE;
        } else if (keepers.isReadOften(name) || isReadByCreation(name, places, isHeld)) {
            return Effect.LIVE;
        } else if (!places.isEmpty()) {
            return places.stream().allMatch(keepers::isEarly) ? Effect.UNUSED : Effect.RESTART;
        }
        return seen.names().contains(name) ? Effect.RESTART : declared;
    }

    private static boolean asks(Declaration place) {
        return place.live() && !place.isMadeLive() && !place.isExpression();
    }

    /** Whether a bean or setting that follows has read {@code name} itself, or has looked up a bean that injects it. */
    private boolean isReadByCreation(String name, List<Declaration> places, boolean isHeld) {
        // Any other declared name may only have been read by a bean of another scope, which was created on the way.
        boolean mayBeOwn = places.isEmpty() ? seen.names().contains(name) && !name.startsWith("quarkus.")
                : places.stream().anyMatch(it -> it.has(Trait.LIFETIME_UNKNOWN));
        String read = places.isEmpty() ? name : Schema.withoutWildcards(places.get(0).name());
        return mayBeOwn && (isHeld ? parts.asksFor(read) : parts.follows(read));
    }

    /** When {@code place} sees a new value. For a held name that is a restart, even if the place asks for it. May block. */
    public Effect effect(Declaration place) {
        readers();
        if (place.live()) {
            return keepers.isHeld(place.name()) ? Effect.RESTART : Effect.LIVE;
        }
        return place.has(Trait.LIFETIME_UNKNOWN) && isReadByCreation(place.name(), List.of(place), keepers.isHeld(place.name()))
                ? Effect.LIVE
                : keepers.isEarly(place) ? Effect.UNUSED : Effect.RESTART;
    }

    /** The places that never get a stored value of {@code name}, because they are created before the node starts. */
    public SortedSet<String> ignoredBy(String name) {
        String plain = Name.of(name).withoutProfile();
        return keepers.start().earlyClasses().isEmpty() ? Collections.emptySortedSet()
                : Stream.concat(Stream.of(plain), readers.of(plain).stream()).flatMap(it -> schema.declarationsOf(it).stream())
                        .filter(keepers::isEarly).map(Declaration::declaredBy).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Effect sooner(Effect one, Effect other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /**
     * Whether a trial would show nothing. Only a declaration can say that: a name that was read once may be read again. May
     * block.
     */
    public boolean needsRestart(String name) {
        readers();
        // The application that owns the name may use it at once.
        return isKept(name, known(name)) && !(isOfInactiveProfile(name) && names.isTriedForApplication(name));
    }

    private boolean isKept(String name, Effect effect) {
        List<Declaration> places = schema.declarationsOf(name);
        Effect declared = schema.effect(name);
        // A name that is declared live needs a restart only if it is held.
        return effect != Effect.LIVE && declared != Effect.UNUSED
                && (places.isEmpty() || !places.stream().allMatch(it -> it.has(Trait.LOOKED_UP)));
    }

    /** Whether {@code name} is for a profile that this instance does not have, so that it ignores the value. */
    public boolean isOfInactiveProfile(String name) {
        String profile = Name.of(name).profile();
        return profile != null && !profiles.contains(profile);
    }

    /**
     * A name that differs from {@code name} by a typing error, and that the application declares or has read at its start;
     * null if there is none. Names that it reads later may contain data of its users.
     */
    public @Nullable String nearest(String name) {
        Name parsed = Name.of(name);
        String plain = parsed.withoutProfile();
        String nearest = !ignoredBy(name).isEmpty() ? null
                : Typos.nearest(plain,
                        Stream.concat(schema.declarations().stream().map(Declaration::name), readAtStart.stream()),
                        it -> !names.isProtected(it));
        return nearest == null ? null : name.substring(0, name.length() - plain.length()) + nearest;
    }
}
