package io.quarkiverse.raftconfig.rest;

import io.quarkiverse.raftconfig.rest.http.MemoryClaim;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.properties.BackupOperations;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/** The kinds of bodies, and how large each can be. {@link RequestFilter} rejects larger ones before anything reads them. */
enum BodyLimit {
    /** For requests without values. */
    SMALL,
    VALUE,
    TRANSACTION,
    IMPORT,
    BACKUP;

    long bytesMax(WriteLimits limits) {
        return switch (this) {
            case SMALL -> 64 << 10;
            case VALUE -> inJson(limits.valueBytes());
            case TRANSACTION -> inJson(limits.transactionBytes());
            case IMPORT -> limits.importBytes();
            // The history has the same limit as the current properties. The rest is for idempotency keys.
            case BACKUP -> 2 * limits.store().bytes() + (64 << 20);
        };
    }

    /** @param bytesMax the lower of this limit and that of the HTTP server */
    Problem exceeded(long bytesMax, WriteLimits limits) {
        String setting = bytesMax < bytesMax(limits) ? "quarkus.http.limits.max-body-size" : switch (this) {
            case SMALL -> null;
            case VALUE -> "quarkus.raft-config.limits.value-size";
            case TRANSACTION -> "quarkus.raft-config.limits.transaction-size";
            case IMPORT -> "quarkus.raft-config.limits.import-size";
            case BACKUP -> "quarkus.raft-config.limits.state-size";
        };
        return Problem.tooLarge("The body has more than " + bytesMax + " bytes"
                + (setting == null ? "" : ". This limit follows from " + setting));
    }

    /**
     * Called with the first bytes of a large body, before memory is claimed for the rest.
     *
     * @throws Problem if they show that the body is of another kind
     */
    void begin(byte[] firstBytes, MemoryClaim memory) {
        if (this == BACKUP) {
            BackupOperations.requireBeginning(firstBytes);
            memory.markAsBackup();
        }
    }

    /** The longest JSON escape of one byte has six. There is room for everything except names and values. */
    private static long inJson(int contentBytes) {
        return 6L * contentBytes + (16 << 10);
    }
}
