package io.quarkiverse.raftconfig.properties.state;

import java.util.function.Supplier;

/** What an application without keys sees of a state. */
public final class States {
    private States() {
    }

    public static StateWithTrial seen(ConfigState state) {
        return seenIn(state).get();
    }

    /** Returns the same object while the state is the same, as on a node. */
    public static Supplier<StateWithTrial> seenIn(ConfigState state) {
        StateDecrypter decrypter = new StateDecrypter(encrypted -> null);
        return () -> decrypter.of(state.published()).seen();
    }
}
