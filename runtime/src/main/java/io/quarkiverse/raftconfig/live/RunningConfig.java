package io.quarkiverse.raftconfig.live;

import java.util.function.Supplier;

import io.quarkiverse.raftconfig.schema.HeldValues;
import io.quarkiverse.raftconfig.schema.Keepers;
import io.quarkiverse.raftconfig.source.Inputs;
import io.quarkiverse.raftconfig.source.LiveValues;
import io.quarkiverse.raftconfig.source.RaftConfigSource;
import io.quarkiverse.raftconfig.source.SeenReads;
import io.quarkiverse.raftconfig.state.ImaginedState;
import io.quarkiverse.raftconfig.state.SeenState;

/**
 * The complete configuration of an application that has a node.
 *
 * @param state what {@code source} shows
 * @param application loads the application's classes
 */
public record RunningConfig(RaftConfigSource source, Supplier<SeenState> state, LiveValues values, SeenReads reads,
        Keepers keepers, HeldValues held, ClassLoader application) {
    /** @param isMadeLive whether the work follows only because of the setting {@code live}, and so gets the held values */
    Inputs newInputs(boolean isMadeLive) {
        return new Inputs(source, isMadeLive ? held::in : newest -> newest);
    }

    /** A new instance of a mapping, for {@code creation}. */
    Object mapped(Class<?> type, String prefix, Creation creation) {
        return creation.isMadeLive && creation.inputs != null && held.in(state.get()) instanceof ImaginedState
                ? values.mapped(type, prefix, held.namesIn(creation.inputs.state()))
                : values.mapped(type, prefix);
    }

    /** The newest state. The configuration has cached its names, or those of a later one. */
    SeenState newest() {
        SeenState now = state.get();
        values.takeUpNames(now);
        return now;
    }
}
