package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkus.runtime.configuration.ConfigurationException;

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
        Set<String> unreadable = encryption.decrypted(node.state()).unreadable();
        return new EndedValues(node, node.state().visible().plans().stream()
                .filter(it -> it.kind() == PlannedChange.Kind.END && !it.at().isAfter(now) && !unreadable.contains(it.name()))
                .collect(Collectors.toMap(PlannedChange::name, PlannedChange::at, (earlier, _) -> earlier)));
    }

    /**
     * Those that the node still has and the application reads. They keep it from becoming ready.
     *
     * @throws ConfigurationException if there is one, and nothing else would keep requests away
     */
    EndedValues usedAtStart(Predicate<String> isRead, boolean canBeProbed) {
        var used = new EndedValues(node, left().stream().filter(isRead).collect(Collectors.toMap(it -> it, ends::get)));
        String reason = used.describe();
        if (reason != null && !canBeProbed) {
            throw StartErrors.wrong("startup.values", "The start failed, because " + reason + ". To start without the stored "
                    + "values, set " + RaftConfigSettings.key("startup.values") + "=none.");
        } else if (reason != null) {
            RaftConfigLog.LOG.startsWithEndedValues(node.status().nodeName(), reason);
        }
        return used;
    }

    /** Names those that the node still has, and the way out; null if there are none. */
    @Nullable
    String describe() {
        List<String> names = left();
        return names.isEmpty() ? null
                : "the end of the temporary value of " + PropertyName.shortened(names, it -> it)
                        + " has passed by the clock of "
                        + "this node, but the leader has not ended it. Compare the leader's clock with this one, and check "
                        + "secrets.problem in the leader's status. A write of the property also ends the temporary value";
    }

    /** The names of those that the node still has. */
    List<String> left() {
        return node.state().visible().plansOf(ends.keySet()).stream().filter(it -> it.at().equals(ends.get(it.name())))
                .map(PlannedChange::name).distinct().toList();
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
