package io.quarkiverse.raftconfig.it.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.awaitility.Awaitility;

import com.microsoft.playwright.Locator;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** Starts replicas again that have ended, as Kubernetes or systemd would. */
final class Supervisor {
    private Supervisor() {
    }

    /** From its next start on, the store may restart it. */
    static void announce(Replica replica) {
        replica.set("quarkus.raft-config.restart.supervised", "true");
        replica.set("quarkus.raft-config.restart.drain-time", "1s");
        replica.set("raft-config.test.good-start-seconds", "3");
    }

    /** Supervises until the page shows {@code end}, and returns the replicas in the order of their starts. */
    static List<Replica> runUntil(Locator end, List<Replica> replicas) {
        List<Replica> started = new ArrayList<>();
        Awaitility.await().pollInSameThread().pollInterval(Duration.ofMillis(200)).atMost(Cluster.START_TIMEOUT).until(() -> {
            replicas.stream().filter(replica -> !replica.isAlive()).forEach(replica -> {
                replica.start();
                started.add(replica);
            });
            return end.isVisible();
        });
        return started;
    }
}
