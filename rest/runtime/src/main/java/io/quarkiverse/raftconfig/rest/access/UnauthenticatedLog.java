package io.quarkiverse.raftconfig.rest.access;

import static io.quarkiverse.raftconfig.messages.RaftConfigLog.AUDIT;

import java.util.concurrent.Executor;

/**
 * Writes requests without valid credentials to the audit log: the first ten of a minute, and at its end the number of the
 * others. Otherwise anyone who can reach the port could fill the disk.
 */
final class UnauthenticatedLog {
    private static final int LINES_MAX = 10;

    private final Executor afterAMinute;
    private long rejected;

    UnauthenticatedLog(Executor afterAMinute) {
        this.afterAMinute = afterAMinute;
    }

    synchronized void log(String address, String request) {
        if (rejected++ == 0) {
            afterAMinute.execute(this::endMinute);
        }
        if (rejected <= LINES_MAX) {
            AUDIT.unauthenticated(address, request);
        }
    }

    synchronized void endMinute() {
        if (rejected > LINES_MAX) {
            AUDIT.moreUnauthenticated(rejected - LINES_MAX);
        }
        rejected = 0;
    }
}
