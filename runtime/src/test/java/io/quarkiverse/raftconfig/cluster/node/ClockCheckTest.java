package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Nodes whose wall clocks disagree. */
class ClockCheckTest {
    @Test
    void theLeaderWarnsOfAClockThatDisagreesOnceUntilItAgrees() {
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId wrong = cluster.follower();
        try (Logged logged = Logged.forOperators()) {
            // given a follower whose clock is almost right, when something is written, then there is no warning
            cluster.loop(wrong).jumpWall(9_000);
            writeAndCompare(cluster, "1");
            assertThat(logged.messages()).isEmpty();

            // when it is a minute behind, then the warning names it, once
            cluster.loop(wrong).jumpWall(-69_000);
            writeAndCompare(cluster, "2");
            writeAndCompare(cluster, "3");
            assertThat(logged.messages()).singleElement(STRING).contains("RAFTCFG01113")
                    .contains("Node " + leader + " is the leader").contains("clock of node " + wrong + " is 60 s behind")
                    .contains("NTP");

            // and once more after it has agreed
            cluster.loop(wrong).jumpWall(60_000);
            writeAndCompare(cluster, "4");
            cluster.loop(wrong).jumpWall(60_000);
            writeAndCompare(cluster, "5");
            assertThat(logged.messages()).hasSize(2).last(STRING).contains("60 s ahead of");
        }
    }

    @Test
    void aClockAtTheLimitIsNotWarnedOfAgainAndAgain() {
        // given a follower whose clock drifts past what is tolerated, so that the time of an answer decides
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId wrong = cluster.follower();
        cluster.loop(wrong).jumpWall(9_990);
        try (Logged logged = Logged.forOperators()) {
            for (int i = 0; i < 200; i++) {
                cluster.loop(wrong).jumpWall(i % 10 == 0 ? 1 : 0);
                cluster.get(cluster.put(cluster.leader(), "a", "" + i));
                cluster.time().passMillis(200);
            }
            assertThat(logged.messages()).hasSize(1);
        }
    }

    @Test
    void aLeaderWhoseClockDiffersFromThoseOfMostSaysThatItIsItsOwn() {
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        try (Logged logged = Logged.forOperators()) {
            cluster.loop(leader).jumpWall(Duration.ofDays(400).toMillis());
            writeAndCompare(cluster, "1");
            assertThat(logged.messages()).singleElement(STRING).contains("RAFTCFG01114")
                    .contains("Node " + leader + " is the leader, and its clock is probably wrong")
                    .contains(cluster.follower() + " is 34560000 s behind");
        }
    }

    private static void writeAndCompare(VirtualCluster cluster, String value) {
        cluster.get(cluster.put(cluster.leader(), "a", value));
        cluster.time().passMillis(1_000);
    }
}
