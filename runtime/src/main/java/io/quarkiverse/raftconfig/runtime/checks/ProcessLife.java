package io.quarkiverse.raftconfig.runtime.checks;

import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.trials.CheckedHealth;

/** What this process is, and how far its start has come. Thread-safe. */
public interface ProcessLife {

    ProcessOrigin origin();

    /** How long ago its start has ended, with the opening of its ports; negative before that. */
    long uptimeMillis();

    /** Runs the application's own health checks. May block. */
    CheckedHealth checkHealth();
}
