package io.quarkiverse.raftconfig.api.writes;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.NotesView;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.properties.Valued;

/**
 * What a write has made of one property. It has each field of a {@link ChangeView}, so a client can read both as this.
 *
 * @param removed null unless it is a removal; false if there was nothing to remove
 * @param difference only for an undo
 */
public record ResultView(
        String name,
        @EvenNull @Nullable String value,
        @IfAny boolean masked,
        long revision,
        @Inline PropertyView.@Nullable LastWrite lastWrite,
        @Nullable Boolean removed,
        @Inline EffectView effects,
        @Inline NotesView notes,
        @Nullable PlanView planned,
        @IfAny boolean revealed,
        @IfAny List<String> alsoRemoved,
        @Inline @Nullable Difference difference) implements Valued {

    /** Leaves out what must not get into a log. */
    @Override
    public String toString() {
        return "ResultView[" + name + "]";
    }

    public record Difference(String type, @EvenNull @Nullable String old, @IfAny boolean oldMasked) {

        /** Leaves out what must not get into a log. */
        @Override
        public String toString() {
            return "Difference";
        }
    }
}
