package io.quarkiverse.raftconfig.runtime.schema;

import java.util.List;

import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;

/** Checks one thing that the application needs to start, and that a write affects. */
interface StartupCheck {

    /**
     * The problems in {@code state}, without values; empty if there are none. May block.
     *
     * @param quick whether to leave out the elements of lists and maps that the write does not affect. May report false
     *        positives
     */
    List<Violation> problems(HypotheticalState state, boolean quick);

    /** Whether {@code quick} makes a difference to {@link #problems}. */
    default boolean hasQuickCheck() {
        return false;
    }

    /** Whether a value that is fine with nothing else stored can fail together with other stored values. */
    boolean combinesValues();

    static Violation missing(String name, String requiredBy, String wayOut) {
        return new Violation(PropertyName.printable(name),
                "is required by " + requiredBy + " to start, and no config source would have a value" + wayOut);
    }
}
