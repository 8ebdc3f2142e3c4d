package io.quarkiverse.raftconfig.it.cluster.crashes;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ClusterTest;

/**
 * A killed leader is replaced because its connections break. The election timeout is too long to play a part. Two kills in a
 * build, or {@code -Dcluster.kills=30}. {@code Load fail-over} measures the time.
 */
@Tag("processes")
@Tag("long")
@ClusterTest
class FailoverIT {
    @BeforeAll
    static void configure(Cluster cluster) {
        cluster.replicas().forEach(it -> it.set("quarkus.raft-config.election-timeout", "2m"));
    }

    @Test
    void writesGoOnSoonAfterEveryKillOfALeaderAndNothingIsLost(Cluster cluster) {
        // given clients that write all the time

        try (WriteLoad load = WriteLoad.start(cluster, "fail-over", 2)) {
            for (int kill = 1; kill <= Integer.getInteger("cluster.kills", 2); kill++) {
                // when the leader is killed, then the next write is acknowledged long before an election timeout
                Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
                Cluster.Takeover takeover = cluster.killAndWrite(leader, "shop.kills", Integer.toString(kill));

                System.out.printf("kill %d: %s, next acknowledgement after %s, by %s%n", kill, leader,
                        Percentiles.millis(takeover.firstAck()), takeover.through());
                cluster.start();
            }
            load.stop();

            // and nothing that was acknowledged is lost, on any replica
            cluster.awaitLeader(Cluster.START_TIMEOUT);
            cluster.replicas().forEach(replica -> replica.api().readLinearizable("shop.kills"));
            cluster.replicas().forEach(load::assertNothingLostAt);
            System.out.printf("%d writes acknowledged, none lost%n", load.acknowledged());
        }
    }
}
