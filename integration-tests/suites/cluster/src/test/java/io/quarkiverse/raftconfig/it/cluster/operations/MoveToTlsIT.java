package io.quarkiverse.raftconfig.it.cluster.operations;

import java.util.List;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Fleet;
import io.quarkiverse.raftconfig.it.cluster.fixtures.FleetOfTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;

/** The steps of "Move from plain text to TLS" in {@code docs/reference/security.md}. */
@ExtendWith(FleetOfTest.class)
@Tag("long")
class MoveToTlsIT {
    private static final String SETTINGS = "quarkus.raft-config.";

    @Test
    void aClusterWithoutTlsMovesToItWhileWritesGoOn(Fleet fleet) {
        // given three replicas without TLS
        List<Replica> replicas = fleet.inPlainText().found("a", "b", "c");
        String secret = Cluster.secret();
        try (SteadyWrites writes = SteadyWrites.through(replicas)) {
            writes.awaitMore(200);
            writes.report("before");

            // when each is restarted with a secret
            for (Replica replica : replicas) {
                replica.set(SETTINGS + "peer.secret", secret);
                restart(replica);
                writes.awaitMore(100);
                writes.report(replica + " has a secret");
            }

            // then they have stopped talking in plain text, though they would still accept it
            replicas.forEach(MoveToTlsIT::awaitNoPlainText);

            // when they are restarted without the consent to plain text
            for (Replica replica : replicas) {
                replica.unset(SETTINGS + "peer.insecure");
                restart(replica);
                writes.awaitMore(100);
                writes.report(replica + " accepts only TLS");
            }
            writes.stop();

            // then no acknowledged write is lost
            replicas.forEach(MoveToTlsIT::awaitNoPlainText);
            writes.assertNoErrors();
            replicas.forEach(writes::assertNothingLostAt);
        }
    }

    private static void awaitNoPlainText(Replica replica) {
        Awaitility.await().atMost(Fleet.TIMEOUT)
                .until(() -> replica.status().json().path("peersInPlainText").asInt(-1) == 0);
    }

    private static void restart(Replica replica) {
        replica.stop();
        replica.start();
        replica.awaitReady(Cluster.START_TIMEOUT);
    }
}
