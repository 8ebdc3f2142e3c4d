package io.quarkiverse.raftconfig.writes;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.node.call.Deadline;
import io.quarkiverse.raftconfig.cluster.node.call.NodeCalls;
import io.quarkiverse.raftconfig.properties.secrets.Encryption;
import io.quarkiverse.raftconfig.properties.secrets.Encryption.Choice;
import io.quarkiverse.raftconfig.properties.secrets.ValueKey;
import io.quarkiverse.raftconfig.properties.state.EncryptedValue;
import io.quarkiverse.raftconfig.properties.state.InternalNames;
import io.quarkiverse.raftconfig.properties.state.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.state.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.raft.FeatureLevel;

/** Keeps the secrets of a write from others: encrypts them for the leader, and leaves them out of checks. Thread-safe. */
final class SecretWrites {
    /** Stands for the value of a secret in checks by other nodes. */
    static final String PLACEHOLDER = "secret";
    /**
     * The most bytes of names and encrypted values in one write. A write is one log entry, which must fit into one message to a
     * peer. Only writes with very many tiny secrets can be larger.
     */
    private static final long ENCRYPTED_BYTES_MAX = 38L << 20;
    /** The estimated size of a change without its name and value. */
    private static final int CHANGE_BYTES = 32;

    /** How long after the start of this node a secret may wait until all members have connected. */
    private static final Duration MEETING = Duration.ofSeconds(5);

    private final Deadline meeting;
    private final NodeCalls calls;
    private final Node node;
    private final Encryption encryption;

    SecretWrites(NodeCalls calls, Encryption encryption) {
        this.calls = calls;
        this.node = calls.node();
        this.meeting = Deadline.after(MEETING, node);
        this.encryption = encryption;
    }

    /**
     * The names whose values are secret in {@code write}. A value that comes from the store stays encrypted, even if its name
     * is no longer that of a secret.
     */
    Predicate<String> namesIn(Write write, Basis basis) {
        Stream<Property> taken = Stream.empty();
        if (write.target() instanceof Target.EarlierRevision to) {
            taken = basis.stored().back(to.revision(), to.prefix(), Clocks.NOTHING_IS_OVER).stream().map(PropertyChange::after)
                    .filter(Objects::nonNull);
        } else if (write.target() instanceof Target.OpenProposal open) {
            taken = basis.stored().properties().values().stream().filter(it -> it.revision() == open.revision());
        }
        Set<String> encrypted = taken.filter(it -> EncryptedValue.isEncrypted(it.value()))
                .map(it -> InternalNames.propertyOf(it.name())).collect(Collectors.toSet());
        return name -> encryption.names().isSecret(name) || encrypted.contains(InternalNames.propertyOf(name));
    }

    /**
     * {@code transaction} with encrypted secrets. It must have passed all checks.
     *
     * @param names from {@link #namesIn}
     */
    CompletableFuture<Transaction> encrypted(Transaction transaction, Predicate<String> names, Deadline deadline) {
        // Leaves half of the time for the write itself.
        long halfAtMillis = node.nowMillis() + deadline.leftMillis() / 2;
        return encrypted(transaction, names, deadline, new Deadline(node, Math.min(meeting.atMillis(), halfAtMillis)));
    }

    private CompletableFuture<Transaction> encrypted(Transaction transaction, Predicate<String> names, Deadline deadline,
            Deadline waiting) {
        if (!Encryption.hasSecret(transaction, names)) {
            return CompletableFuture.completedFuture(transaction);
        } else if (encryption.lacksEveryKey(node.state())) {
            return CompletableFuture.failedFuture(new Refused(List.of(new Refused.Violation("secrets.key",
                    "is not set on this node, but the secrets of this cluster are encrypted. Set "
                            + "quarkus.raft-config.secrets.key as on the other nodes, or write through one of them"))));
        } else if (!encryption.isOn()) {
            return CompletableFuture.completedFuture(transaction);
        }
        Choice choice = encryption.choose(node.state());
        ValueKey key = choice.key();
        if (key == null && choice.isEarly() && !waiting.isOver()) {
            return NodeCalls.afterPause().thenCompose(passed -> encrypted(transaction, names, deadline, waiting));
        } else if (key == null) {
            encryption.storesClearText(String.valueOf(choice.obstacle()));
            return CompletableFuture.completedFuture(transaction);
        }
        return calls.raisingFeatureLevel(FeatureLevel.ENCRYPTED_VALUES, deadline).thenApply(obstacle -> {
            if (!obstacle.isEmpty()) {
                encryption.storesClearText(obstacle);
                return transaction;
            }
            return bounded(Encryption.encrypted(transaction, key, names));
        });
    }

    /** The same with a placeholder for the value of each secret. A member needs no more to check its name. */
    StampedCommand withPlaceholders(StampedCommand command) {
        UnaryOperator<List<Change>> hidden = changes -> changes.stream()
                .map(it -> isSecret(it) ? new Change(it.name(), PLACEHOLDER, it.expectation()) : it).toList();
        return command instanceof Transaction transaction
                ? transaction.with(hidden.apply(transaction.changes()), hidden.apply(transaction.otherwise()))
                : command;
    }

    private boolean isSecret(Change change) {
        return change.value() != null && encryption.names().isSecret(change.name());
    }

    private static Transaction bounded(Transaction encrypted) {
        long bytes = bytes(encrypted.changes()) + bytes(encrypted.otherwise());
        if (bytes > ENCRYPTED_BYTES_MAX) {
            throw new LimitExceeded(LimitExceeded.Kind.TOO_LARGE,
                    "after encryption, this write has " + bytes + " bytes; at most "
                            + ENCRYPTED_BYTES_MAX + " are allowed. Split it into several writes");
        }
        return encrypted;
    }

    /** Encrypted values are ASCII, so their length is their size. */
    private static long bytes(Iterable<Change> changes) {
        long bytes = 0;
        for (Change change : changes) {
            bytes += CHANGE_BYTES + change.name().length() + (change.value() == null ? 0 : change.value().length());
        }
        return bytes;
    }
}
