package io.quarkiverse.raftconfig.writes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.secrets.EncryptionKey;
import io.quarkiverse.raftconfig.properties.secrets.HiddenValues;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption.Choice;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.properties.state.RecordKind.Encryption;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.Deadline;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.rules.SecretReaders;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/**
 * Encrypts stored secrets that are in clear text or encrypted with an old key. Then it deletes the history, the old log and old
 * snapshots, because they still have the old values. A secret that is written meanwhile keeps its new value.
 * <p>
 * No value changes for an application, so this is not a {@link Write}, and has no rules.
 *
 * @param acceptsUnreadable whether to go on although a running application that reads a secret lacks the key
 */
public record StoredSecrets(RetryingNodeClient nodeClient, WriteValidator validator, boolean acceptsUnreadable) {

    /** The most bytes of encrypted values in one transaction. */
    private static final long BYTES_MAX = 4 << 20;

    /**
     * @param count how many secrets were encrypted; 0 if all were encrypted before
     * @param revision the revision of the store afterwards
     */
    public record Done(int count, long revision) {
    }

    /**
     * Fails with a {@link RejectedWrite} if {@code secrets.key} is not set or can't be used yet, or if an application lacks it.
     *
     * @param by the caller; empty if unknown
     */
    public CompletableFuture<Done> encrypt(String by, Duration timeout) {
        return encrypt(by, 0, nodeClient.deadline(timeout), nodeClient.thread().others()).toCompletableFuture();
    }

    private CompletionStage<Done> encrypt(String by, int count, Deadline deadline, Executor others) {
        return nodeClient.reading(ReadOptions.LINEARIZABLE, deadline).thenCompose(state -> {
            EncryptionKey key = key(state);
            return CompletableFuture.supplyAsync(() -> changes(state, key), others)
                    .thenCompose(changes -> requireReaders(key, state, deadline).thenApply(checked -> changes))
                    .thenCompose(changes -> write(by, state, key, changes, deadline).thenCompose(
                            done -> done < 0 ? CompletableFuture.completedFuture(new Done(count, state.revision()))
                                    : encrypt(by, count + done, deadline, others)));
        });
    }

    private CompletableFuture<Void> requireReaders(EncryptionKey key, PublishedState state, Deadline deadline) {

        List<String> names = state.properties().values().stream()
                .filter(it -> encryption().isUnprotected(it, key)
                        && RecordKind.of(it.name()).encryption != Encryption.OWN_SECRET)
                .map(it -> RecordKind.propertyOf(it.name())).distinct().toList();
        if (acceptsUnreadable || names.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return nodeClient.askingOthers(() -> CheckRequest.ofUsage(state.revision(), names.stream()), false, true, deadline)
                .thenAccept(checkResults -> WriteErrors
                        .refuse(new SecretReaders(nodeClient.fleet().knownApplications(), validator).withoutKey(key.id(), names,
                                checkResults)));
    }

    private SecretEncryption encryption() {
        return validator.encryption();
    }

    private EncryptionKey key(PublishedState state) {
        if (!encryption().isOn()) {
            throw RejectedWrite.conflict(
                    "quarkus.raft-config.secrets.key is not set on this node. Set it on all nodes, and restart them one by one");
        }
        Choice choice = encryption().choose(state);
        EncryptionKey key = choice.key();
        if (key == null || choice.obstacle() != null) {
            throw RejectedWrite.conflict(String.valueOf(choice.obstacle()));
        }
        return key;
    }

    private List<Change> changes(PublishedState state, EncryptionKey key) {
        List<Change> changes = new ArrayList<>();
        long bytes = 0;
        Set<String> done = new HashSet<>();
        for (Property found : state.properties().values()) {
            String name = Plans.nameOf(found.name());
            if (bytes < BYTES_MAX && encryption().isUnprotected(found, key) && done.add(name)) {
                // A revision that changes only the property would cancel its plan.
                Set<Property> together = new LinkedHashSet<>(List.of(found));
                together.addAll(Plans.withItsPlan(state, name));
                for (Property property : together) {
                    String encrypted = key.encrypt(property.name(), clear(property), null);
                    changes.add(new Change(property.name(), encrypted, Expectation.revision(property.revision())));
                    bytes += encrypted.length();
                }
            }
        }
        return changes;
    }

    private String clear(Property property) {
        Property clear = encryption().clear(property);
        if (clear == null) {
            throw RejectedWrite.conflict(RecordKind.of(property.name()).describeUnreadable(property.name(),
                    encryption().whyUnreadable(property.value())));
        }
        return clear.value();
    }

    /** Returns how many secrets were encrypted; more may be left. Returns -1 if there was nothing to do. */
    private CompletionStage<Integer> write(String by, PublishedState state, EncryptionKey key, List<Change> changes,
            Deadline deadline) {
        if (changes.isEmpty() && !remembersOthers(state, key)) {
            return CompletableFuture.completedFuture(-1);
        }
        Transaction transaction = new Transaction(Transaction.Stamp.NONE.keeping(HistoryLimits.NOTHING), by,
                changes.isEmpty() ? null : "encrypted with key " + key, null, changes);
        // A mismatch means that a secret was written meanwhile: the caller tries again.
        return nodeClient.proposingOnce(transaction, deadline)
                .thenApply(outcome -> outcome instanceof Outcome.Applied ? changes.size() : 0);
    }

    /** Whether the history has secrets, or earlier values of secrets, that are not encrypted with {@code key}. */
    private boolean remembersOthers(PublishedState state, EncryptionKey key) {
        HiddenValues hidden = encryption().hiddenIn(state);
        return state.history().newestFirst().stream().flatMap(it -> it.changes().stream())
                .flatMap(it -> Stream.of(it.before(), it.after())).filter(Objects::nonNull)
                .anyMatch(it -> encryption().isUnprotected(it, key) || hidden.isFromBeforeSecret(it));
    }
}
