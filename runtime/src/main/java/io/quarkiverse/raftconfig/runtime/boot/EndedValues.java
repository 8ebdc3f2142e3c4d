package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;

/**
 * The temporary values that a node had at one moment, although their end had passed by its clock. Only the leader ends them,
 * because this clock may be wrong, and somebody may have cancelled the end.
 *
 * @param ends by the name of the property. Later plans don't count, or a clock that is ahead would always find one
 */
record EndedValues(Node node, Map<String, Instant> ends) {

    /** Without secrets that this node can't read, and so does not use. */
    static EndedValues now(Node node, SecretEncryption encryption) {
        Instant now = node.clock().read().wall();
        return new EndedValues(node, encryption.decrypted(node.state()).plans().stream()
                .filter(it -> it.kind() == PlannedChange.Kind.END && !it.at().isAfter(now))
                .collect(Collectors.toMap(PlannedChange::name, PlannedChange::at, (earlier, _) -> earlier)));
    }

    /** The names of those that the node still has. */
    List<String> left() {
        return node.state().visible().plansOf(ends.keySet()).stream().filter(it -> it.at().equals(ends.get(it.name())))
                .map(PlannedChange::name).toList();
    }

    /** Completes when the leader has ended all of them, or has ended none for {@code patienceMillis}. Never fails. */
    CompletableFuture<Void> awaitLeader(long patienceMillis) {
        return awaitLeader(Integer.MAX_VALUE, 0, patienceMillis);
    }

    private CompletableFuture<Void> awaitLeader(int leftBefore, long deadlineMillis, long patienceMillis) {
        long revision = node.state().revision();
        int left = left().size();
        long now = node.clock().nowMillis();
        long deadline = left < leftBefore ? now + patienceMillis : deadlineMillis;
        if (left == 0 || now >= deadline) {
            return CompletableFuture.completedFuture(null);
        }
        return node.awaitRevision(revision + 1, deadline - now).handle((state, failure) -> failure == null)
                .toCompletableFuture()
                .thenComposeAsync(hasChanged -> hasChanged ? awaitLeader(left, deadline, patienceMillis)
                        : CompletableFuture.completedFuture(null), node.workers());
    }
}
