package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.Set;
import java.util.concurrent.CancellationException;

import org.jspecify.annotations.Nullable;

import io.quarkus.runtime.configuration.ConfigurationException;

/** The exceptions with which a start fails. Each names the setting to look at, if there is one. */
final class StartErrors {
    private StartErrors() {
    }

    static ConfigurationException wrong(String name, String message) {
        return new ConfigurationException(message, Set.of(key(name)));
    }

    static ConfigurationException refused(Throwable cause, String setting) {
        return new ConfigurationException(String.valueOf(cause.getMessage()), unexplained(cause), Set.of(key(setting)));
    }

    static RuntimeException failure(@Nullable Throwable cause) {
        if (cause instanceof ConfigurationException explained) {
            return explained;
        }
        String message = cause == null ? null : cause.getMessage();
        return new ConfigurationException("The node can't start: " + (message == null ? String.valueOf(cause) : message),
                unexplained(cause));
    }

    /** Null if a message for operators has the reason: Quarkus would hide it in the stack trace of the cause. */
    private static @Nullable Throwable unexplained(@Nullable Throwable cause) {
        boolean isExplained = cause instanceof CancellationException
                || (cause != null && String.valueOf(cause.getMessage()).startsWith("RAFTCFG"));
        return isExplained ? null : cause;
    }
}
