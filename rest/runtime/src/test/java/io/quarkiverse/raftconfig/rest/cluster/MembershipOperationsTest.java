package io.quarkiverse.raftconfig.rest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.raft.StorageId;

class MembershipOperationsTest {
    private static final ReplicaId A = new ReplicaId(new NodeId("a"), new StorageId(1, 1));
    private static final ReplicaId B = new ReplicaId(new NodeId("b"), new StorageId(2, 2));

    /**
     * Another leader may have committed a different membership at the same index, which a change based on this one would undo.
     */
    @Test
    void aChangeIsBasedOnTheCommittedMembership() {
        // given a leader that was cut off while it added b
        MemberStatus status = new MemberStatus(new NodeIdentity(A.node(), A.storage(), null), Role.LEADER, 1, A.node(), 4, 4, 5,
                0,
                0,
                0,
                membership(A, B), 5, membership(A), 1, true, new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), new TreeMap<>(),
                new TreeMap<>(), true, true, false, null, null);

        // when a change is computed there, then it is based on the membership before
        assertThatThrownBy(() -> MembershipOperations.current(5, status)).hasMessageContaining("1");
        assertThat(MembershipOperations.current(1, status)).containsOnlyKeys(A.node())
                .containsValue(new WantedMember(null, true));
    }

    private static Membership membership(ReplicaId... voters) {
        return new Membership(new TreeSet<>(List.of(voters)), new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
    }
}
