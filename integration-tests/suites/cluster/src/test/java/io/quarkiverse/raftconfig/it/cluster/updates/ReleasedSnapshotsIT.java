package io.quarkiverse.raftconfig.it.cluster.updates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Fleet;
import io.quarkiverse.raftconfig.it.cluster.fixtures.FleetOfTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.restassured.http.ContentType;

/** Snapshots between replicas of the released version and of this one. */
@ExtendWith(FleetOfTest.class)
@Tag("update")
class ReleasedSnapshotsIT {
    private static final int LARGE_PROPERTIES = 20;
    private static final int LARGE_VALUE_BYTES = 60_000;

    @Test
    void eachVersionCatchesUpFromASnapshotOfTheOther(Fleet fleet) throws IOException {
        // given three replicas of the released version, with a short history, so that a snapshot is smaller than the log
        List<Replica> replicas = fleet.running(ReleasedApp.jar()).with("history.revisions", "1").found("a", "b", "c");
        Replica a = replicas.get(0);
        Replica b = replicas.get(1);
        Replica c = replicas.get(2);

        // when one misses more than the logs of the others hold, and comes back with this version
        a.stop();
        writeMoreThanLogsHold(List.of(b, c));
        Updates.start(a, ThreeReplicas.app());

        // then it was caught up by a snapshot of the released version
        assertThat(snapshotsInstalled(a)).isEqualTo(1);
        Updates.assertSame(replicas, "properties");

        // when two run this version, and the third, still the released one, misses as much
        b.stop();
        Updates.start(b, ThreeReplicas.app());
        c.stop();
        writeMoreThanLogsHold(List.of(a, b));
        Updates.start(c, ReleasedApp.jar());

        // then it was caught up by a snapshot of this version
        assertThat(snapshotsInstalled(c)).isEqualTo(1);
        Updates.assertSame(replicas, "properties");
        replicas.forEach(Updates::assertTakesPart);
    }

    private static void writeMoreThanLogsHold(List<Replica> replicas) {
        for (int i = 0; i < 3 * LARGE_PROPERTIES; i++) {
            replicas.getFirst().api().write("shop.large-" + i % LARGE_PROPERTIES, i + "x".repeat(LARGE_VALUE_BYTES));
        }
        for (Replica replica : replicas) {
            Requests.at(replica).contentType(ContentType.JSON).body("{\"nodeId\": \"" + replica + "\"}")
                    .post(Operator.API + "snapshots")
                    .then().statusCode(200);
        }
    }

    private static long snapshotsInstalled(Replica replica) throws IOException {
        return Files.readAllLines(replica.log()).stream().filter(it -> it.contains("caught up by a snapshot")).count();
    }
}
