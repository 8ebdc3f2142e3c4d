package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;

/**
 * The temporary values that a node still has, although their end has passed by its clock. Only the leader ends them, because
 * this clock may be wrong, and somebody may have cancelled the end.
 */
record EndedValues(Node node, SecretEncryption encryption) {

    /** Without secrets that this node can't read, and so does not use. */
    List<String> names() {
        Instant now = node.clock().read().wall();
        return encryption.decrypted(node.state()).plans().stream()
                .filter(it -> it.kind() == PlannedChange.Kind.END && !it.at().isAfter(now)).map(PlannedChange::name).toList();
    }

    /** Completes when the leader has ended all of them, or has ended none for {@code patienceMillis}. Never fails. */
    CompletableFuture<Void> awaitLeader(long patienceMillis) {
        return awaitLeader(Integer.MAX_VALUE, 0, patienceMillis);
    }

    private CompletableFuture<Void> awaitLeader(int fewest, long deadlineMillis, long patienceMillis) {
        long revision = node.state().revision();
        int left = names().size();
        long now = node.clock().nowMillis();
        long deadline = left < fewest ? now + patienceMillis : deadlineMillis;
        if (left == 0 || now >= deadline) {
            return CompletableFuture.completedFuture(null);
        }
        return node.awaitRevision(revision + 1, deadline - now).handle((state, failure) -> failure == null)
                .toCompletableFuture()
                .thenComposeAsync(hasChanged -> hasChanged ? awaitLeader(Math.min(fewest, left), deadline, patienceMillis)
                        : CompletableFuture.completedFuture(null), node.workers());
    }
}
