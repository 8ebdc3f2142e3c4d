package io.quarkiverse.raftconfig.runtime.checks;

import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.trials.CheckedHealth;

/** What this process is, and how far its start has come. Thread-safe. */
public interface ProcessLife {

    ProcessOrigin origin();

    /** How long ago its start has ended, with the opening of its ports; negative before that. */
    long uptimeMillis();

    /** As {@link io.quarkiverse.raftconfig.fleet.restarts.InstanceDetails#probationMillis}. */
    long probationMillis();

    /** Whether it has not shown to be a replica, but is so young that it may only be warming up. */
    boolean mayBecomeReplica();

    /** Runs the application's own health checks. May block. */
    CheckedHealth checkHealth();
}
