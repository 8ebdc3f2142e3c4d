package io.quarkiverse.raftconfig.rest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.raft.StorageId;

/** The status shows which connections use TLS, so that operators know when all of them do. */
class EncryptedPeersTest {
    private static final ReplicaId A = replica("a");
    private static final ReplicaId B = replica("b");
    private static final ReplicaId C = replica("c");
    private static final ReplicaId D = replica("d");

    @Test
    void showsWhichConnectionsUseTls() {
        // given a node with a TLS connection to b, one in plain text to c, and none to d
        SortedMap<NodeId, ReplicaId> connected = new TreeMap<>();
        connected.put(B.node(), B);
        connected.put(C.node(), C);
        Membership members = new Membership(new TreeSet<>(List.of(A, B, C, D)), new TreeSet<>(), new TreeSet<>(),
                new TreeMap<>());
        MemberStatus status = new MemberStatus(new NodeIdentity(A.node(), A.storage(), null), Role.FOLLOWER, 1, null, 4, 4, 4,
                0, 0,
                0,
                members, 1, members, 1, false, new TreeMap<>(), connected, new TreeSet<>(List.of(C.node())), new TreeMap<>(),
                new TreeMap<>(), true, true, false, null, null);

        // then the status shows this for each peer
        assertThat(StatusReads.peers(status)).extracting(peer -> peer.id() + " " + peer.encrypted())
                .containsExactly("b true", "c false", "d null");
    }

    private static ReplicaId replica(String id) {
        return new ReplicaId(new NodeId(id), new StorageId(1, 1));
    }
}
