package io.quarkiverse.raftconfig.rest;

import io.quarkiverse.raftconfig.writes.WriteLimits;

/** How large the body of a request can be. {@link RequestFilter} rejects larger ones before anything reads them. */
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

    /** The longest JSON escape of one byte has six. There is room for everything except names and values. */
    private static long inJson(int contentBytes) {
        return 6L * contentBytes + (16 << 10);
    }
}
