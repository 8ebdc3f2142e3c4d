package io.quarkiverse.raftconfig.sim;

import java.util.HashMap;
import java.util.Map;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * §8: a linearizable read sees every write that was acknowledged before the read began. The state that a node shows to its own
 * readers never goes back, except between a start and the moment when it has caught up. Acknowledged writes are committed.
 */
final class ReadsSeeWrites extends Invariant {
    private final Map<NodeId, Long> shown = new HashMap<>();
    private final Map<String, Long> revisionOfValue = new HashMap<>();
    private long revisionMax;
    private final boolean keysExpire;

    /** @param keysExpire whether a client may repeat a write without knowing */
    ReadsSeeWrites(boolean keysExpire) {
        this.keysExpire = keysExpire;
    }

    @Override
    void shown(SimNode node, PublishedState before, PublishedState now) {
        require(now.revision() >= before.revision(),
                () -> node + " showed revision " + before.revision() + ", then " + now.revision());
        revisionMax = Math.max(revisionMax, now.revision());
        if (!keysExpire && now.revision() != before.revision()) {
            onceEach(now);
        }
    }

    /** Clients write every value once, so a value at two revisions was written twice. */
    private void onceEach(PublishedState state) {
        for (Property property : state.properties().values()) {
            if (property.name().startsWith(SimReverter.PREFIX)) {
                continue;
            }
            Long known = revisionOfValue.putIfAbsent(property.value(), property.revision());
            require(known == null || known == property.revision(), () -> "the value of " + property.name() + " at revision "
                    + property.revision() + " was written at revision " + known + " already");
        }
    }

    @Override
    void stepped(SimNode node, MemberStatus before, MemberStatus now) {
        if (now.caughtUp() && !node.requireLife().store.hasFailed()) {
            long highest = shown.getOrDefault(node.id(), 0L);
            require(now.revision() >= highest, () -> node + " says that it has caught up and shows revision " + now.revision()
                    + "; before, it had shown " + highest);
            shown.put(node.id(), now.revision());
        }
    }

    @Override
    void acknowledged(long revision) {
        require(revision <= revisionMax,
                () -> "revision " + revision + " was acknowledged, and no node shows more than " + revisionMax);
    }

    @Override
    void read(SimNode node, long revisionAtInvocation, PublishedState found) {
        require(found.revision() >= revisionAtInvocation, () -> "a linearizable read on " + node + " found revision "
                + found.revision() + ", and " + revisionAtInvocation + " was acknowledged before it began");
    }
}
