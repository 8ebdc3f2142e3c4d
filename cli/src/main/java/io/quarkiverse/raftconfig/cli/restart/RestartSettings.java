package io.quarkiverse.raftconfig.cli.restart;

import java.time.Duration;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;

/** @param timeout how long a restart may make no progress, such as {@code 5m} */
public record RestartSettings(String timeout, boolean acceptsDowntime) {

    private static final Duration TIMEOUT_MAX = Duration.ofHours(1);

    public RestartSettings {
        if (!timeout.matches("[1-9]\\d{0,4}[smh]") || parse(timeout).compareTo(TIMEOUT_MAX) > 0) {
            throw CommandFailure.usage("--restart-timeout must be greater than 0 and at most 1h, such as 90s or 10m.");
        }
    }

    long timeoutNanos() {
        return parse(timeout).toNanos();
    }

    private static Duration parse(String timeout) {
        return Duration.parse("PT" + timeout);
    }
}
