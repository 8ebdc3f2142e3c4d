package io.quarkiverse.raftconfig.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Whose majorities decide, or may have to: those of the committed membership, of those appended since, and of those that
 * were requested and may still begin. A run may take nodes away only while a majority of each remains.
 */
final class Deciders {
    private final Simulation simulation;
    private final int votersWanted;
    private final List<Asked> asked = new ArrayList<>();

    /** Voters that were requested. */
    static final class Asked {
        private final SortedSet<NodeId> voters;
        private long unknownInTerm = Long.MAX_VALUE;

        Asked(SortedSet<NodeId> voters) {
            this.voters = new TreeSet<>(voters);
        }

        /** What came of it is not known: a leader of this term, at most, may yet begin it. */
        void isUnknownIn(long term) {
            unknownInTerm = Math.min(unknownInTerm, term);
        }
    }

    /** @param votersWanted up to how many learners a leader promotes by itself; 0 for none */
    Deciders(Simulation simulation, int votersWanted) {
        this.simulation = simulation;
        this.votersWanted = votersWanted;
    }

    /** Counts until it is {@link #over}, or its outcome is unknown and a later term has committed something. */
    Asked ask(SortedSet<NodeId> voters) {
        Asked more = new Asked(voters);
        asked.add(more);
        return more;
    }

    void over(Asked known) {
        asked.remove(known);
    }

    /** Whether any request is unanswered. */
    boolean areAwaited() {
        return asked.stream().anyMatch(each -> each.unknownInTerm == Long.MAX_VALUE);
    }

    /** Whether the nodes that are {@code left} can decide, whatever the membership will be. */
    boolean remain(Predicate<SimNode> left) {
        long committedTerm = simulation.commits().termAt(simulation.commits().committed());
        asked.removeIf(each -> each.unknownInTerm < committedTerm);
        List<Membership> memberships = new ArrayList<>(simulation.model().possibleMemberships());
        for (SimNode node : simulation.nodes()) {
            if (node.isUp()) {
                memberships.add(node.requireLife().node.status().membership());
            }
        }
        return memberships.stream().allMatch(each -> remain(each.voters(), left) && remain(each.oldVoters(), left)
                && remainWithPromoted(each, left))
                && asked.stream().allMatch(each -> wouldDecide(each.voters, left));
    }

    private boolean remain(SortedSet<ReplicaId> voters, Predicate<SimNode> left) {
        return voters.isEmpty() || there(voters, left) > voters.size() / 2;
    }

    /** A leader may be about to make voters of learners, and of just those that are not left. */
    private boolean remainWithPromoted(Membership membership, Predicate<SimNode> left) {
        long away = membership.learners().size() - there(membership.learners(), left);
        long promoted = Math.clamp(votersWanted - membership.voters().size(), 0, away);
        return promoted == 0 || there(membership.voters(), left) > (membership.voters().size() + promoted) / 2;
    }

    private long there(SortedSet<ReplicaId> replicas, Predicate<SimNode> left) {
        return replicas.stream().filter(replica -> {
            SimNode node = simulation.node(replica);
            return node.replica().equals(replica) && left.test(node);
        }).count();
    }

    /** Whether the nodes that are {@code left} are a majority of {@code voters}, whatever their disks. */
    boolean wouldDecide(SortedSet<NodeId> voters, Predicate<SimNode> left) {
        long there = simulation.nodes().stream()
                .filter(node -> voters.contains(node.id()) && !isLost(node) && left.test(node)).count();
        return there > voters.size() / 2;
    }

    /** Whether {@code node} has another disk than the one that the committed membership names. */
    private boolean isLost(SimNode node) {
        return simulation.model().membership().replicas().stream()
                .anyMatch(member -> member.node().equals(node.id()) && !member.equals(node.replica()));
    }
}
