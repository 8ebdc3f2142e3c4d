package io.quarkiverse.raftconfig.api.properties;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;

/** A value, or the mark that it is hidden. */
public record ValueView(@EvenNull @Nullable String value, @IfAny boolean masked) implements Valued {

    public static ValueView of(@Nullable String value, boolean isHidden) {
        return new ValueView(isHidden ? null : value, isHidden);
    }

    /** Leaves out what must not get into a log. */
    @Override
    public String toString() {
        return "ValueView";
    }
}
