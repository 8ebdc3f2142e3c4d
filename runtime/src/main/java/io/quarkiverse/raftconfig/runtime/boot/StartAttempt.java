package io.quarkiverse.raftconfig.runtime.boot;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.StartInputs;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;

/** Records whether the application has started with the values that it read, and explains a start that has failed. */
public final class StartAttempt {
    private final EmbeddedNode node;
    private final StartInputFinder inputs;
    /** Null once the start has succeeded: the state has a history, which would use memory. */
    private volatile @Nullable StateWithTrial first;

    StartAttempt(EmbeddedNode node, StateWithTrial first, StartInputFinder inputs) {
        this.node = node;
        this.inputs = inputs;
        this.first = first;
    }

    /** The state at the first read of the application's configuration. Only available before {@link #succeeded}. */
    public StateWithTrial first() {
        return Objects.requireNonNull(first);
    }

    void succeeded() {
        long revision = first().revision();
        first = null;
        node.onFileThread(() -> node.lastStart().succeed(revision));
        node.startReporter().started();
    }

    /** For the report of a failure, which may also follow {@link #succeeded}. */
    StartInputs inputs() {
        return inputs.find(node.node().state().visible());
    }

    /** If the application ends before it has started, logs what to do in case a replicated value is the cause. */
    public void explainFailure() {
        StateWithTrial read = first;
        if (read != null && read.revision() > 0 && !StartReporter.endsAfterInitTasks()) {
            StartFailureSuspects suspects = StartFailureSuspects.of(read.committed(), inputs.used(),
                    node.lastStart().revision());
            RaftConfigLog.LOG.applicationFailed(node.id(), suspects.changes(), node.role().adviceAfterFailedStart(suspects));
        }
    }
}
