package io.quarkiverse.raftconfig.it.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** The ready-made store as its image starts it. The other tests of {@code processes} skip its warm-up. */
@Tag("processes")
class WarmUpIT {
    private final Cluster cluster = StoreMembers.asInImage(ThreeReplicas.directory(WarmUpIT.class), 3, "512m");

    @BeforeEach
    void start() {
        // A stall must cause no election and no timeout, which would end the warm-up early.
        for (Replica member : cluster.replicas()) {
            member.set("quarkus.raft-config.election-timeout", "5s");
            member.set("raft-config.test.time-factor", "3");
            member.set("raft-config.test.skip-warm-up", "true");
        }
        cluster.start();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aMemberWarmsUpBeforeItIsReadyAndLeavesNoTrace() throws IOException {
        // given a member that has stopped
        Replica member = cluster.replicas().get(2);
        long revision = revision();
        member.stop();
        Files.delete(member.log());

        // when it starts again, then it is ready only after its warm-up
        member.unset("raft-config.test.skip-warm-up");
        member.start();
        member.awaitReady(Cluster.START_TIMEOUT);
        assertThat(member.log()).content().containsPattern("RAFTCFG05481|RAFTCFG05482.*has passed");

        // and neither its metrics nor the history nor the audit log have anything of that
        assertThat(member.get("/q/metrics").body()).contains("raft_config_leader_known")
                .doesNotContain("method=\"PUT\"", "raft_config_reads_seconds", "raft_config_writes_seconds");
        assertThat(revision()).isEqualTo(revision);
        assertThat(member.log()).content().doesNotContain("RAFTCFG053", " ERROR ");
    }

    private long revision() {
        return RawRequest.of("admin", "GET", "/properties?limit=1", "text/plain", "").sendTo(cluster.replicas().get(0)).json()
                .required("revision").asLong();
    }
}
