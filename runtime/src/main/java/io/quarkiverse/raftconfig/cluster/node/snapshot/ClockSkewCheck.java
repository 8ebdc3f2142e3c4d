package io.quarkiverse.raftconfig.cluster.node.snapshot;

import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Logs a warning on the leader if wall clocks differ, because a change shows the wall clock of the leader. Lives on the loop.
 */
final class ClockSkewCheck {
    private static final long TOLERANCE_MILLIS = 10_000;
    /** Well below the tolerance: otherwise a clock that drifts past it would cause many warnings. */
    private static final long AGREEMENT_MILLIS = 5_000;

    private final NodeId self;
    private final NodeEventLoop loop;
    /** The nodes whose clocks differed in the last comparison, and by how much they were ahead. */
    private final SortedMap<NodeId, Long> aheadMillis = new TreeMap<>();

    ClockSkewCheck(NodeId self, NodeEventLoop loop) {
        this.self = self;
        this.loop = loop;
    }

    /**
     * Logs one warning for each clock that differs, and another only after it was right again.
     *
     * @param askedAtMillis by the wall clock here
     * @param shown what the clocks of others have shown between then and now
     * @param members how many there are, this one included
     */
    void compare(long askedAtMillis, SortedMap<NodeId, Long> shown, int members) {
        long now = loop.wallClockMillis();
        SortedMap<NodeId, Long> disagreeing = new TreeMap<>();
        shown.forEach((node, millis) -> {
            long ahead = Math.max(millis - now, Math.min(0, millis - askedAtMillis));
            if (Math.abs(ahead) > TOLERANCE_MILLIS) {
                if (aheadMillis.put(node, ahead) == null) {
                    disagreeing.put(node, ahead);
                }
            } else if (Math.abs(ahead) <= AGREEMENT_MILLIS) {
                aheadMillis.remove(node);
            }
        });
        if (!disagreeing.isEmpty() && aheadMillis.size() > members / 2) {
            StringJoiner all = new StringJoiner(", ");
            aheadMillis.forEach((node, ahead) -> all.add("node " + node + " is " + difference(ahead) + " it"));
            RaftConfigLog.LOG.ownClockDiffers(self.value(), all.toString());
        } else {
            disagreeing.forEach((node, ahead) -> RaftConfigLog.LOG.clockDiffers(self.value(), node.value(), difference(ahead)));
        }
    }

    private static String difference(long aheadMillis) {
        return Math.round(Math.abs(aheadMillis) / 1000.0) + " s " + (aheadMillis > 0 ? "ahead of" : "behind");
    }
}
