package io.quarkiverse.raftconfig.runtime.boot;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.NodeId;

/** A cluster of one becomes one of several, over real sockets: whose port is open when, no simulated network shows. */
class GrownFromOneTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void takesInWhoAsksOnceItIsToldOfOthers(@TempDir Path parent) throws Exception {
        try (LocalNodes nodes = new LocalNodes(parent)) {
            // given a cluster of one
            nodes.startAlone("a");
            await().atMost(PATIENCE).until(() -> nodes.status("a").caughtUp());
            nodes.stop("a");

            // when it is started with a list of several, then another can join it
            nodes.start("a");
            nodes.startJoiner("b", "a");
            await().atMost(PATIENCE).until(() -> nodes.status("b").membershipStatus() == MembershipStatus.LEARNER);
        }
    }

    @Test
    void findsTheFirstAgain(@TempDir Path parent) throws Exception {
        try (LocalNodes nodes = new LocalNodes(parent)) {
            // given a cluster of one that has taken in another, and nobody has told the address of the first
            nodes.startAlone("a");
            await().atMost(PATIENCE).until(() -> nodes.status("a").caughtUp());
            SortedMap<NodeId, WantedMember> seats = new TreeMap<>();
            seats.put(new NodeId("a"), new WantedMember(null, true));
            seats.put(new NodeId("b"), new WantedMember(nodes.address("b"), true));
            var joining = nodes.beginJoiner("b", "a");
            nodes.changeMembers("a", seats);
            nodes.add("b", joining);

            // when the other is started again
            nodes.stop("b");
            nodes.startJoiner("b", "a");

            // then the two go on
            await().atMost(PATIENCE).until(() -> nodes.status("a").caughtUp() && nodes.status("b").caughtUp());
            nodes.write("b", "both");
        }
    }
}
