package io.quarkiverse.raftconfig.properties.state;

import java.util.OptionalLong;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.HistoryLimits;

/**
 * Decides what a full {@link History} drops. That depends only on the history and on the command. Part of the format.
 * <p>
 * If it knows several applications, the owner that uses most loses its oldest changes. So an application that writes a lot only
 * shortens its own history. With one application, the oldest changes are dropped first. Changes that are too old are always
 * dropped.
 *
 * @param nowMillis the log's time
 * @param isByOwner false for commands from below feature level 8: the oldest revision is dropped
 */
record HistoryTrimmer(HistoryLimits limits, long nowMillis, boolean isByOwner) {

    /**
     * The history remembers how far each owner's changes were dropped, even after the last one. Above this number of owners, it
     * forgets the oldest such owner, and drops all revisions up to that point.
     */
    static final int OWNERS_MAX = 10_000;

    History trim(History history) {
        History rest = history;
        for (History next = withoutNext(rest); next != null; next = withoutNext(rest)) {
            rest = next;
        }
        return rest.shares().byOwner().size() > OWNERS_MAX ? withoutLongestGoneOwner(rest) : rest;
    }

    /** Null if {@code history} is within the limits. */
    private @Nullable History withoutNext(History history) {
        if (history.kept().isEmpty()) {
            return null;
        }
        long first = history.kept().firstKey();
        boolean tooMany = history.kept().size() > limits.revisions();
        boolean tooOld = nowMillis - history.loggedAtMillis(first) >= limits.ageMillis();
        // The newest revision is always kept, so that it can be undone, even if it replaced nearly all properties.
        boolean tooLarge = history.sizeBytes() > limits.bytes() && history.kept().size() > 1;
        HistoryShares shares = history.shares();
        if (!tooMany && !tooOld && !tooLarge) {
            return null;
        } else if (!isByOwner || limits.revisions() == 0 || !shares.hasApplication()) {
            return history.withoutOldest();
        } else if (tooOld || !shares.hasSeveralApplications()) {
            return history
                    .withoutOldestOf(PropertyOwners.of(history.kept().firstEntry().getValue().changes().getFirst().name()));
        }
        String owner = shares.largest(share -> tooMany ? share.revisions().size() : share.sizeBytes());
        // The history may exceed the limit until the next write, so that other owners lose nothing for a large revision.
        return shares.of(owner).revisions().first() == history.newestRevision() ? null : history.withoutOldestOf(owner);
    }

    private static History withoutLongestGoneOwner(History history) {
        OptionalLong dropped = history.shares().byOwner().values().stream().filter(it -> it.revisions().isEmpty())
                .mapToLong(HistoryShares.Share::droppedUpTo).min();
        return dropped.isPresent() ? history.droppingUpTo(dropped.getAsLong()) : history;
    }
}
