package io.quarkiverse.raftconfig.cluster.node;

import static io.quarkiverse.raftconfig.cluster.node.Memberships.assertVoters;
import static io.quarkiverse.raftconfig.cluster.node.Memberships.change;
import static io.quarkiverse.raftconfig.cluster.node.Memberships.request;
import static io.quarkiverse.raftconfig.cluster.node.Memberships.third;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.logging.Level;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** §6, from an operator's view: members join and leave while the cluster works. */
class MembershipOfNodesTest {
    private static final NodeId N1 = VirtualCluster.id(1);
    private static final NodeId N2 = VirtualCluster.id(2);
    private static final NodeId N3 = VirtualCluster.id(3);
    private static final NodeId N4 = VirtualCluster.id(4);
    private static final NodeId N5 = VirtualCluster.id(5);

    @Test
    void growsFromThreeToFiveAndBackUnderWrites() {
        // given three nodes and a writer, and two unknown blank nodes
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        SteadyWriter writer = new SteadyWriter(cluster, cluster.follower());
        cluster.startBlank(N4);
        cluster.startBlank(N5);

        // when these are to be members, too
        long index = cluster.get(change(cluster, leader, List.of(N1, N2, N3, N4, N5)));

        // then they are, and the leader is the same
        assertThat(index).isEqualTo(cluster.node(leader).status().membershipIndex());
        cluster.await(() -> cluster.node(N5).status().caughtUp() && cluster.node(N4).status().caughtUp());
        cluster.time().passMillis(100);
        assertVoters(cluster, N5, N1, N2, N3, N4, N5);
        assertThat(cluster.node(N5).status().membershipStatus()).isEqualTo(MembershipStatus.VOTER);
        assertThat(cluster.leader()).isEqualTo(leader);

        // and when they are to leave, they do
        cluster.get(change(cluster, leader, List.of(N1, N2, N3)));
        cluster.time().passMillis(100);
        assertVoters(cluster, N2, N1, N2, N3);
        assertThat(cluster.node(N5).status().membershipStatus()).isEqualTo(MembershipStatus.REMOVED);
        assertThat(cluster.leader()).isEqualTo(leader);
        writer.check(List.of(N1, N2, N3));
        assertThat(writer.longestMillis).isLessThan(50);
    }

    @Test
    void becomesAnyOtherSetInOneRequest() {
        // given a node alone
        VirtualCluster cluster = VirtualCluster.running(1, 1);
        cluster.get(cluster.put(N1, "a", "1"));
        List.of(N2, N3, N4).forEach(cluster::startBlank);

        // when three others are to take its place
        cluster.get(change(cluster, N1, List.of(N2, N3, N4)));

        // then one of them leads, they have its data, and it can be stopped
        cluster.await(() -> {
            NodeId leader = cluster.node(N2).status().leader();
            return leader != null && List.of(N2, N3, N4).contains(leader);
        });
        cluster.stop(N1);
        NodeId leader = cluster.awaitLeader();
        assertVoters(cluster, leader, N2, N3, N4);
        assertThat(cluster.value(leader, "a")).isEqualTo("1");
        cluster.get(cluster.put(N3, "a", "2"));
    }

    @Test
    void replacesADeadNodeByAnother() {
        // given three of which one is dead
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId dead = cluster.follower();
        cluster.crash(dead);
        cluster.startBlank(N4);
        SteadyWriter writer = new SteadyWriter(cluster, cluster.leader());

        // when a fourth is to take its place
        List<NodeId> wanted = new ArrayList<>(List.of(N1, N2, N3, N4));
        wanted.remove(dead);
        cluster.get(change(cluster, cluster.leader(), wanted));

        // then it has
        cluster.await(() -> cluster.node(N4).status().caughtUp() && !cluster.node(N4).status().changing());
        assertVoters(cluster, N4, wanted.toArray(NodeId[]::new));
        writer.check(wanted);
    }

    @Test
    void takesARequestThroughAnyNode() {
        // given a follower
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId follower = cluster.follower();
        cluster.startBlank(N4);

        // when it is asked
        long index = cluster.get(change(cluster, follower, List.of(N1, N2, N3), List.of(N4)));

        // then the leader has done it, and the follower shows it at once
        assertThat(cluster.node(follower).status().committedMembershipIndex()).isEqualTo(index);
        assertThat(cluster.node(follower).status().membership().learners()).extracting(ReplicaId::node).containsExactly(N4);
        cluster.await(() -> cluster.node(N4).status().hasState());
        assertThat(cluster.node(N4).status().membershipStatus()).isEqualTo(MembershipStatus.LEARNER);
        assertVoters(cluster, follower, N1, N2, N3);
    }

    @Test
    void theLeaderShowsWhatItAnswers() {
        // given a leader, when it is asked for a change, and then for its status at the moment of the answer
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        CompletionStage<Long> changed = change(cluster, leader, List.of(leader));
        CompletionStage<Long> shown = changed.thenApply(index -> cluster.node(leader).status().committedMembershipIndex());

        // then that shows the change
        assertThat(cluster.get(shown)).isEqualTo(cluster.get(changed));
    }

    @Test
    void aNodeThatIsToGoIsAnsweredAtOnceWhenItIsAskedItself() {
        // given a follower, when it is asked that it leave
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId follower = cluster.follower();
        List<NodeId> rest = new ArrayList<>(List.of(N1, N2, N3));
        rest.remove(follower);
        long begunAt = cluster.time().nowMillis();
        long index = cluster.get(change(cluster, follower, rest));

        // then it still hears that it has left
        assertThat(cluster.node(follower).status().committedMembershipIndex()).isEqualTo(index);
        assertThat(cluster.node(follower).status().membershipStatus()).isEqualTo(MembershipStatus.REMOVED);
        assertThat(cluster.time().nowMillis() - begunAt).isLessThan(200);
    }

    @Test
    void whatIsDoneIsAnsweredInTimeThoughItIsNotShownHere() {
        // given a follower that gets the leader's answers, and nothing of its log
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId follower = cluster.follower();
        long before = cluster.node(follower).status().membershipIndex();
        cluster.network().lose((receiver, what) -> receiver.equals(follower) && what instanceof Message);

        // when it is asked for a change
        long begunAt = cluster.time().nowMillis();
        List<NodeId> others = List.of(cluster.leader(), third(cluster.leader(), follower));
        long index = cluster.get(Memberships.change(cluster.node(follower), request(before, others, List.of()), 2_000));

        // then it reports success after the timeout
        assertThat(index).isGreaterThan(before);
        assertThat(cluster.time().nowMillis() - begunAt).isBetween(2_000L, 2_010L);
        assertThat(cluster.node(follower).status().committedMembershipIndex()).isEqualTo(before);
    }

    @Test
    void goesOnThoughTheLeaderIsNotAmongThem() {
        // given three nodes and a writer
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId follower = cluster.follower();
        SteadyWriter writer = new SteadyWriter(cluster, follower);
        List<NodeId> rest = new ArrayList<>(List.of(N1, N2, N3));
        rest.remove(leader);

        // when the leader is to leave
        cluster.get(change(cluster, follower, rest));

        // then another leads soon, and the old one knows that it has left
        cluster.await(() -> cluster.leaderOrNull() != null && rest.contains(cluster.leader()));
        assertVoters(cluster, cluster.leader(), rest.toArray(NodeId[]::new));
        assertThat(cluster.node(leader).status().membershipStatus()).isEqualTo(MembershipStatus.REMOVED);
        writer.check(rest);
        assertThat(writer.longestMillis).isLessThan(30);
    }

    @Test
    void whoHasLeftLetsNobodyWait() {
        for (boolean leads : new boolean[] { false, true }) {
            // given a writer through one that is to leave
            VirtualCluster cluster = VirtualCluster.running(3, 1);
            NodeId leaving = leads ? cluster.leader() : cluster.follower();
            List<NodeId> rest = new ArrayList<>(List.of(N1, N2, N3));
            rest.remove(leaving);
            SteadyWriter writer = new SteadyWriter(cluster, leaving);

            // when it has left
            cluster.get(change(cluster, cluster.leader(), rest));
            cluster.time().passMillis(3_000);

            // then each write through it was done soon, or was certainly not, so that clients ask another
            assertThat(writer.longestMillis).as("milliseconds, leader: " + leads).isLessThan(50);
            assertThat(writer.failures).isNotEmpty().containsOnly(RequestFailure.NO_LEADER);
            assertThat(cluster.failureText(cluster.put(leaving, "a", "1"))).contains("not a member of the cluster any more");
            assertThat(cluster.failure(cluster.node(leaving).readLinearizable(10_000))).isEqualTo(RequestFailure.NO_LEADER);
            long asked = cluster.time().nowMillis();
            assertThat(cluster.failure(cluster.node(leaving).awaitRevision(1_000_000, 10_000)))
                    .isEqualTo(RequestFailure.NO_LEADER);
            assertThat(cluster.time().nowMillis() - asked).isLessThan(50);

            // and so is what others could do, if it finds none of them
            rest.forEach(cluster::crash);
            cluster.time().passMillis(100);
            asked = cluster.time().nowMillis();
            assertThat(cluster.failure(change(cluster, leaving, rest))).isEqualTo(RequestFailure.NO_LEADER);
            assertThat(cluster.time().nowMillis() - asked).isLessThan(50);
            rest.forEach(cluster::start);
            cluster.await(() -> cluster.leaderOrNull() != null);
            writer.failures.clear();
            writer.check(rest);

            // and it accepts them again when it is a member again
            cluster.get(change(cluster, rest.getFirst(), List.of(N1, N2, N3)));
            cluster.await(() -> cluster.node(leaving).status().membershipStatus() == MembershipStatus.VOTER);
            cluster.get(cluster.put(leaving, "a", "1"));
        }
    }

    @Test
    void refusesVotersMostOfWhomAreDown() {
        // given three nodes, of which one is down for longer than an election timeout
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId down = cluster.follower();
        cluster.stop(down);
        cluster.time().passMillis(3_000);

        // when only that one and the leader are to remain, then this is rejected, and the cluster continues
        assertThat(cluster.failureText(change(cluster, leader, List.of(leader, down)))).startsWith("CONFLICT")
                .contains("most of the requested voters do not answer");
        assertThat(cluster.node(leader).status().changing()).isFalse();
        cluster.get(cluster.put(leader, "a", "1"));
    }

    @Test
    void refusesThemJustAfterAnElectionToo() {
        // given three nodes, of which one is down, and a new leader
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leaving = cluster.leader();
        NodeId down = cluster.follower();
        NodeId next = third(leaving, down);
        cluster.crash(down);
        cluster.time().passMillis(10_000);
        cluster.get(cluster.node(leaving).askLeader(new PeerRequest.Transfer(5_000, next)));

        // when the old leader is to leave, then nothing has changed
        assertThat(cluster.failure(change(cluster, next, List.of(next, down)))).isEqualTo(RequestFailure.CONFLICT);
        cluster.get(cluster.put(next, "a", "1"));
        assertVoters(cluster, next, N1, N2, N3);
    }

    @Test
    void refusesVotersMostOfWhomStoreNothing() {
        // given three nodes, of which one answers, and has a disk that hangs
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId hangs = cluster.follower();
        cluster.lanes(hangs).holdStore();
        cluster.get(cluster.put(leader, "a", "1"));
        cluster.time().passMillis(10_000);

        // when the third is to leave, then nothing has changed
        assertThat(cluster.failure(change(cluster, leader, List.of(leader, hangs)))).isEqualTo(RequestFailure.CONFLICT);
        cluster.get(cluster.put(leader, "a", "2"));
    }

    @Test
    void looksAgainWhenNewVotersHaveCaughtUp() {
        // given five nodes, of which one is down, and a sixth that is to be a voter and takes long to catch up
        VirtualCluster cluster = VirtualCluster.running(5, 1);
        NodeId leader = cluster.leader();
        NodeId n6 = VirtualCluster.id(6);
        List<NodeId> others = cluster.running().stream().filter(id -> !id.equals(leader)).toList();
        cluster.crash(others.get(1));
        cluster.startBlank(n6);
        cluster.time().passMillis(5_000);
        cluster.network().lose((receiver, what) -> receiver.equals(n6) && what instanceof Message.AppendEntries);
        CompletionStage<Long> changed = change(cluster, leader, List.of(leader, others.get(0), others.get(1), n6));
        cluster.time().passMillis(500);

        // when another dies meanwhile
        cluster.crash(others.get(0));
        cluster.time().passMillis(5_000);
        cluster.network().lose((receiver, what) -> false);

        // then it is given up, for two of four could decide nothing
        assertThat(cluster.failure(changed)).isEqualTo(RequestFailure.CONFLICT);
        cluster.get(cluster.put(leader, "a", "1"));
        assertVoters(cluster, leader, N1, N2, N3, N4, N5);
    }

    @Test
    void theLogOfARemovedNodeSaysSo() {
        for (boolean leads : new boolean[] { false, true }) {
            VirtualCluster cluster = VirtualCluster.running(3, 1);
            NodeId leaving = leads ? cluster.leader() : cluster.follower();
            List<NodeId> rest = new ArrayList<>(List.of(N1, N2, N3));
            rest.remove(leaving);

            try (Logged logged = Logged.of("io.quarkiverse.raftconfig", Level.INFO)) {
                cluster.get(change(cluster, cluster.leader(), rest));
                cluster.time().passMillis(10_000);

                assertThat(logged.messages()).as("leader: " + leads)
                        .anyMatch(it -> it.contains("Node " + leaving + " was removed from the cluster"))
                        .noneMatch(it -> it.contains("Node " + leaving + " knows no leader"));
            }
        }
    }

    @Test
    void whoWasDownWhileItWasLeftOutLearnsOfIt() {
        // given a node that was removed while it was down, for longer than a leader sends its log to removed nodes
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId gone = cluster.follower();
        NodeId leader = cluster.leader();
        cluster.crash(gone);
        cluster.get(change(cluster, leader, List.of(leader, third(leader, gone))));
        cluster.time().passMillis(10_000);

        // when it is started again, then it soon learns that, and no caller has to wait
        cluster.start(gone);
        cluster.await(() -> cluster.node(gone).status().membershipStatus() == MembershipStatus.REMOVED);
        assertThat(cluster.failureText(cluster.put(gone, "b", "1"))).contains("not a member of the cluster any more");
    }

    @Test
    void findsMembersWhereTheyHaveMovedTo() {
        // given three nodes: two get new addresses, one after the other, and the third learns them
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        for (NodeId moving : List.of(N2, N3)) {
            String address = "new-" + moving + ":7420";
            cluster.crash(moving);
            cluster.network().moved(moving, address);
            cluster.start(moving);
            cluster.awaitLeader();
            MemberStatus status = cluster.node(N1).status();
            SortedMap<NodeId, WantedMember> seats = WantedMember.allOf(status.membership());
            seats.put(moving, new WantedMember(address, true));
            cluster.get(Memberships.change(cluster.node(N1), new MembershipRequest(status.membershipIndex(), seats), 10_000));
        }

        // when the third is gone, then these two, whose lists are old, find each other
        cluster.crash(N1);
        cluster.await(() -> cluster.leaderOrNull() != null);
        cluster.get(cluster.put(N2, "a", "1"));
    }

    @Test
    void movesNobodyElsewhereThanAskedFor() {
        // given three nodes, all where the lists have them
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        MemberStatus status = cluster.node(leader).status();

        // when the new address of one does not answer, then that is rejected, though the lists have another one
        SortedMap<NodeId, WantedMember> seats = WantedMember.allOf(status.membership());
        seats.put(cluster.follower(), new WantedMember("new:7420", true));
        CompletionStage<Long> changed = Memberships.change(cluster.node(leader),
                new MembershipRequest(status.membershipIndex(), seats), 10_000);
        assertThat(cluster.failureText(changed)).startsWith("CONFLICT")
                .contains("can't be reached at its address: nobody is there");
    }

    @Test
    void refusesWhatCantBe() {
        // given three nodes
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        RaftNode node = cluster.node(leader);
        long index = node.status().membershipIndex();

        // when what can't be is asked for, it is refused, and nothing has changed
        assertThat(cluster.failure(change(cluster, leader, List.of()))).isEqualTo(RequestFailure.CONFLICT);
        assertThat(cluster.failure(change(cluster, leader, List.of(), List.of(N1)))).isEqualTo(RequestFailure.CONFLICT);
        assertThat(cluster.failure(Memberships.change(node, request(index - 1, List.of(N1), List.of()), 5_000)))
                .isEqualTo(RequestFailure.MEMBERSHIP_MISMATCH);
        assertThat(node.status().membershipIndex()).isEqualTo(index);
    }

    @Test
    void saysWhoCantBeReached() {
        // given three nodes, and a fourth that does not run
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId follower = cluster.follower();
        long begunAt = cluster.time().nowMillis();

        // when it is to be a member
        CompletionStage<Long> changed = change(cluster, follower, List.of(N1, N2, N3, N4));

        // then that fails in time, and names it; the members are as they were, and may be changed
        assertThat(cluster.failureText(changed)).startsWith("CONFLICT").contains("n4 can't be reached: not reachable");
        assertThat(cluster.time().nowMillis() - begunAt).isLessThan(10_000);
        cluster.startBlank(N4);
        cluster.get(change(cluster, follower, List.of(N1, N2, N3, N4)));
    }

    @Test
    void makesNobodyAVoterWhomTheOthersCouldNotFind() {
        // given three nodes, and a fourth that has found them, and whose address is unknown
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        cluster.startBlank(N4);
        cluster.time().passMillis(1_000);
        MemberStatus before = cluster.node(leader).status();
        assertThat(before.connected()).containsKey(N4);

        // when it is to be a voter, then that is refused, and if it is a learner by then, too
        SortedMap<NodeId, WantedMember> seats = WantedMember.allOf(before.membership());
        seats.put(N4, new WantedMember(null, true));
        assertThat(cluster.failureText(
                Memberships.change(cluster.node(leader), new MembershipRequest(before.membershipIndex(), seats), 10_000)))
                .startsWith("CONFLICT").contains("n4 has no address");
        seats.put(N4, new WantedMember(null, false));
        long index = cluster
                .get(Memberships.change(cluster.node(leader), new MembershipRequest(before.membershipIndex(), seats), 10_000));
        seats.put(N4, new WantedMember(null, true));
        assertThat(cluster.failureText(Memberships.change(cluster.node(leader), new MembershipRequest(index, seats), 10_000)))
                .startsWith("CONFLICT").contains("n4 has no address");
        seats.put(N4, new WantedMember("n4:7420", true));
        cluster.get(Memberships.change(cluster.node(leader), new MembershipRequest(index, seats), 10_000));
    }

    @Test
    void movesNobodyToWhereNobodyIsFound() {
        // given three nodes, of which one is down
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId down = cluster.follower();
        cluster.crash(down);
        MemberStatus before = cluster.node(leader).status();

        // when it is to be found elsewhere, where it is not, then that is refused, for it may be another one there
        SortedMap<NodeId, WantedMember> seats = WantedMember.allOf(before.membership());
        seats.put(down, new WantedMember("new:7420", true));
        assertThat(cluster.failureText(
                Memberships.change(cluster.node(leader), new MembershipRequest(before.membershipIndex(), seats), 10_000)))
                .startsWith("CONFLICT").contains(down + " can't be reached");
        assertThat(cluster.node(leader).status().membership()).isEqualTo(before.membership());
    }

    @Test
    void aMemberThatIsDownAndHasNoAddressIsInNobodysWay() {
        // given a learner that did not know its own address, and is down
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        cluster.with(base -> TestSettings.with(base, new MembershipSettings(true, List.of(leader + ":7420"), null, 0, 0, 0)));
        cluster.startJoiner(N4);
        cluster.await(() -> cluster.node(N4).status().caughtUp());
        cluster.crash(N4);

        // when others change, then it stays
        MemberStatus before = cluster.node(leader).status();
        SortedMap<NodeId, WantedMember> seats = WantedMember.allOf(before.membership());
        assertThat(seats).containsEntry(N4, new WantedMember(null, false));
        seats.remove(cluster.follower());
        cluster.get(Memberships.change(cluster.node(leader), new MembershipRequest(before.membershipIndex(), seats), 10_000));
        assertThat(cluster.node(leader).status().membership().names(N4)).isTrue();
    }

    @Test
    void aNodeThatWasCutOffFindsOutWhoTheMembersAreBeforeItSays() {
        // given three nodes and a fourth, which one does not know that was cut off
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId away = cluster.follower();
        cluster.startBlank(N4);
        cluster.network().isolate(Set.of(away));
        cluster.get(change(cluster, leader, List.of(N1, N2, N3), List.of(N4)));
        cluster.network().heal();
        assertThat(cluster.node(away).status().membership().names(N4)).isFalse();

        // when it is asked for the members that are confirmed, then the fourth is among them
        assertThat(cluster.get(cluster.node(away).confirmedStatus(5_000)).committedMembership().names(N4)).isTrue();
    }

    @Test
    void givesUpANodeThatAnswersButTakesUpNothing() {
        List<BiConsumer<VirtualCluster, NodeId>> faults = List.of(
                (cluster, node) -> cluster.lanes(node).holdStore(),
                (cluster, node) -> cluster.network()
                        .lose((receiver, what) -> receiver.equals(node) && what instanceof Message.AppendEntries));
        for (BiConsumer<VirtualCluster, NodeId> fault : faults) {
            // given three nodes, and a fourth that hears the leader, but whose disk hangs, or that gets no entries
            VirtualCluster cluster = VirtualCluster.running(3, 1);
            NodeId leader = cluster.leader();
            NodeId follower = cluster.follower();
            cluster.get(change(cluster, leader, List.of(N1, N2, N3)));
            cluster.startBlank(N4);
            cluster.time().passMillis(1_000);
            fault.accept(cluster, N4);

            // when it is to be a voter
            MemberStatus before = cluster.node(follower).status();
            CompletionStage<Long> changed = Memberships.change(cluster.node(follower),
                    request(before.membershipIndex(), List.of(N1, N2, N3, N4), List.of()), 60_000);

            // then that is refused in time, with a reason that names it, and the members are as they were
            long begunAt = cluster.time().nowMillis();
            assertThat(cluster.failureText(changed)).startsWith("CONFLICT").contains("n4", "does not catch up with the log");
            assertThat(cluster.time().nowMillis() - begunAt).isBetween(10_000L, 12_000L);
            assertVoters(cluster, leader, N1, N2, N3);
            assertThat(cluster.node(leader).status().membership().learners()).isEmpty();

            // and others may change: it may be a learner, however little it takes up, and go again
            cluster.get(change(cluster, leader, List.of(N1, N2, N3), List.of(N4)));
            cluster.get(change(cluster, leader, List.of(N1, N2, N3)));
            assertVoters(cluster, leader, N1, N2, N3);
        }
    }

    @Test
    void aChangeThatNobodyWaitsForHoldsUpOthersForAWhileOnly() {
        // given a node that hears the leader, but gets no entries, and an expired request to make it a voter
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        cluster.startBlank(N4);
        cluster.time().passMillis(1_000);
        cluster.network().lose((receiver, what) -> receiver.equals(N4) && what instanceof Message.AppendEntries);
        long index = cluster.node(leader).status().membershipIndex();
        assertThat(cluster
                .failure(Memberships.change(cluster.node(leader), request(index, List.of(N1, N2, N3, N4), List.of()), 1_000)))
                .isEqualTo(RequestFailure.OUTCOME_UNKNOWN);
        assertThat(cluster.failure(change(cluster, leader, List.of(N1, N2)))).isEqualTo(RequestFailure.CHANGE_IN_PROGRESS);

        // when ten election timeouts have passed
        cluster.time().passMillis(10_000);

        // then the members are as they were, and may be changed
        assertVoters(cluster, leader, N1, N2, N3);
        cluster.get(change(cluster, leader, List.of(N1, N2)));
        assertVoters(cluster, leader, N1, N2);
    }

    @Test
    void doesOneChangeAtATime() {
        // given a change in progress
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        CompletionStage<Long> first = change(cluster, leader, List.of(N1, N2, N3, N4));

        // when another is asked for
        CompletionStage<Long> second = change(cluster, leader, List.of(N1, N2));

        // then it is rejected, and the first one continues
        assertThat(cluster.failure(second)).isEqualTo(RequestFailure.CHANGE_IN_PROGRESS);
        assertThat(first.toCompletableFuture()).isNotDone();
        cluster.startBlank(N4);
        cluster.get(first);
    }

    @Test
    void saysThatTheOutcomeIsUnknownIfTheLeaderDiesInTheMiddle() {
        for (int crashMillis = 1; crashMillis < 12; crashMillis++) {
            // given a change through a follower
            VirtualCluster cluster = VirtualCluster.running(3, crashMillis);
            NodeId leader = cluster.leader();
            NodeId follower = cluster.follower();
            cluster.startBlank(N4);
            CompletionStage<Long> changed = change(cluster, follower, List.of(N1, N2, N3, N4));

            // when the leader dies in the middle of it
            cluster.time().passMillis(crashMillis);
            boolean answered = changed.toCompletableFuture().isDone();
            cluster.crash(leader);

            // then the caller gets the known outcome, and the cluster settles with old or new members
            CompletableFuture<String> told = changed.toCompletableFuture().handle((index, failure) -> failure == null ? "done"
                    : ((RequestFailedException) Objects.requireNonNull(RequestFailedException.cause(failure))).kind().name());
            assertThat(cluster.get(told)).isIn("done", "OUTCOME_UNKNOWN");
            assertThat(told.join().equals("done") || !answered).isTrue();
            cluster.await(() -> cluster.leaderOrNull() != null && !cluster.node(cluster.leader()).status().changing());
            MemberStatus status = cluster.node(cluster.leader()).status();
            assertThat(status.membership().isJoint()).isFalse();
            CompletionStage<Outcome> write = cluster.put(follower, "after", "1");
            assertThat(cluster.get(write)).isInstanceOf(Outcome.Applied.class);
        }
    }
}
