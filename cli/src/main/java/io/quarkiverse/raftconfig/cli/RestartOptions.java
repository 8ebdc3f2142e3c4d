package io.quarkiverse.raftconfig.cli;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.restart.RestartSettings;
import picocli.CommandLine.Option;

/** The options that {@code restart} shares with the writes. */
final class RestartOptions {

    @Option(names = "--restart-timeout", paramLabel = "DURATION", description = "How long a restart may wait for an instance, up to 1h. Default: 5m.")
    @Nullable
    String timeout;

    /** Fails if an option is invalid. */
    RestartSettings settings(boolean acceptsDowntime) {
        return new RestartSettings(Objects.requireNonNullElse(timeout, "5m"), acceptsDowntime);
    }
}
