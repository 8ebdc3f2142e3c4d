package io.quarkiverse.raftconfig.cluster.node.membership;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.ReschedulableTimer;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Keeps this node connected to the members, and for a while to nodes that may become members; before there is a membership, to
 * all nodes in the settings. If settings and membership have different addresses for a node, one of them is old: they are tried
 * in turn until the node is found. Lives on the loop.
 */
final class MemberConnector extends NodeComponent {
    private static final int TURN_MILLIS = 5_000;

    private final NodeSettings settings;
    private final ReschedulableTimer turn;
    private @Nullable Membership connectedWith;
    private SortedMap<NodeId, String> also = new TreeMap<>();
    /** Nodes for which the address in the membership is tried now, not that in the settings. */
    private final SortedSet<NodeId> byMembership = new TreeSet<>();

    MemberConnector(SharedNodeServices services) {
        super(services);
        this.settings = services.settings();
        this.turn = new ReschedulableTimer(loop, this::takeTurns);
    }

    /** Does nothing if {@code membership} is that of the last call. */
    void connectTo(Membership membership) {
        if (!membership.equals(connectedWith)) {
            connect(membership, also);
        }
    }

    void end() {
        turn.cancel();
    }

    /** Tries the other address of nodes that are not connected. */
    private void takeTurns() {
        Membership membership = connectedWith;
        if (membership == null) {
            return;
        }
        for (NodeId node : withTwoAddresses(membership)) {
            if (!transport.connected().containsKey(node) && !byMembership.remove(node)) {
                byMembership.add(node);
            }
        }
        connect(membership, also);
    }

    private SortedSet<NodeId> withTwoAddresses(Membership membership) {
        SortedSet<NodeId> nodes = new TreeSet<>();
        settings.members().forEach((node, address) -> {
            if (!node.equals(self.node()) && !address.equals(membership.addresses().getOrDefault(node, address))) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    /**
     * Connects to these nodes too, at these addresses, until this is called again.
     *
     * @throws IllegalArgumentException if one of them is not {@code host:port}; then nothing has changed
     */
    void alsoConnectTo(SortedMap<NodeId, String> addresses) {
        if (addresses.equals(also) || connectedWith == null) {
            return;
        }
        connect(connectedWith, addresses);
        also = new TreeMap<>(addresses);
    }

    private void connect(Membership membership, SortedMap<NodeId, String> others) {
        Membership before = connectedWith;
        if (before != null && !before.isBlank() && membership.featureLevel() > before.featureLevel()) {
            RaftConfigLog.LOG.featureLevelRaised(self.node().value(), membership.featureLevel());
        }
        connectedWith = membership;
        turn.setTo(withTwoAddresses(membership).isEmpty() ? Long.MAX_VALUE : loop.nowMillis() + TURN_MILLIS);
        SortedMap<NodeId, String> addresses = new TreeMap<>(membership.addresses());
        settings.members().forEach((node, address) -> {
            if (!byMembership.contains(node) || !addresses.containsKey(node)) {
                addresses.put(node, address);
            }
        });
        if (!membership.isBlank()) {
            addresses.keySet().retainAll(nodes(membership));
        }
        addresses.putAll(others);
        transport.requireFeatureLevel(membership.featureLevel());
        transport.connectTo(addresses);
    }

    /**
     * Logs a warning if the settings list nodes that are not members. This is no error, because the list need not be updated
     * after each change, and nodes that were removed because they were gone are added again. But perhaps a new cluster was to
     * be founded, and the data directory has the data of another one.
     */
    void warnOfStrangers(Membership stored) {
        SortedSet<NodeId> strangers = new TreeSet<>(settings.members().keySet());
        strangers.removeAll(nodes(stored));
        boolean comeBack = settings.membership().removeGoneAfterMillis() > 0;
        if (!stored.isBlank() && !strangers.isEmpty() && !comeBack) {
            RaftConfigLog.LOG.listedButNoMembers(self.node().value(), FoundingHost.names(strangers),
                    FoundingHost.names(nodes(stored)));
        }
    }

    private static SortedSet<NodeId> nodes(Membership membership) {
        SortedSet<NodeId> nodes = new TreeSet<>();
        membership.replicas().forEach(replica -> nodes.add(replica.node()));
        return nodes;
    }
}
