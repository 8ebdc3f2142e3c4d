package io.quarkiverse.raftconfig.sim;

import java.util.HashMap;
import java.util.Map;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * §5.1 and §5.3: while a process lives, its term, its commit index and its last applied index never fall. Applied entries
 * are committed, and committed entries are in the log. On the disk, term and vote never go back, not even across crashes.
 */
final class Monotonic extends Invariant {
    private final Map<ReplicaId, HardState> stored = new HashMap<>();

    @Override
    void stepped(SimNode node, MemberStatus before, MemberStatus now) {
        require(now.term() >= before.term(), () -> node + " went from term " + before.term() + " to " + now.term());
        // The node that founds a cluster starts a new log, once: it was blank before.
        require(now.commitIndex() >= before.commitIndex(),
                () -> node + ": commit index from " + before.commitIndex() + " to " + now.commitIndex());
        require(now.lastApplied() >= before.lastApplied(),
                () -> node + ": applied from " + before.lastApplied() + " to " + now.lastApplied());
        require(now.lastApplied() <= now.commitIndex() && now.commitIndex() <= now.lastLogIndex(),
                () -> node + ": applied " + now.lastApplied() + ", committed " + now.commitIndex() + ", log up to "
                        + now.lastLogIndex());
    }

    @Override
    void durable(SimNode node, StoreWrite write) {
        HardState next = write.hardState();
        if (next == null) {
            return;
        }
        HardState last = stored.put(node.replica(), next);
        require(last == null || next.term() > last.term() || (next.term() == last.term()
                && (last.votedFor() == null || last.votedFor().equals(next.votedFor()))),
                () -> node + " stores " + next + " after " + last);
    }
}
