package io.quarkiverse.raftconfig.live;

import java.util.function.Supplier;

import io.quarkiverse.raftconfig.source.LiveValues;
import io.quarkiverse.raftconfig.source.RaftConfigSource;
import io.quarkiverse.raftconfig.state.SeenState;

/**
 * The complete configuration of an application that has a node.
 *
 * @param state what {@code source} shows
 * @param application loads the application's classes
 */
public record RunningConfig(RaftConfigSource source, Supplier<SeenState> state, LiveValues values, ClassLoader application) {
    /** The newest state. The configuration has cached its names, or those of a later one. */
    SeenState newest() {
        SeenState now = state.get();
        values.takeUpNames(now);
        return now;
    }
}
