package io.quarkiverse.raftconfig.writes.steps;

/** How one pass through the steps of the {@link Writer} has ended. */
sealed interface Attempt permits Attempt.Outdated, EndedWrite {

    /** Another write has come first, and nothing was written. So the write begins again. */
    record Outdated(WriteCall call) implements Attempt {
    }
}
