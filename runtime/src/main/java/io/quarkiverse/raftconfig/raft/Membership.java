package io.quarkiverse.raftconfig.raft;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The members of a cluster (the paper's "cluster configuration", §6). In a joint membership every decision needs a majority
 * of {@code voters} <em>and</em> a majority of {@code oldVoters}.
 *
 * @param voters the voters; in a joint membership, the new ones
 * @param oldVoters empty unless joint
 * @param learners members that receive the log and have no vote; disjoint from {@code voters}. A learner that is an old
 *        voter keeps that vote until the membership is no longer joint
 * @param addresses where nodes can be reached, {@code host:port}: a hint, never an identity; a node may be missing
 * @param featureLevel that all members can read: see {@link FeatureLevel}. It never falls from one membership to the next
 */
public record Membership(SortedSet<ReplicaId> voters, SortedSet<ReplicaId> oldVoters, SortedSet<ReplicaId> learners,
        SortedMap<NodeId, String> addresses, int featureLevel) {

    /** The membership of a node that belongs to no cluster: without voters, nothing can be decided. */
    public static final Membership BLANK = new Membership(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeMap<>());

    public Membership {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        oldVoters = Collections.unmodifiableSortedSet(new TreeSet<>(oldVoters));
        learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        for (ReplicaId learner : learners) {
            if (voters.contains(learner)) {
                throw new IllegalArgumentException("both a voter and a learner: " + learner);
            }
        }
        if (voters.isEmpty() && !(oldVoters.isEmpty() && learners.isEmpty())) {
            throw new IllegalArgumentException("a membership needs a voter");
        } else if (featureLevel < FeatureLevel.FIRST) {
            throw new IllegalArgumentException("there is no feature level " + featureLevel);
        }
    }

    /** At the first feature level. */
    public Membership(SortedSet<ReplicaId> voters, SortedSet<ReplicaId> oldVoters, SortedSet<ReplicaId> learners,
            SortedMap<NodeId, String> addresses) {
        this(voters, oldVoters, learners, addresses, FeatureLevel.FIRST);
    }

    /** A simple membership of voters only, at the first feature level. */
    public static Membership of(SortedSet<ReplicaId> voters, SortedMap<NodeId, String> addresses) {
        return new Membership(voters, new TreeSet<>(), new TreeSet<>(), addresses);
    }

    /** The same members at another feature level. */
    public Membership atFeatureLevel(int level) {
        return new Membership(voters, oldVoters, learners, addresses, level);
    }

    /** C_old,new: combines this membership with {@code target}, which will replace it (§6). */
    Membership jointWith(Membership target) {
        SortedMap<NodeId, String> allAddresses = new TreeMap<>(addresses);
        allAddresses.putAll(target.addresses);
        return new Membership(target.voters, voters, target.learners, allAddresses, target.featureLevel);
    }

    /** C_new, which follows C_old,new. It keeps only the addresses of its members. */
    Membership withoutOldVoters() {
        Membership settled = new Membership(voters, new TreeSet<>(), learners, addresses, featureLevel);
        SortedMap<NodeId, String> ownAddresses = new TreeMap<>(addresses);
        ownAddresses.keySet().removeIf(node -> !settled.names(node));
        return new Membership(voters, new TreeSet<>(), learners, ownAddresses, featureLevel);
    }

    /**
     * Adds {@code more} learners, with their addresses if {@code allAddresses} contains them. A new learner replaces an
     * earlier one of the same node, whose disk is lost.
     */
    Membership withLearners(SortedSet<ReplicaId> more, SortedMap<NodeId, String> allAddresses) {
        SortedSet<ReplicaId> allLearners = new TreeSet<>(learners);
        more.forEach(learner -> allLearners.removeIf(lost -> lost.node().equals(learner.node())));
        allLearners.addAll(more);
        SortedMap<NodeId, String> withTheirs = new TreeMap<>(addresses);
        for (ReplicaId learner : more) {
            String address = allAddresses.get(learner.node());
            if (address != null) {
                withTheirs.put(learner.node(), address);
            }
        }
        return new Membership(voters, oldVoters, allLearners, withTheirs, featureLevel);
    }

    public boolean isBlank() {
        return voters.isEmpty();
    }

    public boolean isJoint() {
        return !oldVoters.isEmpty();
    }

    /** Whether it is a voter of either half. */
    public boolean isVoter(ReplicaId replica) {
        return voters.contains(replica) || oldVoters.contains(replica);
    }

    /** Whether it is a voter of either half, or a learner. */
    public boolean isMember(ReplicaId replica) {
        return isVoter(replica) || learners.contains(replica);
    }

    /** Whether a member is an incarnation of this node, the present or an earlier one. */
    public boolean names(NodeId node) {
        return replicas().stream().anyMatch(replica -> replica.node().equals(node));
    }

    /** All members, which receive the log: the voters of both halves and the learners. */
    public SortedSet<ReplicaId> replicas() {
        if (oldVoters.isEmpty() && learners.isEmpty()) {
            return voters;
        }
        SortedSet<ReplicaId> all = new TreeSet<>(voters);
        all.addAll(oldVoters);
        all.addAll(learners);
        return Collections.unmodifiableSortedSet(all);
    }
}
