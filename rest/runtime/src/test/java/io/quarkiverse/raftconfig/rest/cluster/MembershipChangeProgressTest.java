package io.quarkiverse.raftconfig.rest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.raft.StorageId;

/** The progress of a membership change that started from {a} at index 5 and exceeded its timeout. */
class MembershipChangeProgressTest {
    private static final MembershipRequest TO_A_AND_B = request(List.of("a", "b"), List.of());

    @Test
    void isNotSeenWhileTheMembershipIsUnchanged() {
        assertThat(progress(TO_A_AND_B, membership(List.of("a"), List.of(), List.of()), 5, 5))
                .isEqualTo(MembershipChangeProgress.NOT_SEEN);
    }

    @Test
    void newVotersCatchUpAsLearners() {
        assertThat(progress(TO_A_AND_B, membership(List.of("a"), List.of(), List.of("b")), 6, 6))
                .isEqualTo(MembershipChangeProgress.CATCHING_UP);
        // This learner belongs to another change.
        assertThat(progress(TO_A_AND_B, membership(List.of("a"), List.of(), List.of("c")), 6, 6))
                .isEqualTo(MembershipChangeProgress.NOT_SEEN);
    }

    @Test
    void theReplacementOfALostVoterCatchesUpNextToIt() {
        Membership both = new Membership(replicas(List.of("a", "b")), replicas(List.of()),
                new TreeSet<>(List.of(new ReplicaId(new NodeId("b"), new StorageId(2, 2)))), new TreeMap<>());
        assertThat(progress(TO_A_AND_B, both, 6, 6)).isEqualTo(MembershipChangeProgress.CATCHING_UP);
    }

    @Test
    void theMembershipIsJointForAWhile() {
        assertThat(progress(TO_A_AND_B, membership(List.of("a", "b"), List.of("a"), List.of()), 7, 6))
                .isEqualTo(MembershipChangeProgress.JOINT);
        assertThat(progress(TO_A_AND_B, membership(List.of("a", "c"), List.of("a"), List.of()), 7, 6))
                .isEqualTo(MembershipChangeProgress.NOT_SEEN);
    }

    @Test
    void itIsDoneWhenTheNewOneIsCommitted() {
        Membership asked = membership(List.of("a", "b"), List.of(), List.of());
        assertThat(progress(TO_A_AND_B, asked, 8, 7)).isEqualTo(MembershipChangeProgress.JOINT);
        assertThat(progress(TO_A_AND_B, asked, 8, 8)).isEqualTo(MembershipChangeProgress.DONE);
        assertThat(progress(request(List.of("a"), List.of("b")), membership(List.of("a"), List.of(), List.of("b")), 6, 6))
                .isEqualTo(MembershipChangeProgress.DONE);
    }

    private static MembershipChangeProgress progress(MembershipRequest request, Membership latest, long index,
            long committedIndex) {
        MemberStatus now = new MemberStatus(new NodeIdentity(new NodeId("a"), new StorageId(1, 1), null), Role.FOLLOWER, 1,
                null, 1,
                1,
                9, 0, 0, 0, latest, index, Membership.BLANK, committedIndex, true, new TreeMap<>(), new TreeMap<>(),
                new TreeSet<>(), new TreeMap<>(), new TreeMap<>(), true, true, false, null, null);
        return MembershipChangeProgress.of(request, now);
    }

    private static MembershipRequest request(List<String> voters, List<String> learners) {
        SortedMap<NodeId, WantedMember> seats = new TreeMap<>();
        voters.forEach(it -> seats.put(new NodeId(it), new WantedMember(null, true)));
        learners.forEach(it -> seats.put(new NodeId(it), new WantedMember(null, false)));
        return new MembershipRequest(5, seats);
    }

    private static Membership membership(List<String> voters, List<String> oldVoters, List<String> learners) {
        return new Membership(replicas(voters), replicas(oldVoters), replicas(learners), new TreeMap<>());
    }

    private static SortedSet<ReplicaId> replicas(List<String> names) {
        SortedSet<ReplicaId> replicas = new TreeSet<>();
        names.forEach(it -> replicas.add(new ReplicaId(new NodeId(it), new StorageId(1, it.hashCode()))));
        return replicas;
    }
}
