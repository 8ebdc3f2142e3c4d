package io.quarkiverse.raftconfig.cluster.node;

import static io.quarkiverse.raftconfig.cluster.node.Memberships.assertVoters;
import static io.quarkiverse.raftconfig.cluster.node.Memberships.change;
import static io.quarkiverse.raftconfig.cluster.node.Memberships.replica;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** Nodes that no member lists ask to join. */
class JoiningTest {
    private static final NodeId N1 = VirtualCluster.id(1);
    private static final NodeId N2 = VirtualCluster.id(2);
    private static final NodeId N3 = VirtualCluster.id(3);
    private static final NodeId N4 = VirtualCluster.id(4);
    private static final NodeId N5 = VirtualCluster.id(5);

    @Test
    void takesInWhoAsksAndMakesVotersUpToAsManyAsAreToBe() {
        // given a cluster of one that is to have three voters, and a value
        VirtualCluster cluster = new VirtualCluster(1, 1)
                .with(base -> TestSettings.with(base, new MembershipSettings(true, List.of("n1:7420"), null, 3, 0, 0)));
        cluster.startAll();
        cluster.awaitLeader();
        cluster.get(cluster.put(N1, "a", "1"));

        // when three nodes without a list ask to join
        for (NodeId joiner : List.of(N2, N3, N4)) {
            join(cluster, joiner, 3);
        }

        // then two have become voters, the third stays a learner, and all have the value
        cluster.await(() -> cluster.node(N1).status().membership().voters().size() == 3
                && !cluster.node(N1).status().changing() && cluster.node(N4).status().caughtUp());
        cluster.time().passMillis(10_000);
        assertVoters(cluster, N1, N1, N2, N3);
        assertThat(cluster.node(N4).status().membershipStatus()).isEqualTo(MembershipStatus.LEARNER);
        assertThat(cluster.value(N4, "a")).isEqualTo("1");
        assertThat(cluster.node(N4).status().identity().clusterId())
                .isEqualTo(cluster.node(N1).status().identity().clusterId());

        // and a learner that is stopped has not left
        cluster.stop(N4);
        cluster.time().passMillis(10_000);
        assertThat(cluster.node(N1).status().membership().learners()).extracting(ReplicaId::node).containsExactly(N4);
    }

    /** An application reads most of its configuration once, when it starts. */
    @Test
    void beginsWithThePresentStateAndNotWithOneOfThePast() {
        VirtualCluster cluster = withAnOldAndANewValue();
        List<String> seen = new ArrayList<>();

        // when a node joins
        cluster.startJoiner(N4).firstState().thenRun(() -> seen.add(cluster.value(N4, "a")));

        // then the first state that it shows is the present one
        cluster.await(() -> cluster.node(N4).status().hasState());
        cluster.time().passMillis(1);
        assertThat(seen).containsExactly("new");
    }

    @Test
    void showsNoStateOfThePastThoughKilledWhileItIsSentTheLog() {
        // given a node that joins, and is killed when the first part of the log is on its disk
        VirtualCluster cluster = withAnOldAndANewValue();
        cluster.startJoiner(N4);
        cluster.await(() -> !cluster.disk(N4).entries().isEmpty());
        assertThat(cluster.disk(N4).entries()).hasSizeLessThan(30);
        cluster.crash(N4);
        List<String> seen = new ArrayList<>();

        // when it is started again
        cluster.restartJoiner(N4).firstState().thenRun(() -> seen.add(cluster.value(N4, "a")));

        // then the first state that it shows is the present one
        cluster.await(() -> cluster.node(N4).status().hasState());
        cluster.time().passMillis(1);
        assertThat(seen).containsExactly("new");
    }

    /** With a log that takes several messages, at whose end the value of its beginning is replaced; nodes can join. */
    private static VirtualCluster withAnOldAndANewValue() {
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        cluster.get(cluster.put(N1, "a", "old"));
        for (int i = 0; i < 30; i++) {
            cluster.get(cluster.put(N1, "large", "x".repeat(60_000) + i));
        }
        cluster.get(cluster.put(N1, "a", "new"));
        return cluster.with(base -> TestSettings.with(base,
                new MembershipSettings(true, List.of("n1:7420", "n2:7420", "n3:7420"), "n4:7420", 0, 0, 0)));
    }

    @Test
    void takesTheLearnerThatCanBecomeAVoter() {
        // given three voters, which is the configured number, and two learners, the first with a hung disk
        VirtualCluster cluster = new VirtualCluster(3, 1)
                .with(base -> TestSettings.with(base,
                        new MembershipSettings(true, List.of("n1:7420", "n2:7420", "n3:7420"), "unused:1", 3, 0, 0)));
        cluster.startAll();
        NodeId leader = cluster.awaitLeader();
        cluster.startJoiner(N4);
        cluster.startJoiner(N5);
        cluster.await(() -> cluster.node(leader).status().membership().learners().size() == 2
                && cluster.node(N4).status().caughtUp() && cluster.node(N5).status().caughtUp());
        cluster.lanes(N4).holdStore();
        cluster.get(cluster.put(leader, "a", "1"));

        // when a voter leaves
        List<NodeId> rest = new ArrayList<>(List.of(N1, N2, N3));
        rest.remove(cluster.follower());
        cluster.get(change(cluster, leader, rest, List.of(N4, N5)));

        // then the second takes its place
        cluster.await(() -> cluster.node(leader).status().membership().voters().size() == 3);
        assertThat(cluster.node(leader).status().membership().voters()).extracting(ReplicaId::node).contains(N5);
    }

    @Test
    void joinsThoughTheFirstThatItKnowsHasLeft() {
        // given three nodes, of which the first was removed, and still runs
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        cluster.get(change(cluster, cluster.leader(), List.of(N2, N3)));
        cluster.with(base -> TestSettings.with(base,
                new MembershipSettings(true, List.of("n1:7420", "n2:7420", "n3:7420"), "n4:7420", 0, 0, 0)));

        // when a node that knows all three asks to join, then it is admitted
        cluster.startJoiner(N4);
        cluster.time().passMillis(10_000);
        assertThat(cluster.node(N4).status().membershipStatus()).isEqualTo(MembershipStatus.LEARNER);
    }

    @Test
    void asksAgainIfWhatTookItInWasTakenBack() {
        // given a leader that is cut off from the others, and takes a node in
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        cluster.with(base -> TestSettings.with(base,
                new MembershipSettings(true, List.of("n1:7420", "n2:7420", "n3:7420"), "n4:7420", 0, 0, 0)));
        cluster.network().isolate(Set.of(leader, N4));
        cluster.startJoiner(N4);
        cluster.await(() -> cluster.node(N4).status().identity().clusterId() != null);

        // when it is restarted, and another leads, in whose log that is not
        cluster.crash(N4);
        cluster.restartJoiner(N4);
        cluster.await(() -> cluster.leaderOrNull() != null && !leader.equals(cluster.leaderOrNull()));
        cluster.network().heal();

        // then it becomes a member all the same
        cluster.time().passMillis(30_000);
        assertThat(cluster.node(N4).status().caughtUp()).isTrue();
        assertThat(cluster.node(cluster.leader()).status().membership().learners()).extracting(ReplicaId::node)
                .containsExactly(N4);
    }

    @Test
    void replacesNobodyElse() {
        // given a node that is back without its disk, which may be found again
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId wiped = cluster.follower();
        NodeId leader = cluster.leader();
        ReplicaId old = replica(cluster.node(leader).status(), wiped);
        cluster.crash(wiped);
        cluster.wipe(wiped);
        cluster.start(wiped);
        cluster.time().passMillis(10_000);

        // when another one joins
        cluster.with(
                base -> TestSettings.with(base, new MembershipSettings(true, List.of(leader + ":7420"), "n4:7420", 0, 0, 0)));
        cluster.startJoiner(N4);
        cluster.await(() -> cluster.node(N4).status().caughtUp());

        // then the first still has its place
        assertThat(replica(cluster.node(leader).status(), wiped)).isEqualTo(old);
    }

    @Test
    void saysWhyANodeIsNotTakenIn() {
        // given three nodes, and one that asks under the name of a member that is down
        VirtualCluster cluster = VirtualCluster.running(3, 1)
                .with(base -> TestSettings.with(base,
                        new MembershipSettings(true, List.of("n1:7420", "n2:7420", "n3:7420"), null, 0, 0, 0)));
        NodeId taken = cluster.follower();
        cluster.crash(taken);

        // when it asks
        cluster.startJoiner(taken);
        cluster.time().passMillis(5_000);

        // then it gets an error, and the members are unchanged
        assertThat(cluster.node(taken).status().waitingFor()).contains("quarkus.raft-config.join", "another node " + taken);
        assertVoters(cluster, cluster.leader(), N1, N2, N3);
    }

    @Test
    void harmsNobodyByWhatNobodyCanRead() {
        // given three nodes, and one that belongs to no cluster yet
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        cluster.startBlank(N4);
        cluster.time().passMillis(1_000);
        assertThat(cluster.node(leader).status().connected()).containsKey(N4);

        // when that node sends something that the leader can't read, then the leader continues
        cluster.network().unreadable(N4, leader, "a later version");
        cluster.time().passMillis(1_000);
        assertThat(cluster.node(leader).status().degraded()).isNull();
    }

    @Test
    void joinsThroughAnyMember() {
        // given three nodes and a follower's address
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId follower = cluster.follower();
        cluster.with(
                base -> TestSettings.with(base, new MembershipSettings(true, List.of(follower + ":7420"), "n4:7420", 0, 0, 0)));

        // when a node asks there
        cluster.startJoiner(N4);

        // then the leader takes it in
        cluster.await(() -> cluster.node(N4).status().caughtUp());
        assertThat(cluster.node(N4).status().membershipStatus()).isEqualTo(MembershipStatus.LEARNER);
        assertThat(cluster.node(cluster.leader()).status().membership().addresses()).containsEntry(N4, "n4:7420");
    }

    @Test
    void takesItsPlaceAgainWhereverItComesBack() {
        // given a learner that joined through a follower, and has lost its disk
        VirtualCluster cluster = new VirtualCluster(3, 1);
        cluster.with(base -> TestSettings.with(base, new MembershipSettings(true, List.of(), null, 0, 5_000, 0)));
        cluster.startAll();
        cluster.awaitLeader();
        String follower = cluster.follower() + ":7420";
        cluster.with(base -> TestSettings.with(base, new MembershipSettings(true, List.of(follower), "n4:7420", 0, 5_000, 0)));
        cluster.startJoiner(N4);
        cluster.await(() -> cluster.node(N4).status().caughtUp());
        cluster.crash(N4);

        // when it comes back at another address, of which only that follower hears
        cluster.network().moved(N4, "new4:7420");
        cluster.with(it -> TestSettings.with(it, new MembershipSettings(true, List.of(follower), "new4:7420", 0, 5_000, 0)));
        cluster.startJoiner(N4);
        cluster.time().passMillis(30_000);

        // then it is a member, and found there
        assertThat(cluster.node(N4).status().membershipStatus()).isEqualTo(MembershipStatus.LEARNER);
        assertThat(cluster.node(N4).status().caughtUp()).isTrue();
        assertThat(cluster.node(cluster.leader()).status().membership().addresses()).containsEntry(N4, "new4:7420");
        assertThat(cluster.node(cluster.leader()).status().membership().replicas()).hasSize(4);
    }

    @Test
    void asksAgainThoughItHasAPartOfTheLog() {
        // given a node that a leader without a majority admits, and that is killed before it has received its membership
        VirtualCluster cluster = withAnOldAndANewValue();
        NodeId leader = cluster.leader();
        cluster.network().isolate(Set.of(leader, N4));
        cluster.startJoiner(N4);
        cluster.await(() -> !cluster.disk(N4).entries().isEmpty());
        cluster.crash(N4);

        // when another leads, and has never heard of it
        cluster.await(() -> !leader.equals(cluster.leaderOrNull()));
        cluster.network().heal();
        cluster.time().passMillis(5_000);
        cluster.restartJoiner(N4);

        // then it is admitted all the same
        cluster.await(() -> cluster.node(N4).status().caughtUp());
        assertThat(cluster.node(N4).status().membershipStatus()).isEqualTo(MembershipStatus.LEARNER);
    }

    @Test
    void findEachOtherThoughAllHaveMoved() {
        // given three voters without a list, all of which are stopped
        VirtualCluster cluster = new VirtualCluster(1, 1)
                .with(base -> TestSettings.with(base, new MembershipSettings(true, List.of("n1:7420"), "n1:7420", 3, 0, 0)));
        cluster.startAll();
        cluster.awaitLeader();
        join(cluster, N2, 3);
        join(cluster, N3, 3);
        cluster.await(() -> cluster.node(N1).status().membership().voters().size() == 3);
        cluster.time().passMillis(5_000);
        List<NodeId> all = cluster.running();
        all.forEach(cluster::crash);

        // when each has a new address, and knows where to ask
        all.forEach(node -> cluster.network().moved(node, "new-" + node + ":7420"));
        cluster.with(base -> TestSettings.with(base,
                new MembershipSettings(true, List.of("new-n1:7420", "new-n2:7420", "new-n3:7420"), null, 3, 0, 0)));
        all.forEach(cluster::restartJoiner);

        // then they continue
        cluster.awaitLeader();
        cluster.get(cluster.put(N1, "a", "1"));
    }

    @Test
    void promotesOthersThanWhoIsNotWhereItSays() {
        // given a cluster of one that is to have three voters
        VirtualCluster cluster = new VirtualCluster(1, 1)
                .with(base -> TestSettings.with(base, new MembershipSettings(true, List.of(), "n1:7420", 3, 0, 0)));
        cluster.startAll();
        cluster.awaitLeader();

        // when three join, of which the first is found elsewhere than it says
        joinFromElsewhere(cluster, N2, 3);
        join(cluster, N3, 3);
        join(cluster, N4, 3);

        // then the other two become voters
        cluster.await(() -> cluster.node(N1).status().membership().voters().size() == 3
                && !cluster.node(N1).status().changing());
        assertVoters(cluster, N1, N1, N3, N4);
    }

    @Test
    void makesNobodyAVoterWhoIsNotWhereItSays() {
        // given three nodes, and two that have found them, and are themselves found elsewhere than they say
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        joinFromElsewhere(cluster, N4, 0);
        joinFromElsewhere(cluster, N5, 0);

        // when they are to be voters, then that is refused, and names both
        assertThat(cluster.failureText(change(cluster, leader, List.of(leader, N4, N5)))).startsWith("CONFLICT")
                .contains("n4 can't be reached at its address: nobody is there; n5 can't be");
        assertVoters(cluster, leader, N1, N2, N3);

        // and they may stay learners
        cluster.get(change(cluster, leader, List.of(leader), List.of(N4, N5)));
    }

    @Test
    void promotesNobodyWhoIsNotWhereItSays() {
        // given a cluster of one that is to have two voters
        VirtualCluster cluster = new VirtualCluster(1, 1)
                .with(base -> TestSettings.with(base, new MembershipSettings(true, List.of(), null, 2, 0, 0)));
        cluster.startAll();
        cluster.awaitLeader();

        // when a node joins that is found elsewhere than it says, then it stays a learner
        joinFromElsewhere(cluster, N2, 2);
        cluster.time().passMillis(30_000);
        assertVoters(cluster, N1, N1);
        assertThat(cluster.node(N2).status().membershipStatus()).isEqualTo(MembershipStatus.LEARNER);
    }

    @Test
    void waitsForNoAnswerFromWhereANewVoterIsToBe() {
        // given a learner whose address swallows all that is sent there
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        cluster.startBlank(N4);
        cluster.get(change(cluster, leader, List.of(N1, N2, N3), List.of(N4)));
        List<Object> dialled = new ArrayList<>();
        cluster.network().lose((receiver, what) -> what.equals("n4:7420") && dialled.add(what));

        // when it is to be a voter, and much else happens meanwhile
        var changed = change(cluster, leader, List.of(N1, N2, N3, N4));
        cluster.get(cluster.put(leader, "a", "1"));
        cluster.startBlank(N5);
        cluster.time().passMillis(4_000);
        assertThat(changed.toCompletableFuture()).isNotDone();

        // then it was tried once, and is refused in time
        assertThat(cluster.failureText(changed)).startsWith("CONFLICT").contains("n4 can't be reached",
                "did not answer in time");
        assertThat(dialled).hasSize(1);
        cluster.network().lose((receiver, what) -> false);
        cluster.get(change(cluster, leader, List.of(N1, N2, N3, N4)));
    }

    /** Whoever dials the others is connected with them, wherever they believe it to be. */
    private static void joinFromElsewhere(VirtualCluster cluster, NodeId joiner, int voters) {
        cluster.network().moved(joiner, "elsewhere:7420");
        join(cluster, joiner, voters);
    }

    /** @param voters the configured number */
    private static void join(VirtualCluster cluster, NodeId joiner, int voters) {
        cluster.with(base -> TestSettings.with(base,
                new MembershipSettings(true, List.of("n1:7420"), joiner + ":7420", voters, 0, 0)));
        cluster.startJoiner(joiner);
        cluster.await(() -> cluster.node(joiner).status().caughtUp());
    }
}
