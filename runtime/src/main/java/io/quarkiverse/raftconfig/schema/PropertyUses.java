package io.quarkiverse.raftconfig.schema;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.name.LogLevel;
import io.quarkiverse.raftconfig.name.Name;
import io.quarkiverse.raftconfig.name.NameRules;
import io.quarkiverse.raftconfig.name.Typos;
import io.quarkiverse.raftconfig.source.LiveParts;
import io.quarkiverse.raftconfig.source.SeenReads;

/**
 * Whether and when the application on this node uses a property: by what it declares, and by what it was seen to read. A read
 * that has not happened yet can't be seen, so the answer for a name can rise from unused to restart and to live. Thread-safe.
 */
public final class PropertyUses {

    private final Schema schema;
    private final SeenReads seen;
    private final Readers readers;
    private final NameRules names;
    private final List<String> profiles;
    private final LiveParts parts;
    /** Without declared names, and without those of Quarkus. */
    private volatile List<String> readAtStart = List.of();

    /** @param profiles that are active */
    public PropertyUses(Schema schema, SeenReads seen, Readers readers, NameRules names, List<String> profiles,
            LiveParts parts) {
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
    Readers readers() {
        readers.refresh((reader, inputs) -> References.restrict(names, reader, inputs, !isKept(reader, own(reader))));
        return readers;
    }

    /** As {@link #readers}; null if that would have to block. */
    @Nullable
    Readers readersAtOnce() {
        return readers.areCurrent() ? readers : null;
    }

    /** When the application sees a new value of {@code name}, whatever its profile. May block. */
    public Effect effect(String name) {
        readers();
        return known(name);
    }

    /** Whether the application may use {@code name}. Never blocks, so it may miss the very latest reads. */
    public boolean mayUse(String name) {
        return known(name) != Effect.UNUSED;
    }

    private Effect known(String name) {
        String plain = Name.of(name).withoutProfile();
        Effect effect = own(plain);
        for (String reader : readers.of(plain)) {
            // Only a stored log level is applied at once, not what a deployed one refers to.
            effect = sooner(effect, LogLevel.category(reader) != null ? Effect.RESTART : own(reader));
        }
        return effect == Effect.UNUSED && (seen.haveOverflowed() || !readers.stepsReading(plain).isEmpty()) ? Effect.RESTART
                : effect;
    }

    /** By the reads of this very name. */
    Effect own(String name) {
        Effect declared = schema.effect(name);
        if (declared == Effect.LIVE || !seen.names().contains(name)) {
            return declared;
        } else if (declared == Effect.UNUSED && parts.follows(name)) {
            // A declared name may only have been read by a bean of another scope, which was created on the way.
            return Effect.LIVE;
        } else if (!readers.stepsReading(name).isEmpty()) {
            // An extension reads it once for each method or job, and keeps it.
            return Effect.RESTART;
        }
        // An injection point is read once for each bean that has it, and there may be many.
        boolean isInjected = schema.declarationsOf(name).stream().anyMatch(it -> it.has(Trait.INJECTED));
        return seen.readsSinceStart(name) >= (isInjected ? SeenReads.MANY : SeenReads.SEVERAL) ? Effect.LIVE : Effect.RESTART;
    }

    private static Effect sooner(Effect one, Effect other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /**
     * Whether a trial would show nothing. Only a declaration can say that: a name that was read once may be read again. May
     * block.
     */
    public boolean needsRestart(String name) {
        return isKept(name, effect(name));
    }

    private boolean isKept(String name, Effect effect) {
        List<Declaration> places = schema.declarationsOf(name);
        return effect == Effect.RESTART && schema.effect(name) == Effect.RESTART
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
        String nearest = Typos.nearest(plain,
                Stream.concat(schema.declarations().stream().map(Declaration::name), readAtStart.stream()),
                it -> !names.isProtected(it));
        return nearest == null ? null : name.substring(0, name.length() - plain.length()) + nearest;
    }
}
