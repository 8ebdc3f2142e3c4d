package io.quarkiverse.raftconfig.health;

import java.util.Objects;

/** What the health checks of a node answer, without an application: {@link #UP}, or the reason. */
public final class Checks {
    public static final String UP = "UP";

    private Checks() {
    }

    public static String started(HealthDataSource node) {
        return Objects.requireNonNullElse(new DownReasons(node, node.status()).notStarted(), UP);
    }

    public static String ready(HealthDataSource node) {
        return Objects.requireNonNullElse(new DownReasons(node, node.status()).notReady(), UP);
    }

    public static String store(HealthDataSource node) {
        return Objects.requireNonNullElse(new DownReasons(node, node.status()).notCurrent(), UP);
    }
}
