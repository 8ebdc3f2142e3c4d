package io.quarkiverse.raftconfig.it.cluster.operations;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import io.quarkiverse.raftconfig.it.cluster.Cluster;

/** {@link RollingRestart}, of an application that is made for it. */
@ExtendWith(RehearsedReplicas.class)
@Tag("long")
class RehearsedRestartIT {
    @Test
    void causesOneElectionAtMostForEachReplicaAndLosesNoWrite(Cluster cluster) {
        RollingRestart.measure(cluster);
    }
}
