package io.quarkiverse.raftconfig.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Requests other members, another leader and snapshots, through any node and at any time, including the worst. Never when
 * most members have lost their disks: nothing could help such a cluster.
 */
final class Operator {
    private final Simulation simulation;
    private final VirtualTime time;
    private final SimOptions options;
    private final Deciders deciders;

    Operator(Simulation simulation, SimOptions options) {
        this.simulation = simulation;
        this.time = simulation.time();
        this.options = options;
        this.deciders = new Deciders(simulation, options.changes().voters());
    }

    Deciders deciders() {
        return deciders;
    }

    void changeMembers(SplittableRandom random) {
        SimNode through = simulation.anyNodeUp(random);
        if (through == null) {
            return;
        }
        MemberStatus status = through.requireLife().status;
        SortedMap<NodeId, WantedMember> wanted = random.nextInt(3) == 0 ? anyMembers(random)
                : others(status.membership(), random);
        SortedSet<NodeId> voters = new TreeSet<>();
        wanted.forEach((node, seat) -> {
            if (seat.voter()) {
                voters.add(node);
            }
        });
        if (status.membership().isBlank() || !deciders.wouldDecide(voters, node -> true)) {
            return;
        }
        simulation.trace(() -> "asks " + through + " for the members " + wanted);
        Deciders.Asked asked = deciders.ask(voters);
        long timeoutMillis = options.electionTimeoutMillis() * (1 + random.nextLong(10));
        // A killed node does not answer.
        time.schedule(timeoutMillis * 2_500, () -> asked.isUnknownIn(latestTerm()));
        through.requireLife().node
                .askLeader(new PeerRequest.ChangeMembership(timeoutMillis,
                        new MembershipRequest(status.membershipIndex(), wanted)))
                .whenComplete((changed, failure) -> time.schedule(0, () -> answered(asked, voters, changed, failure)));
    }

    private void answered(Deciders.Asked asked, SortedSet<NodeId> voters,
            PeerResponse.@Nullable MembershipChanged changed, @Nullable Throwable failure) {
        if (changed != null) {
            deciders.over(asked);
            requireCommitted(changed.membershipIndex(), voters);
            return;
        }
        RequestFailure kind = kind(failure);
        if (kind == RequestFailure.OUTCOME_UNKNOWN) {
            asked.isUnknownIn(latestTerm());
        } else {
            deciders.over(asked);
        }
        if (kind == RequestFailure.CONFLICT) {
            simulation.scenes().count(Scene.CHANGE_GIVEN_UP);
        }
    }

    private void requireCommitted(long index, SortedSet<NodeId> voters) {
        Membership found = simulation.model().membershipAt(index);
        SortedSet<NodeId> named = new TreeSet<>();
        found.voters().forEach(voter -> named.add(voter.node()));
        if (index > simulation.commits().committed() || found.isJoint() || !named.equals(voters)) {
            throw new Violation("KnownOutcome", "an operator is told that " + voters + " are the voters from index " + index
                    + " on; there " + found + " is committed");
        }
    }

    private long latestTerm() {
        return simulation.nodes().stream().filter(SimNode::isUp).mapToLong(node -> node.requireLife().status.term()).max()
                .orElse(0);
    }

    void transfer(SplittableRandom random) {
        SimNode through = simulation.anyNodeUp(random);
        if (through == null) {
            return;
        }
        List<ReplicaId> voters = List.copyOf(through.requireLife().status.membership().voters());
        NodeId to = voters.isEmpty() || random.nextBoolean() ? null : voters.get(random.nextInt(voters.size())).node();
        simulation.trace(() -> "asks " + through + " to let " + (to == null ? "another" : to) + " lead");
        through.requireLife().node
                .askLeader(new PeerRequest.Transfer(options.electionTimeoutMillis() * (1 + random.nextLong(5)), to))
                .whenComplete((done, failure) -> time.schedule(0, () -> {
                    if (failure == null) {
                        simulation.scenes().count(Scene.LEADERSHIP_TRANSFERRED);
                    } else {
                        kind(failure);
                    }
                }));
    }

    void takeSnapshot(SimNode node) {
        SimNode.Life life = node.life();
        if (life != null) {
            long applied = life.node.status().lastApplied();
            life.node.takeSnapshot(options.electionTimeoutMillis() * 5L)
                    .whenComplete((last, failure) -> time.schedule(0, () -> {
                        if (last == null) {
                            kind(failure);
                        } else if (last.index() < applied || life.node.status().snapshotIndex() < last.index()) {
                            throw new Violation("KnownOutcome", node + " had applied entry " + applied
                                    + " and has taken a snapshot at " + last + "; its newest is at "
                                    + life.node.status().snapshotIndex());
                        }
                    }));
        }
    }

    private RequestFailure kind(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        if (cause instanceof RequestFailedException refused) {
            return refused.kind();
        }
        throw new Violation("KnownOutcome", "an operator is told: " + cause);
    }

    /** Whoever it is. */
    private SortedMap<NodeId, WantedMember> anyMembers(SplittableRandom random) {
        List<NodeId> nodes = new ArrayList<>();
        simulation.nodes().forEach(node -> nodes.add(node.id()));
        int voters = 1 + random.nextInt(Math.min(5, nodes.size()));
        SortedMap<NodeId, WantedMember> wanted = new TreeMap<>();
        while (wanted.size() < voters) {
            NodeId node = nodes.get(random.nextInt(nodes.size()));
            wanted.put(node, new WantedMember(address(node), true));
        }
        for (NodeId node : nodes) {
            if (!wanted.containsKey(node) && random.nextInt(3) == 0) {
                wanted.put(node, new WantedMember(address(node), false));
            }
        }
        return wanted;
    }

    /** One member more, one less, one replaced, or the same, which replaces members that have lost their disks. */
    private SortedMap<NodeId, WantedMember> others(Membership now, SplittableRandom random) {
        SortedMap<NodeId, WantedMember> wanted = new TreeMap<>();
        now.replicas().forEach(replica -> wanted.put(replica.node(), new WantedMember(null, now.voters().contains(replica))));
        List<NodeId> members = List.copyOf(wanted.keySet());
        boolean leaves = random.nextBoolean() && members.size() > 1;
        if (leaves) {
            wanted.remove(members.get(random.nextInt(members.size())));
        }
        if (random.nextBoolean()) {
            NodeId node = simulation.nodes().get(random.nextInt(simulation.nodes().size())).id();
            wanted.put(node, new WantedMember(address(node), random.nextInt(4) > 0));
        }
        return wanted;
    }

    private static String address(NodeId node) {
        return node + ":7420";
    }
}
