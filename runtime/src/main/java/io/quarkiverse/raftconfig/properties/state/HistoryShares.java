package io.quarkiverse.raftconfig.properties.state;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

import io.quarkiverse.raftconfig.Revision;

/**
 * How much of a {@link History} each of the {@link PropertyOwners} uses, and how far its changes go back. Immutable. Part of
 * the format.
 *
 * @param droppedUpTo the history has nothing of this revision and the earlier ones
 */
record HistoryShares(long droppedUpTo, TreePMap<String, Share> byOwner) {
    /**
     * @param revisions those in the history that have changes of this owner
     * @param sizeBytes of these revisions, without the changes of other owners
     * @param droppedUpTo the last revision whose changes of this owner were dropped; 0 if all owners have lost as much
     */
    record Share(TreePSet<Long> revisions, long sizeBytes, long droppedUpTo) {
        static final Share NONE = new Share(TreePSet.empty(), 0, 0);
    }

    static HistoryShares emptyUpTo(long revision) {
        return new HistoryShares(revision, TreePMap.empty());
    }

    Share of(String owner) {
        return byOwner.getOrDefault(owner, Share.NONE);
    }

    /** The history has all later changes of {@code owner}. */
    long droppedUpTo(String owner) {
        return Math.max(droppedUpTo, of(owner).droppedUpTo);
    }

    /** The owners that have lost more than all have, each with the last revision that it has lost. */
    SortedMap<String, Long> droppedByOwner() {
        SortedMap<String, Long> dropped = new TreeMap<>();
        byOwner.forEach((owner, share) -> dropped.put(owner, share.droppedUpTo));
        dropped.values().removeIf(revision -> revision == 0);
        return dropped;
    }

    /** Whether an application has changes in the history, or has lost some. */
    boolean hasApplication() {
        return byOwner.higherKey(PropertyOwners.SHARED) != null;
    }

    /** As {@link #hasApplication}, for two or more. */
    boolean hasSeveralApplications() {
        return byOwner.tailMap(PropertyOwners.SHARED, false).size() > 1;
    }

    /** The owner that uses most by this measure. Of equal ones, that with the oldest revision, and then the first by name. */
    String largest(ToLongFunction<Share> measure) {
        Comparator<Share> largestFirst = Comparator.comparingLong(measure).reversed().thenComparing(it -> it.revisions.first());
        return byOwner.entrySet().stream().filter(it -> !it.getValue().revisions.isEmpty())
                .min(Map.Entry.<String, Share> comparingByValue(largestFirst).thenComparing(Map.Entry::getKey)).orElseThrow()
                .getKey();
    }

    HistoryShares with(Revision revision) {
        HistoryShares shares = this;
        for (var part : sizesByOwner(revision).entrySet()) {
            Share share = of(part.getKey());
            shares = shares.with(part.getKey(),
                    new Share(share.revisions.plus(revision.revision()), share.sizeBytes + part.getValue(), share.droppedUpTo));
        }
        return shares;
    }

    /** After the history has dropped all changes of {@code oldest}. */
    HistoryShares without(Revision oldest) {
        HistoryShares shares = new HistoryShares(oldest.revision(), byOwner);
        for (var part : sizesByOwner(oldest).entrySet()) {
            shares = shares.without(part.getKey(), oldest.revision(), part.getValue());
        }
        return shares;
    }

    /** After the history has dropped the changes that {@code revision} has made for {@code owner}. */
    HistoryShares without(String owner, Revision revision) {
        return without(owner, revision.revision(), sizesByOwner(revision).getOrDefault(owner, 0L));
    }

    private HistoryShares without(String owner, long revision, long sizeBytes) {
        Share share = of(owner);
        return with(owner, new Share(share.revisions.minus(revision), share.sizeBytes - sizeBytes, 0)).withDroppedUpTo(owner,
                revision);
    }

    /** The same, but the changes of {@code owner} are known to be complete only after {@code revision}. */
    HistoryShares withDroppedUpTo(String owner, long revision) {
        Share share = of(owner);
        return with(owner, new Share(share.revisions, share.sizeBytes, revision > droppedUpTo ? revision : 0));
    }

    /** The same, after all owners have lost {@code revision} and the earlier ones. */
    HistoryShares droppingUpTo(long revision) {
        HistoryShares shares = new HistoryShares(Math.max(droppedUpTo, revision), byOwner);
        for (var dropped : droppedByOwner().entrySet()) {
            shares = shares.withDroppedUpTo(dropped.getKey(), dropped.getValue());
        }
        return shares;
    }

    private HistoryShares with(String owner, Share share) {
        boolean isEmpty = share.revisions.isEmpty() && share.droppedUpTo == 0;
        return new HistoryShares(droppedUpTo, isEmpty ? byOwner.minus(owner) : byOwner.plus(owner, share));
    }

    /** Author and comment count for each owner. */
    private static Map<String, Long> sizesByOwner(Revision revision) {
        Map<String, Long> sizes = new HashMap<>();
        revision.changes().forEach(it -> sizes.merge(PropertyOwners.of(it.name()), History.sizeBytes(it), Long::sum));
        sizes.replaceAll((owner, bytes) -> bytes + History.sizeBytesOfHead(revision));
        return sizes;
    }
}
