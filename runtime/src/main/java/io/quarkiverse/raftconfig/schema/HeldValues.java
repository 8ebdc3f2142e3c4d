package io.quarkiverse.raftconfig.schema;

import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.name.Name;
import io.quarkiverse.raftconfig.state.ApplicationState;
import io.quarkiverse.raftconfig.state.ImaginedState;
import io.quarkiverse.raftconfig.state.SeenState;

/**
 * The values for all that the setting {@code live} has made follow. With {@code live=safe}, a name that has one of the
 * {@link Keepers} is held: it keeps the value that this keeper has. Thread-safe.
 */
public final class HeldValues {
    private final PropertyUses uses;
    private final Keepers keepers;
    private final ImaginedConfig config;
    /** The members, as {@code class#member}, into which values are injected that last until a restart. */
    private final Set<String> lasting;
    private volatile @Nullable View last;

    private record View(SeenState newest, int copies, ApplicationState held) {
    }

    public HeldValues(Schema schema, PropertyUses uses, Keepers keepers, ImaginedConfig config) {
        this.uses = uses;
        this.keepers = keepers;
        this.config = config;
        this.lasting = !keepers.start().holdsNames() ? Set.of()
                : schema.declarations().stream()
                        .filter(it -> it.has(Trait.INJECTED) && !it.live() && !it.has(Trait.LIFETIME_UNKNOWN))
                        .map(it -> it.declaredBy().replaceFirst("\\(.*", "")).collect(Collectors.toSet());
    }

    /** The state that the application has read first. */
    public ImaginedState atStart() {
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
        ImaginedState now = newest.imagined();
        Set<String> changed = now.differences(Stream.concat(Stream.of(atStart()), keepers.copies().map(Copy::stored)));
        if (!changed.isEmpty()) {
            uses.readers();
        }
        ImaginedState held = now;
        for (String name : changed) {
            List<Keepers.Keeper> found = keepers.of(Name.of(name).withoutProfile());
            if (!found.isEmpty()) {
                // Later copies have seen the held value, so any of them will do.
                Copy copy = found.stream().anyMatch(it -> it.copy() == null) ? null : found.get(0).copy();
                held = held.with(name, copy == null ? atStart() : copy.stored());
            }
        }
        return held == now ? newest : held;
    }

    /** Whether the values that are injected into {@code member} last until a restart, and must be the held ones. */
    public boolean lastIn(Member member) {
        return lasting.contains(member.getDeclaringClass().getName() + "#"
                + (member instanceof Constructor ? "<init>" : member.getName()));
    }

    /** The names that the configuration would list in {@code held}. It has cached those of the newest state. */
    public Set<String> namesIn(ImaginedState held) {
        return config.showing(held, () -> config.listed(""));
    }
}
