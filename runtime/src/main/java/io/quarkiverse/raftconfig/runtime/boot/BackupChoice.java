package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame.BackupOffer;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Compares the backups of the members.
 *
 * @param offers by member
 */
record BackupChoice(SortedMap<NodeId, BackupOffer> offers) {

    /** A voter that has not answered counts as {@link BackupOffer#UNREAD}. Nobody waits for the answer of a learner. */
    static BackupChoice of(Membership membership, Map<NodeId, BackupOffer> known) {
        SortedMap<NodeId, BackupOffer> offers = new TreeMap<>(known);
        offers.values().removeIf(BackupOffer.UNREAD::equals);
        membership.replicas().stream().filter(membership::isVoter)
                .forEach(it -> offers.putIfAbsent(it.node(), BackupOffer.UNREAD));
        return new BackupChoice(offers);
    }

    List<NodeId> membersWith(BackupOffer offer) {
        return offers.keySet().stream().filter(it -> offer.equals(offers.get(it))).toList();
    }

    Optional<BackupOffer> newest() {
        return backups().max(Comparator.comparingLong(BackupOffer::revision).thenComparingLong(BackupOffer::takenAtMillis));
    }

    /** Then a higher revision may be the older one: a store continues with the revision of the backup that it has restored. */
    boolean hasSeveralStores() {
        return backups().map(BackupOffer::cluster).distinct().count() > 1;
    }

    boolean hasSeveralRevisions() {
        return backups().map(BackupOffer::revision).distinct().count() > 1;
    }

    /** Which member has which backup. */
    String describe() {
        return offers.entrySet().stream().filter(it -> it.getValue().hasBackup())
                .map(it -> it.getKey() + " has revision " + it.getValue().revision() + " of the store "
                        + it.getValue().cluster()
                        + ", taken at " + time(it.getValue().takenAtMillis()))
                .collect(Collectors.joining("; "));
    }

    static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private Stream<BackupOffer> backups() {
        return offers.values().stream().filter(BackupOffer::hasBackup);
    }
}
