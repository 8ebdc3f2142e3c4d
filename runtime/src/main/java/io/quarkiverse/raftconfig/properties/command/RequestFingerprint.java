package io.quarkiverse.raftconfig.properties.command;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;

/**
 * Shows whether two requests with the same idempotency key are the same: the SHA-256, in hexadecimal, of everything that a
 * retry must repeat.
 *
 * <pre>
 * transaction: comment? | expected revision + 1 | changes [| count | count x (name | expectation) | changes to be made otherwise]
 * rollback:    65 | comment? | expected revision + 1 | to revision | prefix
 * changes:     count | count x (name | value? | expectation)
 * </pre>
 *
 * The part in brackets is left out if the transaction has neither compares nor other changes. The prefix of the expected
 * revision and the cause are not part of it, because a retry has them if the feature level has risen since the first attempt.
 * <p>
 * These bytes are frozen. Fingerprints are stored in the state, and every replica computes them itself: if two versions
 * disagreed, a retry would be rejected, and replicas would have different states. So this class uses no codec of
 * commands, which may change: they have only the primitives of {@link StateWriter} in common. A new kind of command or
 * expectation gets a tag of its own here; what is here stays.
 */
public final class RequestFingerprint {
    private static final int ROLLBACK = 65;

    private RequestFingerprint() {
    }

    /** @param command with an idempotency key, so not one in a session */
    public static String of(StampedCommand command) {
        return sha256(StateWriter.toBytes(out -> {
            switch (command) {
                case Transaction transaction -> write(out, transaction);
                case Rollback rollback -> out.u8(ROLLBACK).nullable(rollback.comment()).number(rollback.expectedRevision() + 1)
                        .number(rollback.toRevision()).string(rollback.prefix());
                case SessionCommand _ -> throw new AssertionError("a write in a session has no idempotency key");
            }
        }));
    }

    /** In hexadecimal. */
    public static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    private static void write(StateWriter out, Transaction transaction) {
        out.nullable(transaction.comment()).number(transaction.expectedRevision() + 1)
                .all(transaction.changes(), RequestFingerprint::write);
        if (!transaction.compares().isEmpty() || !transaction.otherwise().isEmpty()) {
            out.all(transaction.compares(), RequestFingerprint::write).all(transaction.otherwise(), RequestFingerprint::write);
        }
    }

    private static void write(StateWriter out, Compare compare) {
        write(out.string(compare.name()), compare.expectation());
    }

    private static void write(StateWriter out, Change change) {
        write(out.string(change.name()).nullable(change.value()), change.expectation());
    }

    private static void write(StateWriter out, Expectation expectation) {
        switch (expectation) {
            case Expectation.None _ -> out.u8(0);
            case Expectation.Absent _ -> out.u8(1);
            case Expectation.Present _ -> out.u8(2);
            case Expectation.AtRevision at -> out.u8(3).number(at.revision());
            case Expectation.WithValue with -> out.u8(4).string(with.value());
            case Expectation.AtVersion at -> out.u8(5).number(at.version());
        }
    }
}
