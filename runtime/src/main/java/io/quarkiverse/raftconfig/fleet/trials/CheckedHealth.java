package io.quarkiverse.raftconfig.fleet.trials;

import java.util.List;
import java.util.stream.Stream;

/**
 * The results of the application's own health checks, outside of a trial.
 *
 * @param isReady whether its checks for startup and readiness are up
 * @param downChecks the names of its liveness checks that are down. Empty while a startup check is down
 */
public record CheckedHealth(boolean isReady, List<String> downChecks) {

    public static final CheckedHealth UP = new CheckedHealth(true, List.of());
    public static final CheckedHealth NOT_READY = new CheckedHealth(false, List.of());

    public CheckedHealth and(CheckedHealth other) {
        return new CheckedHealth(isReady && other.isReady,
                Stream.concat(downChecks.stream(), other.downChecks.stream()).toList());
    }
}
