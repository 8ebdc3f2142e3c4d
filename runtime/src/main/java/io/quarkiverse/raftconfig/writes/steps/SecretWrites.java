package io.quarkiverse.raftconfig.writes.steps;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.secrets.EncryptionKey;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption.Choice;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.Deadline;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.kinds.OutcomeDecoder;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.rules.NewSecrets;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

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
    private final RetryingNodeClient nodeClient;
    private final Node node;
    private final SecretEncryption encryption;
    private final NewSecrets newSecrets;

    SecretWrites(RetryingNodeClient nodeClient, WriteValidator validator) {
        this.nodeClient = nodeClient;
        this.node = nodeClient.node();
        this.meeting = Deadline.after(MEETING, node.clock());
        this.encryption = validator.encryption();
        this.newSecrets = new NewSecrets(validator);
    }

    /** {@code transaction} with encrypted secrets. It is a command of {@code write}, which must have passed all checks. */
    CompletableFuture<Transaction> encrypted(Transaction transaction, Write write, WriteContext context, Deadline deadline) {
        // Leaves half of the time for the write itself.
        long halfAtMillis = node.clock().nowMillis() + deadline.leftMillis() / 2;
        boolean isRequired = (write.declaresSecrets() || !node.isFollower())
                && SecretEncryption.hasSecret(transaction, context.secrets(write)::isMarked);
        BooleanSupplier forbidsClearText = () -> isRequired || !newSecrets.needingKey(write, context).isEmpty();
        return encrypted(transaction, context.secrets(write)::isSecret, forbidsClearText,
                new Deadline(node.clock(), Math.min(meeting.atMillis(), halfAtMillis), deadline.onHungDisk()))
                .thenApply(encoded -> write.intent().kind() == Cause.Kind.UNDO ? withoutDowngrade(encoded, write, context)
                        : encoded);
    }

    /** On a follower, a write falls back to clear text. An undo must not, because its caller has never seen the secret. */
    private static Transaction withoutDowngrade(Transaction encoded, Write write, WriteContext context) {
        WriteErrors.refuse(encoded.clearTextNames().filter(context.secrets(write)::isMarked).map(RecordKind::propertyOf)
                .map(name -> ReasonCode.KEY_UNAVAILABLE
                        .of("can't be encrypted now, so nothing was undone. Retry on a member, when all members have the key")
                        .at(name))
                .toList());
        return encoded;
    }

    /** @param forbidsClearText whether to reject the write, instead of storing clear text */
    private CompletableFuture<Transaction> encrypted(Transaction transaction, Predicate<String> names,
            BooleanSupplier forbidsClearText, Deadline waiting) {
        if (!SecretEncryption.hasSecret(transaction, names)) {
            return CompletableFuture.completedFuture(transaction);
        } else if (encryption.lacksEveryKey(node.state())) {
            return CompletableFuture.failedFuture(NewSecrets.withoutKeyOfOthers());
        } else if (!encryption.isOn() && !forbidsClearText.getAsBoolean()) {
            return CompletableFuture.completedFuture(transaction);
        }
        Choice choice = encryption.choose(node.state());
        EncryptionKey key = encryption.isOn() ? choice.key() : encryption.keyInUse(node.state());
        if (key == null && choice.isEarly() && !waiting.isOver()) {
            return nodeClient.afterPause()
                    .thenCompose(passed -> encrypted(transaction, names, forbidsClearText, waiting));
        } else if (key == null) {
            return CompletableFuture.completedFuture(inClearText(transaction, forbidsClearText,
                    Objects.requireNonNullElse(choice.obstacle(), "quarkus.raft-config.secrets.key is not set on this node")));
        }
        return CompletableFuture.completedFuture(node.isFollower()
                ? inClearText(transaction, forbidsClearText, "this node is a follower. Send the write to a member")
                : bounded(SecretEncryption.encrypted(transaction, key, names)));
    }

    /** The same command, which ends the secrecy of its names if {@code write} does. */
    static Transaction revealing(Transaction transaction, Write write, WriteContext context) {
        return context.secrets(write).revealed().isEmpty() ? transaction
                : transaction.stamped(transaction.stamp().with(Transaction.Secrecy.REVEALED));
    }

    private Transaction inClearText(Transaction transaction, BooleanSupplier isForbidden, String why) {
        if (isForbidden.getAsBoolean()) {
            throw WriteErrors.refused("secret",
                    ReasonCode.KEY_UNAVAILABLE.of("can't be encrypted, so nothing was written: " + why));
        }
        encryption.storesClearText(why);
        return transaction;
    }

    /** The same with a placeholder for the value of each secret. A member needs no more to check its name. */
    static StampedCommand withPlaceholders(StampedCommand command, Predicate<String> isSecret) {
        UnaryOperator<List<Change>> hidden = changes -> changes.stream()
                .map(it -> it.value() != null && isSecret.test(it.name()) ? new Change(it.name(), PLACEHOLDER, it.expectation())
                        : it)
                .toList();
        return command instanceof Transaction transaction
                ? transaction.with(hidden.apply(transaction.changes()), hidden.apply(transaction.otherwise()))
                : command;
    }

    /**
     * The result of a dry run or a plan has the caller's own values. Over HTTP, those of secrets are not shown again. The
     * result also gets the names that are no longer secret.
     */
    static CompletedWrite shown(CompletedWrite completed, Write write, WriteContext context) {
        return withRevealed(masked(completed, write, context), write, context);
    }

    /** For a retry the names are readable already, so only the cause of the first attempt has them. */
    private static CompletedWrite withRevealed(CompletedWrite completed, Write write, WriteContext context) {
        if (!write.is(Write.Option.NOT_SECRET) || !(completed.outcome() instanceof Outcome.Applied applied)) {
            return completed;
        }
        ClientVisibleState state = context.narrowedTo(write).visible();
        boolean isInHistory = applied.repeated() && state.findRevision(applied.revision()) != null;
        return completed
                .revealing(isInHistory ? state.causeOf(applied.revision()).revealed() : context.secrets(write).revealed());
    }

    private static CompletedWrite masked(CompletedWrite completed, Write write, WriteContext context) {
        if (write.origin() != Write.Origin.HTTP || !(completed.outcome() instanceof Outcome.Applied applied)
                || applied.results().isEmpty()) {
            return completed;
        }
        Predicate<String> isMarked = context.secrets(write)::isMarked;
        List<Outcome.Result> results = applied.results().stream().map(result -> {
            Property it = result.property();
            return it == null || EncryptedValue.isEncrypted(it.value()) || !isMarked.test(it.name()) ? result
                    : new Outcome.Result(result.name(), OutcomeDecoder.withheld(it), result.existed());
        }).toList();
        return completed.with(new Outcome.Applied(applied.revision(), applied.succeeded(), results, applied.repeated()));
    }

    private static Transaction bounded(Transaction encrypted) {
        long bytes = bytes(encrypted.changes()) + bytes(encrypted.otherwise());
        if (bytes > ENCRYPTED_BYTES_MAX) {
            throw new RejectedWrite(RejectedWrite.Reason.TOO_LARGE,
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
