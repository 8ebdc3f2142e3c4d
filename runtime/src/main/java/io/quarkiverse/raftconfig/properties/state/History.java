package io.quarkiverse.raftconfig.properties.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;

/**
 * The last revisions, up to the newest. Immutable.
 *
 * <pre>
 * revision   1 ... 4 | 5        6    ...  newest
 *          forgotten | oldest
 *                    state 4, 5, 6 ... can be put together
 * </pre>
 *
 * Requests for older revisions or states fail with {@link RevisionCompacted}.
 * <p>
 * If a store has several applications, each loses its old changes at its own pace ({@link HistoryTrimmer}). The oldest revision
 * is then that of the shortest history, and {@link #narrowedTo} goes back further for the others:
 *
 * <pre>
 * revision   3   4   5   6   7   8
 * billing    x           x           from revision 1 on
 * orders         -   -       x   x   from revision 6 on, as is the history of all
 * </pre>
 *
 * Such a history has gaps where it has dropped the revisions of others. So has that of a {@link ScopeProjection}.
 *
 * @param oldestRevision from which on it lacks nothing; one more than the newest revision if all are forgotten
 * @param newestRevision the revision of the state that it belongs to
 * @param kept those before the oldest revision may lack the changes of some owners
 * @param loggedAtMillis the log's time at each revision. It never decreases, unlike the time that the revision itself shows
 * @param sizeBytes the estimated memory of the history: mostly earlier values of properties
 * @param owners null unless it is {@link #narrowedTo} these
 */
public record History(long oldestRevision, long newestRevision, TreePMap<Long, Revision> kept,
        TreePMap<Long, Long> loggedAtMillis, long sizeBytes, HistoryShares shares, @Nullable Set<String> owners) {

    /** The history of a state to which nothing was written. */
    static final History EMPTY = forgottenUpTo(0);

    /** The estimated size of a revision, and of a change, without their texts. Part of the format. */
    private static final long OVERHEAD_BYTES = 64;

    /** Without the revisions up to {@code newest}. */
    static History forgottenUpTo(long newestRevision) {
        return new History(newestRevision + 1, newestRevision, TreePMap.empty(), TreePMap.empty(), 0,
                HistoryShares.emptyUpTo(newestRevision), null);
    }

    /** The same, after revisions up to {@code newest} that have nothing for it. */
    History upTo(long newest) {
        return new History(oldestRevision, newest, kept, loggedAtMillis, sizeBytes, shares, owners);
    }

    /** Whether it goes back further for some owners than for others. */
    public boolean isUneven() {
        return oldestRevision > shares.droppedUpTo() + 1;
    }

    /** Whether the changes of some owners may have been dropped from {@code revision}. */
    boolean mayLackChangesOf(long revision) {
        return owners != null || revision < oldestRevision;
    }

    /**
     * The {@link PropertyOwners} of the changes of {@code revision}. Empty if the history has dropped it, or if it is the last
     * revision of which an owner has lost its part. Earlier revisions may lack a part too.
     */
    Set<String> ownersOf(long revision) {
        Revision found = kept.get(revision);
        return found == null || shares.byOwner().values().stream().anyMatch(it -> it.droppedUpTo() == revision) ? Set.of()
                : PropertyOwners.ofAll(found.changes().stream().map(PropertyChange::name).toList());
    }

    /**
     * The history of these {@link PropertyOwners}, which may go back further than that of all. Its earlier states are
     * correct only for the names of these owners, and it may leave out the revisions of others. Returns this history if it is
     * narrowed already.
     */
    History narrowedTo(Set<String> only) {
        if (owners != null || !isUneven()) {
            return this;
        }
        long droppedUpTo = only.stream().mapToLong(shares::droppedUpTo).max().orElse(shares.droppedUpTo());
        return new History(droppedUpTo + 1, newestRevision, kept, loggedAtMillis, sizeBytes, shares, only);
    }

    /** The first revision that it has after {@code revision}; null for none. */
    public @Nullable Long firstAfter(long revision) {
        return owners == null ? kept.higherKey(revision)
                : owners.stream().flatMap(it -> Stream.ofNullable(shares.of(it).revisions().higher(revision)))
                        .min(Comparator.naturalOrder()).orElse(null);
    }

    /**
     * The changes of {@code revision}; null if it does not exist yet, or is in a gap.
     *
     * @throws RevisionCompacted if the history no longer has it
     */
    public @Nullable Revision find(long revision) {
        if (revision < 1 || revision > newestRevision) {
            return null;
        } else if (revision < oldestRevision()) {
            throw new RevisionCompacted(revision, oldestRevision());
        }
        return kept.get(revision);
    }

    /**
     * All revisions after {@code revision}, the oldest first; none if it does not exist yet.
     *
     * @param revision 0 for all since the first
     * @throws RevisionCompacted if the history no longer has one of them
     */
    public Collection<Revision> after(long revision) {
        requireReaches(revision);
        return keptAfter(revision).values();
    }

    /** As {@link #after(long)}, but only those with changes of these {@link PropertyOwners}. It does not look at the others. */
    Collection<Revision> after(long revision, Set<String> only) {
        requireReaches(revision);
        return keptAfter(revision, only).values();
    }

    private void requireReaches(long revision) {
        if (!reaches(revision)) {
            throw new RevisionCompacted(revision + 1, oldestRevision());
        }
    }

    private NavigableMap<Long, Revision> keptAfter(long revision) {
        return owners == null ? kept.tailMap(revision, false) : keptAfter(revision, owners);
    }

    private NavigableMap<Long, Revision> keptAfter(long revision, Set<String> only) {
        NavigableMap<Long, Revision> found = new TreeMap<>();
        for (String owner : only) {
            shares.of(owner).revisions().tailSet(revision, false).forEach(it -> found.put(it, kept.get(it)));
        }
        return found;
    }

    /** The names that were changed after {@code revision}, also if they were removed again, as far as the history shows. */
    Set<String> changedAfter(long revision) {
        return keptAfter(revision).values().stream().flatMap(it -> it.changes().stream()).map(PropertyChange::name)
                .collect(Collectors.toSet());
    }

    /** The changes of one property, the newest first: each revision that changed it, without changes of other properties. */
    public List<Revision> of(String name) {
        List<Revision> found = new ArrayList<>();
        for (Revision revision : newestFirst()) {
            for (PropertyChange change : revision.changes()) {
                if (change.name().equals(name)) {
                    found.add(new Revision(revision.revision(), revision.by(), revision.at(), revision.comment(),
                            List.of(change)));
                }
            }
        }
        return found;
    }

    /** Whether the state at {@code revision} can still be computed; {@code revision} is at most the newest. */
    public boolean reaches(long revision) {
        return revision + 1 >= oldestRevision();
    }

    /** The log's time at {@code revision}, which must be in the history. */
    long loggedAtMillis(long revision) {
        return Objects.requireNonNull(loggedAtMillis.get(revision));
    }

    boolean hasShownTimes() {
        return kept.values().stream().anyMatch(it -> it.at().toEpochMilli() != loggedAtMillis(it.revision()));
    }

    /** With one more revision, which was made at {@code atMillis} by the log's time. */
    History with(Revision next, long atMillis) {
        if (next.revision() != newestRevision + 1) {
            throw new IllegalArgumentException("revision " + next.revision() + " after revision " + newestRevision);
        }
        return new History(oldestRevision, newestRevision + 1, kept.plus(next.revision(), next),
                loggedAtMillis.plus(next.revision(), atMillis),
                sizeBytes + sizeBytes(next), shares.with(next), owners);
    }

    /**
     * The same revisions as in {@code stored}, but with the values of this history and of {@code next}.
     *
     * @param next the revisions after {@link #newestRevision()}
     */
    History followedBy(List<Revision> next, History stored) {
        TreePMap<Long, Revision> revisions = kept;
        for (Revision revision : next) {
            revisions = revisions.plus(revision.revision(), revision);
        }
        for (var share : shares.byOwner().entrySet()) {
            for (long dropped : share.getValue().revisions().headSet(stored.shares.droppedUpTo(share.getKey()), true)) {
                revisions = stored.kept.containsKey(dropped)
                        ? revisions.plus(dropped, without(share.getKey(), Objects.requireNonNull(revisions.get(dropped))))
                        : revisions.minus(dropped);
            }
        }
        return new History(stored.oldestRevision, stored.newestRevision, revisions, stored.loggedAtMillis, stored.sizeBytes,
                stored.shares, null);
    }

    /** Without the revisions before {@code oldest}. */
    History since(long oldest) {
        History rest = this;
        while (!rest.kept.isEmpty() && rest.kept.firstKey() < oldest) {
            rest = rest.withoutOldest();
        }
        return rest;
    }

    /** The same, after all owners have lost {@code revision} and the earlier ones. */
    History droppingUpTo(long revision) {
        History rest = since(revision + 1);
        return new History(Math.max(oldestRevision, revision + 1), newestRevision, rest.kept, rest.loggedAtMillis,
                rest.sizeBytes, rest.shares.droppingUpTo(revision), null);
    }

    History withoutOldest() {
        Revision oldest = kept.firstEntry().getValue();
        HistoryShares rest = shares.without(oldest);
        return new History(Math.max(oldestRevision, oldest.revision() + 1), newestRevision, kept.minusFirstEntry(),
                loggedAtMillis.minusFirstEntry(), sizeBytes - sizeBytes(oldest),
                isUneven() ? rest.droppingUpTo(oldest.revision()) : rest, null);
    }

    /** Without the oldest changes of {@code owner}. Their revision stays if it also has changes of others. */
    History withoutOldestOf(String owner) {
        long number = shares.of(owner).revisions().first();
        Revision whole = Objects.requireNonNull(kept.get(number));
        Revision rest = without(owner, whole);
        boolean isGone = rest.changes().isEmpty();
        return new History(Math.max(oldestRevision, number + 1), newestRevision,
                isGone ? kept.minus(number) : kept.plus(number, rest), isGone ? loggedAtMillis.minus(number) : loggedAtMillis,
                sizeBytes - sizeBytes(whole) + (isGone ? 0 : sizeBytes(rest)), shares.without(owner, whole), null);
    }

    private static Revision without(String owner, Revision revision) {
        return new Revision(revision.revision(), revision.by(), revision.at(), revision.comment(),
                revision.changes().stream().filter(it -> !PropertyOwners.of(it.name()).equals(owner)).toList());
    }

    /**
     * The properties at {@code revision}.
     *
     * @param revision at most the newest
     * @param now the properties at the newest
     * @throws RevisionCompacted if the history no longer reaches back that far
     */
    TreePMap<String, Property> at(long revision, TreePMap<String, Property> now) {
        TreePMap<String, Property> then = now;
        for (var span : between(revision, newestRevision).entrySet()) {
            Property before = span.getValue().before;
            then = before == null ? then.minus(span.getKey()) : then.plus(span.getKey(), before);
        }
        return then;
    }

    /**
     * How {@code to} differs from {@code from} in the names that begin with {@code prefix}, sorted by name. A property with the
     * same value in both is left out. {@code from} may be later than {@code to}. Part of the format.
     *
     * @param hidden names that are included even if the value is the same again, so that the result does not reveal that
     * @throws RevisionCompacted if the history no longer reaches back that far
     */
    public List<PropertyChange> diff(long from, long to, String prefix, Predicate<String> hidden) {
        List<PropertyChange> changes = new ArrayList<>();
        ConfigTable.below(prefix, between(Math.min(from, to), Math.max(from, to))).forEach((name, span) -> {
            boolean isThere = span.before != null || span.after != null;
            if (!span.isSameValue() || (isThere && hidden.test(name))) {
                changes.add(from <= to ? new PropertyChange(name, span.before, span.after)
                        : new PropertyChange(name, /* before= */ span.after, /* after= */ span.before));
            }
        });
        return changes;
    }

    /** A property that was changed between two revisions, as it was at both. */
    record Span(@Nullable Property before, @Nullable Property after) {
        boolean isSameValue() {
            return Objects.equals(before == null ? null : before.value(), after == null ? null : after.value());
        }
    }

    /** The properties that were changed after {@code from}, up to {@code to}, sorted by name. */
    NavigableMap<String, Span> between(long from, long to) {
        if (from < 0 || to > newestRevision) {
            throw new IllegalArgumentException("revisions " + from + " to " + to + " of a state at revision " + newestRevision);
        } else if (!reaches(from)) {
            throw new RevisionCompacted(from, oldestRevision());
        }
        NavigableMap<String, Span> spans = new TreeMap<>();
        for (Revision revision : keptAfter(from).headMap(to, true).values()) {
            for (PropertyChange change : revision.changes()) {
                Span earlier = spans.get(change.name());
                spans.put(change.name(), new Span(earlier == null ? change.before() : earlier.before, change.after()));
            }
        }
        // The later changes of other owners may be missing.
        spans.keySet().removeIf(name -> owners != null && !owners.contains(PropertyOwners.of(name)));
        return spans;
    }

    /** All revisions in the history, also those before the oldest complete one. */
    public Collection<Revision> newestFirst() {
        return (owners == null ? kept : keptAfter(0)).descendingMap().values();
    }

    /** Part of the format. */
    static long sizeBytes(Revision revision) {
        return sizeBytesOfHead(revision) + revision.changes().stream().mapToLong(History::sizeBytes).sum();
    }

    /** Without its changes. */
    static long sizeBytesOfHead(Revision revision) {
        return OVERHEAD_BYTES + TransactionCodec.utf8Length(revision.by()) + TransactionCodec.utf8Length(revision.comment());
    }

    static long sizeBytes(PropertyChange change) {
        return OVERHEAD_BYTES + TransactionCodec.utf8Length(change.name()) + PublishedState.sizeBytes(change.before());
    }
}
