package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.ClusterRevision;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.ResumePoint;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects.Reason;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.ClusterId;

/**
 * The state of a follower. Applies the frames of the source, and publishes each result to the followers of this node.
 * <p>
 * If the volumes of a store are restored from a snapshot, the same cluster uses its revisions a second time. So a source with
 * an earlier revision may only lag, or may have gone back. A linearizable read decides that: see {@link #onRead}.
 */
final class FollowedState {
    /** A tree is never this deep, so a source with a longer path is in a ring. */
    private static final int PATH_MAX = 32;

    private final long self;
    private final FeedProtocol feedProtocol;
    /**
     * The clusters that this node has left, and those that its sources have left. Without the latter, a process that has just
     * started could follow a cluster that was replaced.
     */
    private final Set<ClusterId> formerClusters = new LinkedHashSet<>();

    private Standing standing = Standing.TRUSTED;

    private enum Standing {
        TRUSTED,
        /** The source has an earlier revision, or the same one with other properties. */
        DOUBTED,
        /** The store has gone back, so any of its states is better than this one. */
        OBSOLETE
    }

    /** @param self the id of this node in paths */
    FollowedState(long self, FeedProtocol feedProtocol) {
        this.self = self;
        this.feedProtocol = feedProtocol;
        FeedStatus kept = feedProtocol.feedStatus();
        if (kept != null) {
            formerClusters.addAll(kept.formerClusters());
        }
    }

    /** Null before the first state. */
    @Nullable
    FeedStatus status() {
        return feedProtocol.feedStatus();
    }

    /** False while the revision of this node may mean other values than the same revision in the store. */
    boolean isTrusted() {
        return standing == Standing.TRUSTED;
    }

    /** Whether a read has to decide on the state of this node, because the source has an earlier revision. */
    boolean needsRead(FeedFrame.Alive alive) {
        return standing == Standing.DOUBTED && isAheadOf(alive);
    }

    /**
     * Returns why this node must leave the source; null if it can stay.
     *
     * @param shown what this node has shown when a linearizable read began
     * @param read the result, which has every revision that was committed before
     */
    @Nullable
    Reason onRead(FeedStatus shown, ClusterRevision read) {
        FeedStatus status = Objects.requireNonNull(status());
        if (standing != Standing.DOUBTED || !read.cluster().equals(shown.cluster())
                || status.state().repairs() != shown.state().repairs()) {
            return null;
        }
        standing = read.revision() < shown.state().revision() ? Standing.OBSOLETE : Standing.TRUSTED;
        return standing == Standing.OBSOLETE ? Reason.RESTORED : null;
    }

    /** Whether this node has no state, or an earlier one of this cluster. */
    boolean lacks(ClusterId cluster, long revision) {
        FeedStatus status = status();
        return status == null || (status.cluster().equals(cluster) && status.state().revision() < revision);
    }

    /** Whether this node has a later state of the same cluster than the sender of {@code alive}. */
    boolean isAheadOf(FeedFrame.Alive alive) {
        FeedStatus status = status();
        return status != null && status.cluster().equals(alive.cluster()) && alive.revision() < status.state().revision()
                && standing != Standing.OBSOLETE;
    }

    /** Null if this node has no state of this cluster from which the source could continue. */
    @Nullable
    ResumePoint resumePoint(ClusterId cluster) {
        FeedStatus status = status();
        return status != null && status.cluster().equals(cluster) && standing != Standing.OBSOLETE
                ? ResumePoint.of(status.state())
                : null;
    }

    static boolean isAged(FeedFrame.Alive alive) {
        return alive.ageMillis() > FeedTiming.AGE_MILLIS_MAX;
    }

    /** Why this node must not follow the sender of {@code alive}; null if it may. */
    @Nullable
    Reason objection(long now, FeedFrame.Alive alive) {
        FeedStatus status = status();
        if (alive.path().contains(self) || alive.path().size() >= PATH_MAX) {
            return Reason.RING;
        } else if (isAged(alive) && !lacks(alive.cluster(), alive.revision())) {
            return Reason.AGED;
        } else if (status == null || status.cluster().equals(alive.cluster())) {
            return null;
        } else if (formerClusters.contains(alive.cluster())) {
            return Reason.FORMER_CLUSTER;
        } else if (alive.revision() == 0 && status.state().revision() > 0) {
            // That cluster is new, and a restore may follow. The applications must not lose their values until then.
            return Reason.OTHER_CLUSTER;
        }
        boolean isReplaced = alive.formerClusters().contains(status.cluster());
        return isReplaced || now - status.confirmedAtMillis() > FeedTiming.AGE_MILLIS_MAX ? null : Reason.OTHER_CLUSTER;
    }

    /** Returns why this node must leave the source; null if it can stay. */
    @Nullable
    Reason onAlive(FeedSource source, FeedFrame.Alive alive) {
        formerClusters.addAll(alive.formerClusters());
        FeedStatus status = status();
        if (status == null || !status.cluster().equals(alive.cluster())) {
            return null;
        }
        PublishedState state = status.state();
        boolean isDifferent = state.revision() == alive.revision() && state.propertiesHash() != alive.hash();
        if (isDifferent && source.hasSentStep) {
            return Reason.DIFFERENT;
        } else if (isDifferent || state.revision() != alive.revision() || standing == Standing.OBSOLETE) {
            // A source with other properties sends a whole state by itself, because it does not know the resume point.
            if (standing == Standing.TRUSTED && (isDifferent || isAheadOf(alive))) {
                standing = Standing.DOUBTED;
            }
            show(source, state, status.confirmedAtMillis());
        } else {
            standing = Standing.TRUSTED;
            show(source, alive.lastApplied() > state.lastApplied() ? state.appliedUpTo(alive.lastApplied()) : state,
                    Math.max(status.confirmedAtMillis(), source.confirmedAtMillis));
        }
        return null;
    }

    /** Returns why this node must leave the source; null if it can stay. */
    @Nullable
    Reason onPart(FeedSource source, FeedFrame.Part part) {
        FeedStatus status = status();
        try {
            source.decoder.add(part.bytes().toArray());
            return part.last() ? apply(source, source.decoder.apply(status == null ? null : status.state()), status) : null;
        } catch (MalformedStateException e) {
            return Reason.MALFORMED;
        }
    }

    private @Nullable Reason apply(FeedSource source, PublishedState next, @Nullable FeedStatus status) {
        source.hasSentStep = true;
        if (status == null || !status.cluster().equals(source.cluster)) {
            if (status != null) {
                formerClusters.add(status.cluster());
            }
            show(source, next, source.confirmedAtMillis);
        } else if (standing == Standing.OBSOLETE) {
            show(source, next, source.confirmedAtMillis);
        } else if (next.revision() < status.state().revision()) {
            return Reason.BEHIND;
        } else {
            // The last sign of life confirms the new state only if that is not older than the state that it announced.
            boolean isConfirmed = next.revision() >= source.revision;
            show(source, next, isConfirmed ? Math.max(status.confirmedAtMillis(), source.confirmedAtMillis)
                    : status.confirmedAtMillis());
        }
        standing = Standing.TRUSTED;
        return null;
    }

    private void show(FeedSource source, PublishedState state, long confirmedAtMillis) {
        List<Long> path = new ArrayList<>(source.path);
        path.addFirst(self);
        feedProtocol.publish(new FeedStatus(Objects.requireNonNull(source.cluster), state, confirmedAtMillis, path,
                List.copyOf(formerClusters), source.leadership));
    }

    /** The followers of this node stay connected, because it usually has another source before they notice. */
    void onSourceLost() {
        FeedStatus status = status();
        if (status != null) {
            feedProtocol.publish(new FeedStatus(status.cluster(), status.state(), status.confirmedAtMillis(), List.of(self),
                    List.copyOf(formerClusters)));
        }
    }
}
