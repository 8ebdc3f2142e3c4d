package io.quarkiverse.raftconfig.rest.access;

import org.eclipse.microprofile.config.Config;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/** Finds passwords that Java could not decode. The ready-made store checks its other logins here. */
public final class PasswordSettings {
    public static final String OF_ADMIN = "quarkus.raft-config.admin-password";

    private static final char REPLACEMENT = 0xFFFD;

    private PasswordSettings() {
    }

    /** Logs an error if nobody can log in with the value of {@code setting}. */
    public static void check(Config config, String setting) {
        String password = config.getConfigValue(setting).getValue();
        if (password != null && isUndecoded(password)) {
            RaftConfigLog.LOG.passwordNotDecoded(setting);
        }
    }

    /** Such a password must open nothing. The JVM has replaced its characters, so their number would be the only secret. */
    public static boolean isUndecoded(String password) {
        return password.indexOf(REPLACEMENT) >= 0;
    }
}
