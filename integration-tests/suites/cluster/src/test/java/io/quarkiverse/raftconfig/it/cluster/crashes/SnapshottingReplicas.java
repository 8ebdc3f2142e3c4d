package io.quarkiverse.raftconfig.it.cluster.crashes;

import java.util.Map;

import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * As {@link ThreeReplicas}, with snapshots so often that one is rarely far away, and so small, for want of a history, that one
 * is soon sent in place of the log.
 */
final class SnapshottingReplicas extends ThreeReplicas {
    SnapshottingReplicas() {
        super(Map.of("quarkus.raft-config.election-timeout", "1s",
                "quarkus.raft-config.history.revisions", "1",
                "quarkus.raft-config.snapshot.entries", "800",
                "quarkus.raft-config.snapshot.size", "4M"));
    }
}
