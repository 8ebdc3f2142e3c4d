package io.quarkiverse.raftconfig.sim;

import io.quarkiverse.raftconfig.cluster.node.Insides;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;

/** What waits within a node is bounded, waits for something, and is counted correctly. */
final class BoundedQueues extends Invariant {
    @Override
    void stepped(SimNode node, MemberStatus before, MemberStatus now) {
        if (node.requireLife().store.hasFailed()) {
            return;
        }
        SimOptions settings = node.settings();
        String fault = Insides.fault(node.requireLife().node, settings.raft(), settings.inFlightMax(), settings.allNodes());
        require(fault == null, () -> node + ": " + fault);
    }
}
