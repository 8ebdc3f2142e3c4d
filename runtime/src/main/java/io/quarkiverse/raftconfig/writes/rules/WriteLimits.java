package io.quarkiverse.raftconfig.writes.rules;

import io.quarkiverse.raftconfig.properties.command.StoreLimits;

/**
 * The settings {@code quarkus.raft-config.limits.*} for writes. Bytes are counted in UTF-8.
 *
 * @param transactionBytes the most bytes of all names and values of one write
 * @param importBytes the most bytes of all names and values that one import or rollback changes
 * @param keysAgeMillis how long an idempotency key is remembered
 * @param rejectsUnchecked whether {@code checks.unchecked} is {@code reject}
 * @param trials the terms of a required trial
 * @param needsKey whether a name becomes a stored secret only with {@code secrets.key}
 */
public record WriteLimits(int nameBytes, int valueBytes, StoreLimits store, int transactionOperations, int transactionBytes,
        int importBytes, long keysAgeMillis, boolean rejectsUnchecked, TrialTerms trials, boolean needsKey,
        Durability durability) {

    public static final WriteLimits DEFAULTS = new WriteLimits(255, 64 << 10, StoreLimits.DEFAULTS, 128, 1 << 20, 8 << 20,
            600_000, false);

    /** With the default terms for trials, and outside of production. */
    public WriteLimits(int nameBytes, int valueBytes, StoreLimits store, int transactionOperations, int transactionBytes,
            int importBytes, long keysAgeMillis, boolean rejectsUnchecked) {
        this(nameBytes, valueBytes, store, transactionOperations, transactionBytes, importBytes, keysAgeMillis,
                rejectsUnchecked, TrialTerms.DEFAULTS, false, Durability.DURABLE);
    }
}
