package io.quarkiverse.raftconfig.cluster.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quarkiverse.raftconfig.cluster.node.host.ClusterAffiliation;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.RaftCore;

/** How far a node has come since its start. Written on the loop. */
final class StartProgress {
    private final CompletableFuture<Void> firstState = new CompletableFuture<>();
    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private final Position lastLogAtStart;
    private final ClusterAffiliation affiliation;
    private final ReadBarrier readBarrier;
    private boolean open;

    StartProgress(Position lastLogAtStart, ClusterAffiliation affiliation, ReadBarrier readBarrier) {
        this.lastLogAtStart = lastLogAtStart;
        this.affiliation = affiliation;
        this.readBarrier = readBarrier;
    }

    CompletionStage<Void> firstState() {
        return firstState.minimalCompletionStage();
    }

    CompletionStage<Void> caughtUp() {
        return caughtUp.minimalCompletionStage();
    }

    void opened() {
        open = true;
    }

    boolean isOpen() {
        return open;
    }

    /**
     * Whether there is a state to show. A new member receives the log from its beginning, or an old snapshot: until it has
     * applied its own membership, it would show an old state.
     */
    boolean hasState() {
        return affiliation.hasBeenMember();
    }

    /**
     * Whether the state is confirmed, an entry of the current term is applied, and the log as it was at the start is applied
     * too, or was replaced by a later leader (§5.3).
     */
    boolean isCaughtUp(Position lastApplied, RaftCore core) {
        return readBarrier.isPassed() && lastApplied.term() == core.term() && lastApplied.isAtLeastAsUpToDateAs(lastLogAtStart);
    }

    /** To be called with every step. */
    void update(Position lastApplied, RaftCore core) {
        if (open && hasState()) {
            firstState.complete(null);
        }
        if (open && isCaughtUp(lastApplied, core)) {
            caughtUp.complete(null);
        }
    }

    void fail(Throwable cause) {
        firstState.completeExceptionally(cause);
        caughtUp.completeExceptionally(cause);
    }
}
