package io.quarkiverse.raftconfig.runtime.uses;

import io.quarkiverse.raftconfig.runtime.schema.Declaration;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.Trait;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.Name;
import io.quarkiverse.raftconfig.properties.state.ApplicationState;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.SeenState;

/**
 * The values for all that the setting {@code live} has made follow. With {@code live=safe}, a name that has one of the
 * {@link Readers} is held: it keeps the value that this keeper has. Thread-safe.
 */
public final class HeldValues {
    private final PropertyUses uses;
    private final Readers keepers;
    private final HypotheticalConfig config;
    /** The members, as {@code class#member}, into which values are injected that last until a restart. */
    private final Set<String> lasting;
    /** Those of {@code @Dependent} classes that may belong to a bean that stays, or to one that follows. */
    private final Set<String> sometimesLasting;
    private volatile @Nullable View last;

    private record View(SeenState newest, int copies, ApplicationState held) {
    }

    public HeldValues(Schema schema, PropertyUses uses, Readers keepers, HypotheticalConfig config) {
        this.uses = uses;
        this.keepers = keepers;
        this.config = config;
        this.lasting = members(schema, it -> !it.live() && !it.has(Trait.LIFETIME_UNKNOWN));
        this.sometimesLasting = members(schema, it -> it.has(Trait.ALSO_KEPT) || it.has(Trait.LIFETIME_UNKNOWN));
    }

    private static Set<String> members(Schema schema, Predicate<Declaration> which) {
        return schema.declarations().stream().filter(it -> it.has(Trait.INJECTED) && which.test(it))
                .map(it -> it.declaredBy().split("\\(", -1)[0]).collect(Collectors.toSet());
    }

    /** The state that the application has read first. */
    public HypotheticalState atStart() {
        return keepers.start().state();
    }

    /** Returns {@code newest} itself unless a held name has changed. May block. */
    public ApplicationState in(SeenState newest) {
        if (!keepers.start().holdsNames()) {
            return newest;
        }
        int copies = keepers.countCopies();
        View view = last;
        if (view == null || view.newest != newest || view.copies != copies) {
            view = new View(newest, copies, withHeldNames(newest));
            last = view;
        }
        return view.held;
    }

    private ApplicationState withHeldNames(SeenState newest) {
        HypotheticalState now = newest.hypothetical();
        Set<String> changed = now.differences(Stream.concat(Stream.of(atStart()), keepers.copies().map(Copy::stored)));
        if (!changed.isEmpty()) {
            uses.readers();
        }
        HypotheticalState held = null;
        for (String name : changed) {
            // The first keeper decides. One that has asked for the value later may have seen a newer one.
            Optional<HypotheticalState> kept = keepers.of(Name.of(name).withoutProfile()).stream().map(Readers.Keeper::copy)
                    .map(copy -> copy == null ? atStart() : copy.stored())
                    .min(Comparator.comparingLong(HypotheticalState::revision));
            if (kept.isPresent()) {
                held = (held == null ? now : held).with(name, kept.get());
            }
        }
        return held == null ? newest : held;
    }

    /**
     * Whether a value that is injected into {@code member} lasts until a restart.
     *
     * @param isOfFollowingBean whether the value is injected while a bean that follows changes is created
     */
    public boolean lastsIn(Member member, boolean isOfFollowingBean) {
        String place = member.getDeclaringClass().getName() + "#"
                + (member instanceof Constructor ? "<init>" : member.getName());
        return lasting.contains(place) || (!isOfFollowingBean && sometimesLasting.contains(place));
    }

    /** The names that the configuration would list in {@code held}. It has cached those of the newest state. */
    public Set<String> namesIn(HypotheticalState held) {
        return config.showing(held, () -> config.listed(""));
    }
}
