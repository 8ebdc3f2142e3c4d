package io.quarkiverse.raftconfig.cluster.node;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.ListenerNotifier;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftCore;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** Logs changes of the leader, and notifies the rest of the node and its listeners. Lives on the loop. */
final class LeaderChangeNotifier extends NodeComponent {
    private final ListenerNotifier notifier;
    private final Runnable writeStatus;
    private final Runnable onChange;
    private @Nullable NodeId lastLeader;
    private long lastLeaderTerm;

    LeaderChangeNotifier(SharedNodeServices services, ListenerNotifier notifier, Runnable writeStatus, Runnable onChange) {
        super(services);
        this.notifier = notifier;
        this.writeStatus = writeStatus;
        this.onChange = onChange;
    }

    /** To be called with every step. Notifies if another node leads than at the last call, or the same in another term. */
    void notifyOfChange() {
        RaftCore core = host.core();
        ReplicaId leader = host.takesPart() ? core.leader() : null;
        NodeId node = leader == null ? null : leader.node();
        if (Objects.equals(node, lastLeader) && (node == null || core.term() == lastLeaderTerm)) {
            return;
        }
        if (services.settings().logsElections()) {
            log(node);
        }
        lastLeader = node;
        lastLeaderTerm = core.term();
        // Listeners run on another thread, and may read the status before this step has ended.
        writeStatus.run();
        notifier.leaderChanged(node, core.term());
        onChange.run();
    }

    private void log(@Nullable NodeId leader) {
        if (leader != null) {
            RaftConfigLog.LOG.leaderChanged(self.node().value(), leader.value(), host.core().term());
        } else if (lastLeader != null && host.isRemoved()) {
            RaftConfigLog.LOG.removed(self.node().value());
        } else if (lastLeader != null) {
            RaftConfigLog.LOG.leaderLost(self.node().value(), lastLeader.value(), lastLeaderTerm);
        }
    }
}
