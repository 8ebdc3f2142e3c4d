package io.quarkiverse.raftconfig.it.cluster.operations;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ClusterTest;

/** {@link RollingRestart}, of an application as Quarkus packages it if nothing else is said. */
@Tag("processes")
@ClusterTest
class RollingRestartIT {
    private static final String SECRET = "quarkus.raft-config.peer.secret";
    private static final String PREVIOUS = "quarkus.raft-config.peer.previous-secret";

    /** The secret can be changed by that, too: one that is cut off would not become ready, or cause elections. */
    @Test
    void causesOneElectionAtMostForEachReplicaAndLosesNoWriteWhileTheSecretIsChanged(Cluster cluster) {
        String previous = cluster.replicas().getFirst().setting(SECRET);
        String next = Cluster.secret();
        RollingRestart.of(cluster, List.of(replica -> {
            replica.set(SECRET, next);
            replica.set(PREVIOUS, previous);
        }, replica -> replica.unset(PREVIOUS)));
    }
}
