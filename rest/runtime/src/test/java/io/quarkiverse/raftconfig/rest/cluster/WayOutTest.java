package io.quarkiverse.raftconfig.rest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus.Cause;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.raft.StorageId;

/** What {@code GET /status} recommends for each problem of a node. */
class WayOutTest {
    private static final ReplicaId A = new ReplicaId(new NodeId("a"), new StorageId(1, 1));

    @Test
    void isMissingForAHealthyNode() {
        assertThat(StatusReads.wayOut(degraded(null))).isNull();
    }

    @Test
    void aDifferentStateNeedsNoRestart() {
        assertThat(StatusReads.wayOut(degraded(DegradedStatus.OTHER_STATE))).startsWith("wait until a snapshot")
                .doesNotContain("restart");
    }

    @Test
    void dataOfALaterVersionNeedsThatVersion() {
        assertThat(StatusReads.wayOut(degraded(DegradedStatus.unreadable(7)))).startsWith("restart this node with the version");
    }

    @Test
    void aSilentDiskMayRecoverAndOtherProblemsNeedARestart() {
        assertThat(StatusReads.wayOut(degraded(DegradedStatus.SILENT_DISK))).startsWith("check the disk");
        assertThat(
                StatusReads.wayOut(degraded(new DegradedStatus(Cause.FAILURE, "a phrase, such as: this version can't read"))))
                .contains("restart this process");
    }

    private static MemberStatus degraded(@Nullable DegradedStatus reason) {
        Membership membership = new Membership(new TreeSet<>(List.of(A)), new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
        return new MemberStatus(new NodeIdentity(A.node(), A.storage(), null), Role.FOLLOWER, 1, null, 4, 4, 4, 0, 0, 0,
                membership,
                1,
                membership, 1, false, new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), new TreeMap<>(), new TreeMap<>(), true,
                true, false, reason, null);
    }
}
