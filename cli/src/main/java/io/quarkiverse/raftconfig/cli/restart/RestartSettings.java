package io.quarkiverse.raftconfig.cli.restart;

import java.time.Duration;
import java.util.Objects;

import io.quarkiverse.raftconfig.api.DurationForm;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;

/** @param timeout how long a restart may make no progress, such as {@code 5m} */
public record RestartSettings(String timeout, boolean acceptsDowntime) {

    private static final Duration TIMEOUT_MAX = Duration.ofHours(1);

    public RestartSettings {
        Duration duration = DurationForm.RESTART.parse(timeout);
        if (duration == null || duration.compareTo(TIMEOUT_MAX) > 0) {
            throw CommandFailure.usage("--restart-timeout must be greater than 0 and at most 1h, such as 90s or 10m.");
        }
    }

    long timeoutNanos() {
        return Objects.requireNonNull(DurationForm.RESTART.parse(timeout)).toNanos();
    }
}
