package io.quarkiverse.raftconfig.rest.access;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/** Finds passwords that do not arrive as the operator has written them. The ready-made store checks its other logins here. */
public final class PasswordSettings {
    public static final String OF_ADMIN = "quarkus.raft-config.admin-password";

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)(:.*)?}");
    private static final char REPLACEMENT = 0xFFFD;

    private PasswordSettings() {
    }

    /** Logs what has happened to the value of {@code setting}, if anything has. */
    public static void check(Config config, String setting) {
        String password = config.getConfigValue(setting).getValue();
        if (password != null && isUndecoded(password)) {
            RaftConfigLog.LOG.passwordNotDecoded(setting);
        } else if (isChanged(config, setting)) {
            RaftConfigLog.LOG.passwordChanged(setting);
        }
    }

    /** Such a password must open nothing. The JVM has replaced its characters, so their number would be the only secret. */
    public static boolean isUndecoded(String password) {
        return password.indexOf(REPLACEMENT) >= 0;
    }

    /** A value that is only a variable, such as that of {@code k8s/store}, is written in that variable. */
    private static boolean isChanged(Config config, String name) {
        ConfigValue value = config.getConfigValue(name);
        String written = value.getRawValue();
        if (written == null || written.isEmpty()) {
            return false;
        }
        Matcher variable = VARIABLE.matcher(written);
        return variable.matches() ? isChanged(config, variable.group(1)) : !written.equals(value.getValue());
    }
}
