package io.quarkiverse.raftconfig.api.properties;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;

/** A change that begins later, or the end of a temporary value. */
public record PlanView(
        String name,
        String kind,
        @EvenNull @Nullable String value,
        @IfAny boolean masked,
        String at,
        @EvenNull @Nullable String until,
        long revision,
        String by,
        @EvenNull @Nullable String comment) implements Valued {

    /** Leaves out what must not get into a log. */
    @Override
    public String toString() {
        return "PlanView[" + name + "]";
    }
}
