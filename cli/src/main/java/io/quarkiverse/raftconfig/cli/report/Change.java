package io.quarkiverse.raftconfig.cli.report;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.NotesView;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.properties.Valued;
import io.quarkiverse.raftconfig.api.writes.ResultView;

/**
 * One change, whichever response it is from.
 *
 * @param type empty if the old value is not known
 * @param isRemoval whether the user has asked for the removal of this property
 * @param version of the property after the change; 0 if it is not known
 * @param hasFailed whether an application fails with the new value
 */
public record Change(String name, String type, @Nullable String value, @Nullable String old, boolean masked, boolean oldMasked,
        boolean revealed, boolean isRemoval, long version, @Nullable PlanView planned, List<String> alsoRemoved,
        EffectView effects,
        NotesView notes, boolean hasFailed) implements Valued {

    private static final EffectView NO_EFFECTS = new EffectView(
            new UsageView("", false, List.of(), null, List.of(), null, null), null,
            List.of(), false, false, false);

    public static Change of(ChangeView view) {
        return new Change(view.name(), view.type(), view.value(), view.old(), view.masked(), view.oldMasked(), view.revealed(),
                false, 0,
                view.planned(), List.of(), Objects.requireNonNullElse(view.effects(), NO_EFFECTS),
                Objects.requireNonNullElse(view.notes(), NotesView.NONE), false);
    }

    static Change of(ResultView view) {
        ResultView.Difference difference = Objects.requireNonNullElse(view.difference(),
                new ResultView.Difference("", null, false));
        return new Change(view.name(), difference.type(), view.value(), difference.old(), view.masked(), difference.oldMasked(),
                view.revealed(), view.removed() != null, view.lastWrite() == null ? 0 : view.lastWrite().version(),
                view.planned(),
                view.alsoRemoved(), view.effects(), view.notes(), false);
    }

    Change replacing(PropertyView before) {
        return new Change(name, isRemoval ? "REMOVE" : "UPDATE", value, before.value(), masked, before.masked(), revealed,
                isRemoval,
                version, planned, alsoRemoved, effects, notes, hasFailed);
    }

    /** @param isMade whether it was written. Then it no longer needs a trial or an approval */
    Change with(boolean isMade, boolean fails) {
        EffectView left = !isMade ? effects
                : new EffectView(effects.usage(), effects.usedBy(), effects.overriddenOn(), false, effects.needsAdmin(), false);
        return new Change(name, type, value, old, masked, oldMasked, revealed, isRemoval, version, planned, alsoRemoved, left,
                notes, fails);
    }

    UsageView usage() {
        return effects.usage();
    }

    /** Empty if the store has no other applications. */
    public List<EffectView.User> usedBy() {
        return Objects.requireNonNullElse(effects.usedBy(), List.of());
    }

    /**
     * Without other applications, the change itself has the usage by the application of the store, whose name is then empty.
     */
    List<EffectView.User> users() {
        return Objects.requireNonNullElse(effects.usedBy(), List.of(new EffectView.User("", null, effects.usage())));
    }

    boolean beginsLater() {
        return planned != null && planned.kind().equals("BEGIN");
    }

    /** Leaves out the values. */
    @Override
    public String toString() {
        return "Change[" + name + "]";
    }
}
