package io.quarkiverse.raftconfig.cluster.node;

import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.DiskStallDetector;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.node.membership.FoundingHost;
import io.quarkiverse.raftconfig.cluster.node.membership.NodeMembership;
import io.quarkiverse.raftconfig.cluster.node.snapshot.NodeSnapshots;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.raft.CatchUpProgress;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftCore;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;

/** Builds the {@link MemberStatus} on the loop after each step, and publishes it to all other threads. */
final class StatusPublisher extends NodeComponent {
    private final NodeSnapshots snapshots;
    private final NodeMembership membership;
    private final FoundingHost founding;
    private final DiskStallDetector stallDetector;
    private final StartProgress progress;
    private volatile MemberStatus status;

    StatusPublisher(SharedNodeServices services, NodeSnapshots snapshots, NodeMembership membership, FoundingHost founding,
            DiskStallDetector stallDetector,
            StartProgress progress, NodeIdentity identity) {
        super(services);
        this.snapshots = snapshots;
        this.membership = membership;
        this.founding = founding;
        this.stallDetector = stallDetector;
        this.progress = progress;
        this.status = now(identity);
    }

    /** From any thread. */
    MemberStatus status() {
        return status;
    }

    void write(NodeIdentity identity) {
        status = now(identity);
    }

    private MemberStatus now(NodeIdentity identity) {
        RaftCore core = host.core();
        boolean takesPart = host.takesPart();
        ReplicaId leader = takesPart ? core.leader() : null;
        Role role = takesPart || core.role() == Role.LEARNER ? core.role() : Role.FOLLOWER;
        SortedMap<NodeId, CatchUpProgress> catchUp = new TreeMap<>();
        core.catchUp().forEach((replica, peerProgress) -> catchUp.put(replica.node(), peerProgress));
        return new MemberStatus(identity, role, core.term(), leader == null ? null : leader.node(), core.commitIndex(),
                applier.lastApplied().index(), core.lastLog().index(), snapshots.newest().last().index(),
                applier.published().revision(), core.logBytes(), core.membership(), core.membershipIndex(),
                core.committedMembership(),
                core.committedMembershipIndex(), core.isChangingMembership(), catchUp, transport.connected(),
                transport.inPlainText(), transport.notConnected(), core.matchIndexes(), progress.hasState(),
                takesPart && progress.isCaughtUp(applier.lastApplied(), core), availability.isStopping(), degradation(),
                progress.hasState() ? null : waitingFor(identity));
    }

    private @Nullable DegradedStatus degradation() {
        if (availability.degraded() != null) {
            return availability.degraded();
        } else if (availability.suspended() != null) {
            return availability.suspended();
        }
        return stallDetector.isSilent() ? DegradedStatus.SILENT_DISK : null;
    }

    private String waitingFor(NodeIdentity identity) {
        String joining = membership.waitingFor();
        if (!progress.isOpen()) {
            return "its peer port";
        }
        return joining != null ? joining : founding.waitingFor(identity.clusterId() == null, transport);
    }
}
