package io.quarkiverse.raftconfig.it.cluster.operations;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

import io.quarkiverse.raftconfig.it.cluster.Cluster;

/** {@link RollingRestart}, of an application that is made for it. */
@ExtendWith(RehearsedReplicas.class)
@EnabledIfSystemProperty(named = "cluster.long", matches = "true", disabledReason = "runs in the stage long")
class RehearsedRestartIT {
    @Test
    void causesOneElectionAtMostForEachReplicaAndLosesNoWrite(Cluster cluster) {
        RollingRestart.measure(cluster);
    }
}
