package io.quarkiverse.raftconfig.rest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.api.cluster.MembersView;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.PeerStatus;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.raft.StorageId;

/** While a lost voter is replaced, the membership has two replicas of the same node: the lost one, and a learner. */
class LostMemberTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final ReplicaId LEADER = new ReplicaId(A, new StorageId(1, 1));

    /** The lost replica may be sorted before or after the new one. */
    private static final List<List<ReplicaId>> LOST_AND_NEW = List.of(
            List.of(new ReplicaId(B, new StorageId(2, 2)), new ReplicaId(B, new StorageId(3, 3))),
            List.of(new ReplicaId(B, new StorageId(3, 3)), new ReplicaId(B, new StorageId(2, 2))));

    private static Membership membership(ReplicaId lost, ReplicaId learner) {
        return new Membership(new TreeSet<>(List.of(LEADER, lost)), new TreeSet<>(), new TreeSet<>(List.of(learner)),
                new TreeMap<>());
    }

    @Test
    void keepsItsVote() {
        for (List<ReplicaId> pair : LOST_AND_NEW) {
            assertThat(WantedMember.allOf(membership(pair.get(0), pair.get(1)))).containsOnlyKeys(A, B)
                    .containsEntry(B, new WantedMember(null, true));
        }
    }

    @Test
    void showsBothReplicasWithTheirProgress() {
        for (List<ReplicaId> pair : LOST_AND_NEW) {
            // given a leader that has replicated 90 entries to the lost replica, and 10 to the new one
            ReplicaId lost = pair.get(0);
            ReplicaId learner = pair.get(1);
            Membership members = membership(lost, learner);
            SortedMap<ReplicaId, Long> held = new TreeMap<>();
            held.put(lost, 90L);
            held.put(learner, 10L);
            SortedMap<NodeId, ReplicaId> connected = new TreeMap<>();
            connected.put(B, learner);

            // when its members are listed
            MemberStatus status = new MemberStatus(new NodeIdentity(A, LEADER.storage(), null), Role.LEADER, 1, A, 100, 100,
                    100, 0,
                    0,
                    0,
                    members, 5, members, 5, false, new TreeMap<>(), connected, new TreeSet<>(), new TreeMap<>(), held, true,
                    true, false, null, null);

            // then each replica has its own values
            for (MembersView.Member member : MembershipViews.membership(members, 5, status).members()) {
                String storage = member.storageId();
                long expected = storage.equals(lost.storage().toString()) ? 90
                        : storage.equals(learner.storage().toString()) ? 10 : 100;
                assertThat(Objects.requireNonNull(member.progress()).matchIndex()).isEqualTo(expected);
                assertThat(member.connected()).isEqualTo(expected != 90);
            }
            assertThat(status.peers().get(B)).extracting(PeerStatus::matchIndex).isEqualTo(10L);
        }
    }
}
