package io.quarkiverse.raftconfig.writes.rules;

import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteSecrets;

/** Without {@code If-Match}, a secret can only be created and not overwritten, because the client can't have read its value. */
public final class SecretOverwriteGuard {
    private SecretOverwriteGuard() {
    }

    /**
     * The same write, in which the listed secrets are expected to be absent. Unlike a check, an expectation also covers a
     * secret that is created while this write is in progress.
     */
    public static Write guarded(Write write, WriteContext context) {
        if (!isGuarded(write)) {
            return write;
        }
        Predicate<Change> putsSecret = putsSecret(write, context);
        if (write.concerned().stream().noneMatch(putsSecret)) {
            return write;
        }
        UnaryOperator<Change> onlyIfAbsent = it -> putsSecret.test(it) ? new Change(it.name(), it.value(), Expectation.absent())
                : it;
        // A compare shows that the client knows the secret, but only if the compare holds.
        Transaction transaction = write.transaction();
        Set<String> compared = transaction.compares().stream().map(Compare::name).collect(Collectors.toSet());
        return write.with(transaction.with(
                transaction.changes().stream().map(it -> compared.contains(it.name()) ? it : onlyIfAbsent.apply(it)).toList(),
                transaction.otherwise().stream().map(onlyIfAbsent).toList()));
    }

    /** {@link WriteRule#IF_MATCH_FOR_SECRETS}. It also applies if only the restored value is secret. */
    static void check(Write write, WriteContext context) {
        if (write.is(Write.Option.UNCONDITIONAL)) {
            WriteSecrets secrets = context.beforeFirstAttempt(write).secrets(write);
            Predicate<Change> restoresSecret = it -> it.value() != null && secrets.isSecret(it.name());
            write.concerned().stream().filter(restoresSecret).findFirst().ifPresent(secret -> {
                throw RejectedWrite.of(RejectedWrite.Reason.NO_CONDITION, ReasonCode.SECRET_ROLLED_BACK.of(secret.name()));
            });
        }
    }

    /** The caller could read a value that was in clear text until now, so that value needs no {@code If-Match}. */
    private static Predicate<Change> putsSecret(Write write, WriteContext context) {
        WriteContext before = context.beforeFirstAttempt(write);
        WriteSecrets secrets = before.secrets(write);
        return it -> it.value() != null && (secrets.isEncrypted(it.name()) || secrets.isSecretName(it.name())
                || (secrets.isSecret(it.name()) && before.stored().find(it.name()) == null));
    }

    private static boolean isGuarded(Write write) {
        return write.is(Write.Option.UNCONDITIONAL) && write.kind().listsChanges();
    }

    /** Whether {@link #guarded} has added the expectation of {@code change}. */
    private static boolean isGuard(Change change, Write write) {
        return isGuarded(write) && change.expectation() instanceof Expectation.Absent;
    }

    /** Whether {@link #guarded} has added an expectation to the first branch of {@code write}. */
    static boolean guards(Write write) {
        return write.transaction().changes().stream().anyMatch(it -> isGuard(it, write));
    }

    /** The same failure, unless a guard has caused it: then the caller learns how to overwrite the secret. */
    public static Throwable explained(Throwable failure, Write write) {
        return failure instanceof RevisionMismatch mismatch
                && write.changes().stream().anyMatch(it -> it.name().equals(mismatch.name()) && isGuard(it, write))
                        ? RejectedWrite.of(RejectedWrite.Reason.NO_CONDITION,
                                ReasonCode.SECRET_EXISTS.of(String.valueOf(mismatch.getMessage())).with("name",
                                        mismatch.name()))
                        : failure;
    }
}
