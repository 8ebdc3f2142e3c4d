package io.quarkiverse.raftconfig.fleet.trials;

import org.jspecify.annotations.Nullable;

/**
 * Reports during a trial whether the application on this node is healthy. A problem makes the trial fail.
 * <p>
 * If several probes find a problem, the first gives the reason. Live values are checked first, and {@code @Priority} orders the
 * other probes, so that a cause goes before its effects: a rejected login comes next, and a health check that is down last.
 */
public interface TrialHealthProbe {
    /**
     * Called about once a second during a trial, by one thread, which may block.
     *
     * @return what is worse than before the trial, without the value of a property; null if nothing is
     */
    @Nullable
    String problem(Phase phase);

    /** What the last call of {@link #problem} has looked at, with numbers, such as {@code 12 HTTP requests}. */
    String looksAt();

    /**
     * Whether the application has done work in this phase that the last call has looked at. If not, its silence says nothing.
     */
    default boolean hasSeenWork() {
        return false;
    }

    /** How the application compared with the time before the trial, at the last call of {@link #problem}. */
    default Observation observation() {
        return Observation.NONE;
    }

    /** What the instances do now. Within one trial, the phases of an instance follow this order. */
    enum Phase {
        /** Nobody uses the new values yet: the application shows what is usual. */
        BEFORE,
        /** Others use them, and this application does not. */
        WATCHING,
        /** This application uses them. */
        TRYING
    }

    /** Restarts ask this, outside of a trial. May block. */
    default CheckedHealth checkHealth() {
        return CheckedHealth.UP;
    }
}
