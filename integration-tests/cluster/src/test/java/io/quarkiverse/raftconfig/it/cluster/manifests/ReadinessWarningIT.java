package io.quarkiverse.raftconfig.it.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** The default readiness can take a whole Service down, so an application in Kubernetes has to choose. */
@Tag("processes")
class ReadinessWarningIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({ "true, , 1", "true, leader, 0", "false, , 0" })
    void isLoggedOnceInKubernetesWithoutTheSetting(boolean inKubernetes, String readiness, int warnings) throws IOException {
        // The build itself may run in Kubernetes.
        Map<String, String> environment = Map.of("KUBERNETES_SERVICE_HOST", inKubernetes ? "127.0.0.1" : "");
        try (Replica replica = new Replica("a", Ports.free(), directory, ThreeReplicas.app(), LongLimits.JVM,
                environment)) {
            if (readiness != null) {
                replica.set("quarkus.raft-config.health.readiness", readiness);
            }
            replica.start();
            replica.awaitReady(Cluster.START_TIMEOUT);

            assertThat(Files.readAllLines(replica.log())).filteredOn(it -> it.contains("RAFTCFG01242")).hasSize(warnings);
        }
    }
}
