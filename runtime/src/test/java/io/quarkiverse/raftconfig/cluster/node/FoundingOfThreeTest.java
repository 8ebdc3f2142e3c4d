package io.quarkiverse.raftconfig.cluster.node;

import static io.quarkiverse.raftconfig.cluster.node.Memberships.change;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;

/** A cluster is founded once, by all together, and a blank node says what it waits for. */
class FoundingOfThreeTest {
    private static final NodeId N1 = VirtualCluster.id(1);
    private static final NodeId N2 = VirtualCluster.id(2);
    private static final NodeId N3 = VirtualCluster.id(3);

    @Test
    void waitsForTheLastAndSaysSo() {
        // given two of three
        VirtualCluster cluster = new VirtualCluster(3, 1);
        cluster.start(N1);
        cluster.start(N2);

        // when time passes
        cluster.time().passMillis(10_000);

        // then no cluster was founded, and each says what it waits for
        assertThat(cluster.node(N1).status().identity().clusterId()).isNull();
        assertThat(cluster.node(N1).status().waitingFor()).contains("n3", "connected to n2", "n3: not reachable");
        assertThat(cluster.node(N2).status().waitingFor()).contains("n1", "has promised to follow");
        assertThat(cluster.node(N1).status().hasState()).isFalse();
        assertThat(cluster.node(N1).firstState().toCompletableFuture()).isNotDone();

        // and the third completes it
        cluster.start(N3);
        cluster.awaitLeader();
        assertThat(cluster.node(N3).status().waitingFor()).isNull();
    }

    @Test
    void saysHowToGoOnWhenTheFounderHasLostItsDisk() {
        // given two of three, of which the second has promised itself to the first
        VirtualCluster cluster = new VirtualCluster(3, 1);
        cluster.start(N1);
        cluster.start(N2);
        cluster.time().passMillis(10_000);

        // when the first loses its disk, then no cluster can be founded
        cluster.crash(N1);
        cluster.wipe(N1);
        cluster.start(N1);
        cluster.time().passMillis(10_000);
        assertThat(cluster.node(N2).status().waitingFor()).contains("n1", "has promised to follow").doesNotContain("empty");

        // and once the third shows that it knows of none either, both say why and what to do
        cluster.start(N3);
        cluster.time().passMillis(10_000);
        assertThat(cluster.node(N1).status().waitingFor()).contains("n2 has promised to follow another node");
        assertThat(cluster.node(N2).status().waitingFor()).contains("start this node with an empty data directory");

        // when that is done, the cluster is founded
        cluster.crash(N2);
        cluster.wipe(N2);
        cluster.start(N2);
        cluster.awaitLeader();
    }

    @Test
    void isDoneByANodeThatHasOnlyHeardOfAnotherClusterToo() {
        // given a node that has heard a leader, and got nothing of its log
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId joiner = VirtualCluster.id(4);
        cluster.network().lose((to, what) -> to.equals(joiner) && what instanceof Message.AppendEntries append
                && !append.entries().isEmpty());
        cluster.startBlank(joiner);
        change(cluster, cluster.leader(), List.of(N1, N2, N3), List.of(joiner));
        cluster.await(() -> cluster.node(joiner).status().term() > 1);
        cluster.time().passMillis(1_000);
        cluster.crash(joiner);

        // when it is started alone, then it founds a cluster of its own
        cluster.startAlone(joiner);
        assertThat(cluster.node(joiner).status().term()).isGreaterThan(1);
        cluster.get(cluster.node(joiner).firstState());
        cluster.get(cluster.put(joiner, "a", "1"));
    }

    @Test
    void survivesACrashOfTheFounderAtAnyMoment() {
        for (long crashMicros = 0; crashMicros < 12_000; crashMicros += 97) {
            // given three nodes that are about to found a cluster
            VirtualCluster cluster = new VirtualCluster(3, crashMicros);
            cluster.startAll();

            // when the founder crashes in the middle of it, and comes back
            cluster.time().passMicros(crashMicros);
            cluster.crash(N1);
            cluster.time().passMillis(20);
            cluster.start(N1);

            // then there is one cluster
            cluster.awaitLeader();
            ClusterId founded = Objects.requireNonNull(cluster.node(N1).status().identity().clusterId());
            cluster.await(() -> founded.equals(cluster.node(N2).status().identity().clusterId())
                    && founded.equals(cluster.node(N3).status().identity().clusterId()));
        }
    }

    @Test
    void survivesACrashOfAMemberAtAnyMoment() {
        for (long crashMicros = 0; crashMicros < 12_000; crashMicros += 97) {
            // given three nodes that are about to found a cluster
            VirtualCluster cluster = new VirtualCluster(3, crashMicros);
            cluster.startAll();

            // when another than the founder crashes in the middle of it, and comes back
            cluster.time().passMicros(crashMicros);
            cluster.crash(N3);
            cluster.time().passMillis(20);
            cluster.start(N3);

            // then there is one cluster
            cluster.awaitLeader();
            ClusterId founded = Objects.requireNonNull(cluster.node(N1).status().identity().clusterId());
            cluster.await(() -> founded.equals(cluster.node(N3).status().identity().clusterId()));
        }
    }

    @Test
    void isRefusedByAMemberThatListsOthers() {
        // given a member whose list is another
        VirtualCluster cluster = new VirtualCluster(3, 1);
        cluster.start(N1);
        cluster.start(N2);
        cluster.with(settings -> {
            SortedMap<NodeId, String> other = new TreeMap<>(settings.members());
            other.remove(N2);
            return TestSettings.of(settings.raft(), other, settings.snapshotEntries(), settings.snapshotBytes(),
                    settings.inFlightMax(), settings.idempotencyKeysMax(), settings.idempotencyAgeMillis());
        });

        try (Logged logged = Logged.forOperators()) {
            // when it is asked, again and again
            cluster.start(N3);
            cluster.time().passMillis(10_000);

            // then it says why it refuses, once
            assertThat(logged.messages()).filteredOn(said -> said.contains("Node n3:")).singleElement().asString()
                    .contains("lists the members n1, n2, n3", "quarkus.raft-config.members", "this node lists n1, n3");
        }
        assertThat(cluster.node(N3).status().waitingFor()).contains("n1, n2, n3 on node n1", "n1, n3 on this node");

        // and nothing is founded, and the founder names the setting
        assertThat(cluster.node(N1).status().identity().clusterId()).isNull();
        assertThat(cluster.node(N1).status().waitingFor()).contains("n3 lists other members in quarkus.raft-config.members");
    }

    @Test
    void warnsOfListedNodesThatTheStoredMembershipDoesNotHave() {
        // given the data of a trial with a single node
        VirtualCluster cluster = new VirtualCluster(3, 1).with(FoundingOfThreeTest::listingNobody);
        cluster.start(N1);
        cluster.awaitLeader();
        cluster.stop(N1);

        try (Logged logged = Logged.forOperators()) {
            // when the list is as before, then there is nothing to say
            cluster.start(N1);
            cluster.stop(N1);
            assertThat(logged.messages()).isEmpty();

            // when it is started with a list of three
            cluster.with(settings -> settings);
            cluster.start(N1);
            cluster.awaitLeader();

            // then it continues alone, and logs which nodes are missing, and what to do
            assertThat(cluster.node(N1).status().membership().voters()).hasSize(1);
            assertThat(logged.messages()).singleElement().asString()
                    .contains("quarkus.raft-config.members also lists n2, n3", "Its members are n1,",
                            "with empty data directories", "PUT /members");
        }
    }

    private static NodeSettings listingNobody(NodeSettings settings) {
        return TestSettings.of(settings.raft(), new TreeMap<>(), settings.snapshotEntries(), settings.snapshotBytes(),
                settings.inFlightMax(), settings.idempotencyKeysMax(), settings.idempotencyAgeMillis());
    }

    @Test
    void refusesToStartABlankNodeThatIsNotListed() {
        // given a blank node that its own list does not name
        VirtualCluster cluster = new VirtualCluster(3, 1).with(settings -> {
            SortedMap<NodeId, String> others = new TreeMap<>(settings.members());
            others.remove(N1);
            return TestSettings.of(settings.raft(), others, settings.snapshotEntries(), settings.snapshotBytes(),
                    settings.inFlightMax(), settings.idempotencyKeysMax(), settings.idempotencyAgeMillis());
        });

        // then it does not start
        assertThatThrownBy(() -> cluster.start(N1)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("n1");
    }

    @Test
    void isNotDoneBesideAClusterThatHasGrownBeyondTheList() {
        // given three that have founded a cluster, and four more members
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        List<NodeId> listed = cluster.running();
        List<NodeId> more = IntStream.rangeClosed(4, 7).mapToObj(VirtualCluster::id).toList();
        more.forEach(cluster::startBlank);
        List<NodeId> all = Stream.concat(listed.stream(), more.stream()).toList();
        cluster.get(change(cluster, cluster.leader(), all));

        // when the three come back without their disks
        listed.forEach(cluster::crash);
        listed.forEach(cluster::wipe);
        cluster.await(() -> cluster.leaderOrNull() != null);
        listed.forEach(cluster::start);
        cluster.time().passMillis(30_000);

        // then they found nothing, and report for which nodes they wait
        for (NodeId lost : listed) {
            assertThat(cluster.node(lost).status().identity().clusterId()).isNull();
            assertThat(cluster.node(lost).status().waitingFor()).contains("the cluster of n4, n5, n6, n7");
        }
    }

    @Test
    void nodeWithoutItsDiskIsNotTakenForTheOldOne() {
        // given a cluster, of which one node loses its disk
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId wiped = cluster.follower();
        cluster.crash(wiped);
        cluster.wipe(wiped);

        // when it comes back blank
        cluster.start(wiped);
        cluster.time().passMillis(10_000);

        // then it founds nothing, is not a voter, and waits; the others continue
        assertThat(cluster.node(wiped).status().identity().clusterId()).isNull();
        assertThat(cluster.node(wiped).status().hasState()).isFalse();
        assertThat(cluster.disk(wiped).hardState().term()).isZero();
        cluster.get(cluster.put(cluster.leader(), "a", "1"));
    }
}
