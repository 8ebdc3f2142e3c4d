package io.quarkiverse.raftconfig.it.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Certificates;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;

/** Which peers may connect to the peer port of replicas that have certificates. {@link RollingRestartIT} covers a secret. */
@Tag("processes")
@ExtendWith(CertifiedReplicas.class)
@EnabledIf("canMakeCertificates")
class SecurityIT {
    /** Some of the waits include the start of a process. */
    private static final Duration SOON = Cluster.START_TIMEOUT;
    private static final String IDENTITY = "quarkus.raft-config.peer.identity";

    static boolean canMakeCertificates() {
        return Certificates.canBeMade();
    }

    @Test
    void aStrangerIsRejectedByTls(Cluster cluster, Certificates certificates) {
        // given the port of a replica, and an authority that has certified no replica
        int port = Integer.parseInt(cluster.replicas().getFirst().setting("quarkus.raft-config.peer.port"));
        var others = new Certificates(certificates.file("others"));
        others.issue("b");

        // when a client connects without a certificate, or with one of that authority, then TLS ends the connection
        assertThat(certificates.connect(port)).contains("SSL alert number");
        assertThat(others.connect(port, "-cert", "b.crt", "-key", "b.key")).contains("SSL alert number");
    }

    @Test
    void certificatesAreReplacedWhileWritesGoOn(Cluster cluster, Certificates certificates) throws IOException {
        // given a client that writes a hundred times a second
        Replica leader = cluster.awaitLeader(SOON);
        Replica replica = cluster.allBut(leader).get(0);
        Replica other = cluster.allBut(leader).get(1);
        long term = leader.status().json().path("term").asLong();
        try (SteadyWrites writes = SteadyWrites.through(cluster.allBut(replica))) {
            // when a follower comes back with the certificate of another one, and would not notice itself
            replica.stop();
            CertifiedReplicas.show(replica, certificates, other.id());
            replica.set(IDENTITY, "cluster");
            replica.start();

            // then it is rejected, with the reason
            awaitProblem(leader, replica, "the DNS names " + other);

            // when it comes back with its own certificate, which has expired, then both ends say so
            replica.kill();
            certificates.issue(replica.id(), Instant.now().minusSeconds(60));
            CertifiedReplicas.show(replica, certificates, replica.id());
            replica.unset(IDENTITY);
            replica.start();
            awaitProblem(leader, replica, "its certificate has expired");
            awaitLog(replica, "RAFTCFG03072");

            // when all certificates are replaced, then replicas use them without a restart
            cluster.replicas().forEach(it -> certificates.issue(it.id()));
            for (Replica each : cluster.replicas()) {
                awaitLog(each, "RAFTCFG03073");
            }
            replica.awaitReady(SOON);
            int port = Integer.parseInt(leader.setting("quarkus.raft-config.peer.port"));
            assertThat(certificates.connect(port)).contains(Files.readString(certificates.file(leader + ".crt")));

            // and there was no election, and no write is lost
            writes.awaitMore(100);
            writes.report("certificates replaced");
            writes.stop();
            writes.assertNoErrors();
            assertThat(leader.status().json().path("term").asLong()).isEqualTo(term);
            cluster.replicas().forEach(writes::assertNothingLostAt);
        }
    }

    private static void awaitProblem(Replica at, Replica peer, String problem) {
        await().atMost(SOON).untilAsserted(() -> assertThat(Requests.at(at).get("/raft-config/v1/status").jsonPath()
                .getString("peers.find { it.id == '" + peer + "' }.problem")).contains(problem));
    }

    private static void awaitLog(Replica replica, String message) {
        Path log = replica.log();
        await().atMost(SOON).untilAsserted(() -> assertThat(Files.readString(log)).contains(message));
    }
}
