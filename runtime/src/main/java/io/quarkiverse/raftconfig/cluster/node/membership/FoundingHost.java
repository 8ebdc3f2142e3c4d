package io.quarkiverse.raftconfig.cluster.node.membership;

import java.time.Duration;
import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.cluster.node.host.CoreHost;
import io.quarkiverse.raftconfig.cluster.node.host.DurabilityFence;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.ReschedulableTimer;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.Founding;
import io.quarkiverse.raftconfig.raft.FoundingEffects;
import io.quarkiverse.raftconfig.raft.FoundingInput;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Runs the founding of a cluster, as {@link CoreHost} runs the core, and reports what a blank node waits for. Lives on the
 * loop.
 */
public final class FoundingHost extends NodeComponent {
    private static final int REPORTED_LISTS_MAX = 100;

    private final Founding founding;
    private final Runnable onStep;
    private final Consumer<SortedSet<ReplicaId>> onFounded;
    private final DurabilityFence<FoundingEffects.Outgoing> fence;
    private final ReschedulableTimer wake;

    private SortedMap<NodeId, FoundingMessage.Verdict> reportedRefusals = new TreeMap<>();
    /** The lists of other founders that were logged. */
    private final SortedMap<NodeId, SortedSet<NodeId>> reportedLists = new TreeMap<>();
    private boolean halted;

    /**
     * @param onStep runs when {@link #waitingFor} may have changed
     * @param onFounded called once, with the voters of the cluster that this node founds
     * @throws IllegalArgumentException if this node is blank and not listed
     */
    public FoundingHost(SharedNodeServices services, RandomGenerator random, Runnable onStep,
            Consumer<SortedSet<ReplicaId>> onFounded) {
        super(services);
        this.founding = founding(services.store(), services.settings(), random);
        this.onStep = onStep;
        this.onFounded = onFounded;
        this.fence = new DurabilityFence<>(outgoing -> services.transport().send(outgoing.to(), outgoing.message()));
        this.wake = new ReschedulableTimer(loop, () -> feed(new FoundingInput.TimePassed()));
    }

    /** As stored. A node that belongs to a cluster only shows this to others, whatever its settings list. */
    private static Founding founding(RaftStore store, NodeSettings settings, RandomGenerator random) {
        NodeIdentity identity = store.identity();
        // A node that joins lists no founders of its own. For others that found a cluster it counts as a member of one.
        boolean blank = identity.clusterId() == null && !ClusterJoiner.isFor(identity, settings);
        SortedSet<NodeId> listed = new TreeSet<>(settings.members().keySet());
        if (!blank) {
            listed.add(identity.nodeId());
        }
        FoundingRecord kept = store.founding();
        return new Founding(identity.replica(), listed, kept == null ? FoundingRecord.NONE : kept, blank, settings.raft(),
                random);
    }

    public void feed(FoundingInput input) {
        if (halted) {
            return;
        }
        try {
            carryOut(founding.step(loop.nowMillis(), input));
        } catch (Throwable e) {
            halt();
            availability.broken("a rule of the founding does not hold", e);
        }
    }

    private void carryOut(FoundingEffects effects) {
        FoundingRecord record = effects.persist();
        if (record != null) {
            long sequence = fence.issue();
            writer.write(StoreWrite.ofFounding(record), () -> fence.durable(sequence));
        }
        fence.send(effects.sendWhenDurable());
        wake.setTo(effects.wakeAtMillis());
        logRefusals();
        logOtherList();
        onStep.run();
        if (effects.found() != null) {
            onFounded.accept(effects.found());
        }
    }

    public void halt() {
        halted = true;
        fence.drop();
        wake.cancel();
    }

    /** What a node without a state waits for, for people. */
    public String waitingFor(boolean blank, PeerTransport transport) {
        SortedMap<NodeId, ReplicaId> connected = transport.connected();
        StringJoiner text = new StringJoiner("; ");
        ReplicaId promisedTo = founding.kept().promisedTo();
        if (!blank) {
            text.add("a leader, to receive the log up to the entry that made this node a member");
        } else if (!founding.inCluster().isEmpty()) {
            // This is also true in a first start, a moment before the leader connects.
            text.add("the cluster of " + names(founding.inCluster())
                    + " to add this node. If this node was a member before, its data directory is missing: put it back. "
                    + ifLost()
                    + ". If this node is to found another cluster, correct quarkus.raft-config.members, and restart it");
        } else if (!founding.awaited().isEmpty()) {
            text.add("an answer from " + names(founding.awaited()) + ", to found the cluster");
        } else if (promisedTo != null) {
            text.add("node " + promisedTo + ", which this node has promised to follow, to found the cluster");
            if (isLost(promisedTo, connected)) {
                text.add("that node has lost its data, because all listed nodes are connected and none has a state: "
                        + "restart this node with an empty data directory too");
            }
        } else if (founding.isFounder() && !founding.refusals().isEmpty()) {
            text.add("the others, to found the cluster");
        } else {
            text.add("the first of the members, " + firstMember() + ", to found the cluster");
        }
        if (blank && founding.isFounder()) {
            founding.refusals().forEach((node, verdict) -> text.add(node + " " + describe(verdict)));
        }
        FoundingMessage.Ask otherAsk = founding.otherAsk();
        if (blank && otherAsk != null) {
            text.add("quarkus.raft-config.members is " + names(otherAsk.members()) + " on node " + otherAsk.founder().node()
                    + ", and "
                    + names(services.settings().members().keySet()) + " on this node: list the same members on all nodes");
        }
        text.add(connected.isEmpty() ? "not connected to any node" : "connected to " + names(connected.keySet()));
        transport.notConnected().forEach((node, reason) -> text.add(node + ": " + reason));
        return text.toString();
    }

    private String ifLost() {
        String request = "request the wanted members, this node included (PUT /members)";
        long afterMillis = services.settings().membership().replaceLostAfterMillis();
        return afterMillis == 0
                ? "If the data is lost, or this node is new, " + request + ", or set quarkus.raft-config.replace-lost-after"
                : "If the data is lost, wait: the leader adds this node again " + Duration.ofMillis(afterMillis).toSeconds()
                        + " s after it was last connected with that data (quarkus.raft-config.replace-lost-after). If this node "
                        + "is new, " + request;
    }

    /** A cluster that was founded with this node's promise would have a connected member. */
    private boolean isLost(ReplicaId founder, SortedMap<NodeId, ReplicaId> connected) {
        SortedSet<NodeId> others = new TreeSet<>(services.settings().members().keySet());
        others.remove(self.node());
        return connected.keySet().containsAll(others) && !connected.containsValue(founder);
    }

    private void logRefusals() {
        SortedMap<NodeId, FoundingMessage.Verdict> refusals = founding.refusals();
        refusals.forEach((node, verdict) -> {
            if (verdict != reportedRefusals.get(node)) {
                RaftConfigLog.LOG.foundingRefused(firstMember(), node.value(), describe(verdict));
            }
        });
        reportedRefusals = refusals;
    }

    private void logOtherList() {
        FoundingMessage.Ask ask = founding.otherAsk();
        if (ask == null || ask.members().equals(reportedLists.get(ask.founder().node()))) {
            return;
        }
        if (reportedLists.size() >= REPORTED_LISTS_MAX) {
            reportedLists.clear();
        }
        reportedLists.put(ask.founder().node(), ask.members());
        RaftConfigLog.LOG.otherMembersListed(self.node().value(), ask.founder().node().value(), names(ask.members()),
                names(services.settings().members().keySet()));
    }

    private String firstMember() {
        return services.settings().members().isEmpty() ? "this node" : services.settings().members().firstKey().value();
    }

    private static String describe(FoundingMessage.Verdict verdict) {
        return switch (verdict) {
            case PROMISED -> "has promised to follow this node";
            case NOT_BLANK ->
                "belongs to a cluster already, or is to join one. This node founds none, and waits until it is added. If that "
                        + "node has no data yet, and the two are to found a cluster, list the same members on both "
                        + "(quarkus.raft-config.members), and restart both";
            case PROMISED_TO_ANOTHER -> "has promised to follow another node, which its log names, with what to do";
            case OTHER_MEMBERS -> "lists other members in quarkus.raft-config.members: list the same on all nodes";
        };
    }

    static String names(Collection<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }
}
