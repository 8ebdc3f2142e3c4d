package io.quarkiverse.raftconfig.it.cluster.operations;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Certificates;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ClusterTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * Three {@linkplain RollingRestart rolling restarts} lead from a secret to certificates, as {@code docs/reference/security.md}
 * says.
 */
@Tag("processes")
@ClusterTest
@EnabledIf("canMakeCertificates")
class MoveToCertificatesIT {
    private static final String SECRET = "quarkus.raft-config.peer.secret";
    private static final String PREVIOUS = "quarkus.raft-config.peer.previous-secret";

    static boolean canMakeCertificates() {
        return Certificates.canBeMade();
    }

    @Test
    void loseNoWriteAndUseTlsAllTheTime(Cluster cluster) {
        var certificates = new Certificates(ThreeReplicas.directory(Certificates.class));
        String secret = cluster.replicas().getFirst().setting(SECRET);
        RollingRestart.of(cluster, List.of(replica -> {
            certificates.issue(replica.id());
            CertifiedReplicas.use(replica, certificates);
        }, replica -> {
            replica.unset(SECRET);
            replica.set(PREVIOUS, secret);
        }, replica -> replica.unset(PREVIOUS)));
    }
}
