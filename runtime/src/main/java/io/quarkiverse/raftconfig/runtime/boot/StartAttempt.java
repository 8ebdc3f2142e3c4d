package io.quarkiverse.raftconfig.runtime.boot;

import java.util.Objects;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.LastStartOutcome;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;

/** Records whether the application has started with the values that it read, and explains a start that has failed. */
public final class StartAttempt {
    private final Node node;
    private final LastStartOutcome lastStart;
    private final StartInputFinder inputs;
    /** Null once the start has succeeded: the state has a history, which would use memory. */
    private volatile @Nullable StateWithTrial first;

    StartAttempt(Node node, LastStartOutcome lastStart, StateWithTrial first, StartInputFinder inputs) {
        this.node = node;
        this.lastStart = lastStart;
        this.inputs = inputs;
        this.first = first;
    }

    /** The state at the first read of the application's configuration. Only available before {@link #succeeded}. */
    public StateWithTrial first() {
        return Objects.requireNonNull(first);
    }

    void succeeded(Executor files) {
        long revision = first().revision();
        first = null;
        files.execute(() -> lastStart.succeed(revision));
    }

    /** For the report of a failure, which may also follow {@link #succeeded}. */
    StartInputs inputs() {
        return inputs.find(node.state().visible());
    }

    /** If the application ends before it has started, logs what to do in case a replicated value is the cause. */
    void explainFailure() {
        StateWithTrial read = first;
        if (read != null && read.revision() > 0 && !StartReporter.endsAfterInitTasks()) {
            StartFailureSuspects suspects = StartFailureSuspects.of(read.committed(), inputs.used(), lastStart.revision());
            String advice = node.isFollower() ? "correct it in the store. \"raft-config status\" shows how to roll back"
                    : "correct it through the HTTP API of another replica. If no majority runs, first start a majority with "
                            + "QUARKUS_RAFT_CONFIG_STARTUP_VALUES=" + suspects.valuesBefore();
            RaftConfigLog.LOG.applicationFailed(node.status().nodeName(), suspects.changes(), advice);
        }
    }
}
