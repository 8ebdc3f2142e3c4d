package io.quarkiverse.raftconfig.raft;

import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The memberships in the log, by the index of their entries. The latest is in force, committed or not (§6). If another
 * leader's entry replaces it, the membership before it is in force again.
 */
final class MembershipHistory {
    private final NavigableMap<Long, Membership> byIndex = new TreeMap<>();
    /** The last entry of {@link #byIndex}: each step needs it often. */
    private Map.Entry<Long, Membership> latest;

    /** @param index of the entry that contains {@code oldest}; 0 if blank */
    MembershipHistory(long index, Membership oldest) {
        byIndex.put(index, oldest);
        latest = byIndex.lastEntry();
    }

    Membership latest() {
        return latest.getValue();
    }

    /** The index of the entry that contains {@link #latest}; 0 if blank. */
    long latestIndex() {
        return latest.getKey();
    }

    /** The membership in force at {@code index}, and the index of its entry. */
    Map.Entry<Long, Membership> at(long index) {
        Map.Entry<Long, Membership> found = latest.getKey() <= index ? latest : byIndex.floorEntry(index);
        if (found == null) {
            throw new IllegalArgumentException(
                    "the membership at " + index + " is forgotten, the oldest is of " + byIndex.firstKey());
        }
        return found;
    }

    /** The members of all memberships in force at {@code index} or later. */
    SortedSet<ReplicaId> replicasFrom(long index) {
        SortedSet<ReplicaId> all = new TreeSet<>();
        byIndex.tailMap(at(index).getKey(), true).values().forEach(membership -> all.addAll(membership.replicas()));
        return all;
    }

    /** Whether {@code replica} is a voter of a membership in force at {@code index} or later. */
    boolean isVoterFrom(long index, ReplicaId replica) {
        if (latest().isVoter(replica)) {
            return true;
        }
        return latestIndex() > index && byIndex.tailMap(at(index).getKey(), true).values().stream()
                .anyMatch(membership -> membership.isVoter(replica));
    }

    /** Whether {@code replica} is a member of a known membership whose entry is at or before {@code index}. */
    boolean isMemberUpTo(long index, ReplicaId replica) {
        return byIndex.headMap(index, true).values().stream().anyMatch(membership -> membership.isMember(replica));
    }

    void appended(long index, Membership membership) {
        byIndex.put(index, membership);
        latest = byIndex.lastEntry();
    }

    /** The log lost its entry at {@code index} and all after it. */
    void truncatedFrom(long index) {
        byIndex.tailMap(index, true).clear();
        latest = byIndex.lastEntry();
    }

    /** A snapshot has replaced the whole log: only its membership is known. */
    void installed(SnapshotPoint point) {
        byIndex.clear();
        byIndex.put(point.membershipIndex(), point.membership());
        latest = byIndex.lastEntry();
    }

    /** A snapshot covers the log up to {@code index}: earlier memberships are no longer needed. */
    void snapshotTaken(long index) {
        byIndex.headMap(at(index).getKey(), false).clear();
    }
}
