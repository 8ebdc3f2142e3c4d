package io.quarkiverse.raftconfig.properties.state;

import java.util.function.Supplier;

/** What an application without keys sees of a state. */
public final class States {
    private States() {
    }

    public static SeenState seen(ConfigState state) {
        return seenIn(state).get();
    }

    /** Returns the same object while the state is the same, as on a node. */
    public static Supplier<SeenState> seenIn(ConfigState state) {
        ClearStates states = new ClearStates(encrypted -> null);
        return () -> states.of(state.published()).seen();
    }
}
