package io.quarkiverse.raftconfig.runtime;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.SeenState;

/** Records whether the application has started with the values that it read, and explains a start that has failed. */
final class StartAttempt {
    private final EmbeddedNode node;
    /** Null once the start has succeeded: the state has a history, which would use memory. */
    private volatile @Nullable SeenState first;

    StartAttempt(EmbeddedNode node, SeenState first) {
        this.node = node;
        this.first = first;
    }

    /** The state at the first read of the application's configuration. Only available before {@link #succeeded}. */
    SeenState first() {
        return Objects.requireNonNull(first);
    }

    void succeeded() {
        long revision = first().revision();
        first = null;
        node.onFileThread(() -> node.lastStart().succeed(revision));
    }

    /** If the application ends before it has started, logs what to do in case a replicated value is the cause. */
    void explainFailure() {
        SeenState read = first;
        if (read != null && read.revision() > 0) {
            FailedStart failed = FailedStart.of(read.committed(), node.nameRules(), node.lastStart().revision());
            RaftConfigLog.LOG.applicationFailed(node.id(), failed.valuesBefore(), failed.changes());
        }
    }
}
