package io.quarkiverse.raftconfig.raft;

import java.util.Collection;
import java.util.Objects;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

/**
 * Decides when a node that hears no leader starts an election (§5.2), and whether it has heard a leader recently (§6).
 * <p>
 * The timeout is drawn from [T, 2T). A hint that the leader is gone shortens it: the first voter starts at once, and each of
 * the others w/2 after the one before it, where w is half a heartbeat interval. The next timeouts are drawn from [w, 2w),
 * [2w, 4w) and so on, up to the normal timeout. So a killed leader is replaced within tens of milliseconds; a wrong hint or
 * a slow disk costs a few more attempts.
 */
final class ElectionTimer {
    private final RaftSettings settings;
    private final RandomGenerator random;
    private boolean leaderHeard;
    private long leaderHeardAt;
    private long waitMillis;
    private long deadline;
    /** The lower end of the next short timeout; 0 without a hint. */
    private long shortWaitMillis;
    /** The leader that seems to be gone, by the last hint. */
    private @Nullable ReplicaId lost;
    /** Whether this node has let another candidate go first since the timeout began. */
    private boolean hasGivenWay;

    ElectionTimer(RaftSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    long deadline() {
        return deadline;
    }

    /** §6: whether a leader was heard within the minimum election timeout, and no hint suggests that it is gone. */
    boolean leaderHeardLately(long now) {
        return leaderHeard && now - leaderHeardAt < settings.electionTimeoutMillis();
    }

    void leaderHeard(long now) {
        if (shortWaitMillis > 0) {
            shortWaitMillis = 0;
            waitMillis = normalWait();
        }
        leaderHeard = true;
        leaderHeardAt = now;
        deadline = now + waitMillis;
    }

    /**
     * Handles a hint that the leader is gone. Until the leader is heard again, further hints change nothing. All voters get the
     * hint at the same time. If they also asked at the same time, they would split the votes (§5.2), so they ask in an order.
     *
     * @param others the voters besides {@code self}
     */
    void leaderLost(long now, ReplicaId leader, ReplicaId self, Collection<ReplicaId> others) {
        leaderHeard = false;
        if (shortWaitMillis == 0) {
            lost = leader;
            long votersAhead = others.stream().filter(it -> !it.equals(leader) && isAhead(it, self)).count();
            shortWaitMillis = Math.max(1, settings.heartbeatIntervalMillis() / 2);
            hasGivenWay = false;
            deadline = Math.min(deadline, now + votersAhead * shortWaitMillis / 2);
        }
    }

    /**
     * Whether {@code one} asks before {@code other}: in a circle of all names, beginning after the lost leader. So if leaders
     * are lost one after the other, the next one is not the node that has just restarted, and is slow.
     */
    boolean isAhead(ReplicaId one, ReplicaId other) {
        ReplicaId start = Objects.requireNonNull(lost);
        boolean isAfterStart = one.compareTo(start) > 0;
        return isAfterStart == other.compareTo(start) > 0 ? one.compareTo(other) < 0 : isAfterStart;
    }

    /** Begins a new timeout: an election has begun, or another candidate got this node's vote. */
    void restart(long now) {
        if (isShort()) {
            waitMillis = shortWaitMillis + random.nextLong(shortWaitMillis);
            shortWaitMillis *= 2;
        } else {
            waitMillis = normalWait();
        }
        deadline = now + waitMillis;
        hasGivenWay = false;
    }

    /**
     * Lets another node, which is about to start an election, go first while the timeouts are short. Only once per timeout:
     * otherwise a node that hears nobody could delay this one forever.
     *
     * @return whether it does
     */
    boolean giveWay(long now) {
        if (!isShort() || hasGivenWay) {
            return false;
        }
        hasGivenWay = true;
        deadline = Math.max(deadline, now + shortWaitMillis + random.nextLong(shortWaitMillis));
        return true;
    }

    private boolean isShort() {
        return shortWaitMillis > 0 && shortWaitMillis < settings.electionTimeoutMillis();
    }

    /** Ends the timeout now: there is no other node to wait for. */
    void expire(long now) {
        deadline = now;
    }

    private long normalWait() {
        return settings.electionTimeoutMillis() + random.nextLong(settings.electionTimeoutMillis());
    }
}
