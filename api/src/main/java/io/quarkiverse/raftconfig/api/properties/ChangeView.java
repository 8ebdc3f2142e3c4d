package io.quarkiverse.raftconfig.api.properties;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/**
 * The difference between two values of a property.
 *
 * @param planned the plan that a proposal cancels or brings back
 * @param effects only in the response to a write, as are the notes
 */
public record ChangeView(
        String name,
        String type,
        @Nullable PlanView planned,
        @EvenNull @Nullable String value,
        @EvenNull @Nullable String old,
        @IfAny boolean masked,
        @IfAny boolean oldMasked,
        @IfAny boolean revealed,
        @Inline @Nullable EffectView effects,
        @Inline @Nullable NotesView notes) implements Valued {

    public ChangeView with(@Nullable EffectView newEffects, @Nullable NotesView newNotes) {
        return new ChangeView(name, type, planned, value, old, masked, oldMasked, revealed, newEffects, newNotes);
    }

    /** Leaves out what must not get into a log. */
    @Override
    public String toString() {
        return "ChangeView[" + name + "]";
    }
}
