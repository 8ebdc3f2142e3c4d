package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.PublishedState;

/**
 * Logs one line when a running follower loses the store, is rejected, gets it back, or moves to another one. Lives on the loop.
 */
final class FollowerLog {
    /** A move to another member and an election take less time, together with the pause between two signs of life. */
    private static final long LOST_MILLIS = 7_000;

    private final String nodeId;
    private final SourceConnections sources;
    private @Nullable FeedStatus last;
    /** Until then, the start of the node logs what it waits for. */
    private boolean hasFollowed;
    private boolean isLost;
    private boolean isRejected;

    FollowerLog(String nodeId, SourceConnections sources) {
        this.nodeId = nodeId;
        this.sources = sources;
    }

    /**
     * Called after each step.
     *
     * @param status null before the first state
     */
    void update(long now, @Nullable FeedStatus status, boolean hasSource) {
        String rejection = sources.rejection();
        if (rejection != null && !isRejected && !hasSource) {
            isRejected = true;
            if (!sources.isWithdrawn()) {
                RaftConfigLog.LOG.followerRejected(nodeId, rejection);
            } else if (status != null) {
                RaftConfigLog.LOG.tokenWithdrawn(nodeId, rejection);
            }
        }
        if (status == null) {
            return;
        }
        logMove(last, status);
        last = status;
        boolean isConfirmed = now - status.confirmedAtMillis() <= LOST_MILLIS;
        if (isConfirmed && hasSource) {
            if (hasFollowed && (isLost || isRejected)) {
                RaftConfigLog.LOG.storeIsBack(nodeId, status.state().revision());
            }
            hasFollowed = true;
            isLost = false;
            isRejected = false;
        } else if (!isConfirmed && hasFollowed && !isLost && !isRejected) {
            isLost = true;
            RaftConfigLog.LOG.storeLost(nodeId, sources.problem(), status.state().revision());
        }
    }

    private void logMove(@Nullable FeedStatus before, FeedStatus after) {
        if (before == null) {
            return;
        } else if (before.cluster().equals(after.cluster())) {
            if (hasGoneBack(before.state(), after.state())) {
                RaftConfigLog.LOG.storeWentBack(nodeId, before.state().revision(), after.state().revision());
            }
            return;
        }
        Set<String> had = before.state().visible().table().properties().keySet();
        Set<String> has = after.state().visible().table().properties().keySet();
        RaftConfigLog.LOG.followsOtherCluster(nodeId, after.cluster().toString(), before.cluster().toString(),
                had.stream().filter(name -> !has.contains(name)).count(), had.size());
    }

    /** A whole state also replaces one that is merely too old for the history. */
    private static boolean hasGoneBack(PublishedState before, PublishedState after) {
        return before.repairs() != after.repairs() && (after.revision() < before.revision()
                || (after.history().reaches(before.revision()) && !after.had(before.revision(), before.propertiesHash())));
    }
}
