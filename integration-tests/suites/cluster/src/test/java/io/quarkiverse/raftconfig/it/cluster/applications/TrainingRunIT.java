package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.LoadedClasses;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** An application starts without a store while it makes an archive of classes, as in {@code k8s/Dockerfile}. */
@Tag("processes")
class TrainingRunIT {

    @ParameterizedTest
    @CsvSource({ "cluster.orders, DeltaDecoder", "cluster.embedded, Http2ServerConnection" })
    void itLoadsTheClassesOfAConnectionOverTls(String app, String ofItsRole) throws IOException {
        Path directory = Files.createDirectories(ThreeReplicas.directory(TrainingRunIT.class).resolve(app));
        Path classes = directory.resolve("classes.log");
        List<String> options = List.of("-XX:TieredStopAtLevel=1", "-XX:ArchiveClassesAtExit=app.jsa",
                LoadedClasses.option(classes));
        try (Replica replica = new Replica("a", Ports.free(), directory, Path.of(ThreeReplicas.required(app)), options,
                Map.of("raft-config.integration-test", "true"))) {
            replica.unset("quarkus.raft-config.node-id");

            replica.start();
            replica.awaitReady(Cluster.START_TIMEOUT);

            // The end of a handshake needs this class.
            assertThat(Files.readString(classes)).contains("sun.security.ssl.Finished$FinishedMessage ", "." + ofItsRole + " ");
            assertThat(replica.logTail(100)).doesNotContain("ERROR");
            replica.kill();
        }
    }
}
