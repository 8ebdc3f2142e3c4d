package io.quarkiverse.raftconfig.writes.model;

import static io.quarkiverse.raftconfig.messages.RaftConfigLog.AUDIT;

/**
 * Logs who changed what, and whose requests were rejected, in the category {@code io.quarkiverse.raftconfig.audit}. A line
 * contains property names, never values or comments.
 */
public final class AuditLog {
    private AuditLog() {
    }

    public static void wrote(String by, String what, long revision) {
        AUDIT.wrote(who(by), what, revision);
    }

    /** @param what a change other than a write of properties, such as a change of the members */
    public static void done(String by, String what) {
        AUDIT.administered(who(by), what);
    }

    public static void refused(String by, String what, String reason) {
        AUDIT.attemptRefused(who(by), what, reason);
    }

    private static String who(String by) {
        return by.isEmpty() ? "(unnamed)" : by;
    }
}
