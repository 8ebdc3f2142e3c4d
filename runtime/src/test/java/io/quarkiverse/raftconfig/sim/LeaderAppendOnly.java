package io.quarkiverse.raftconfig.sim;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.raft.Role;

/** Figure 3: a leader never overwrites or deletes entries in its log; it only appends new ones. */
final class LeaderAppendOnly extends Invariant {
    @Override
    void persisting(SimNode node, StoreWrite write) {
        if (write.entries().isEmpty()) {
            return;
        }
        MemberStatus status = node.requireLife().status;
        // Everything that a node had written before it led was durable before it asked for votes.
        boolean ofThisTerm = write.entries().getFirst().term() == status.term();
        long first = write.entries().getFirst().index();
        require(status.role() != Role.LEADER || !ofThisTerm || first > node.disk().log().lastIndex(),
                () -> node + " leads in term " + status.term() + " and overwrites entry " + first + " of a log up to "
                        + node.disk().log().lastIndex());
    }
}
