package io.quarkiverse.raftconfig.raft;

import java.util.Arrays;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The arithmetic of majorities (§5, §6), without state. Each step needs it, so it has no streams, which are slow at first. */
public final class Quorum {
    private Quorum() {
    }

    /**
     * Whether {@code agrees} holds for a majority of the voters and, in a joint membership, also for a majority of the old
     * voters (§6). Always false for a blank membership.
     */
    public static boolean hasMajority(Membership membership, Predicate<ReplicaId> agrees) {
        return isMajorityOf(membership.voters(), agrees)
                && (!membership.isJoint() || isMajorityOf(membership.oldVoters(), agrees));
    }

    /**
     * The largest number that a majority has reached, in both halves of a joint membership; 0 for a blank one.
     * <p>
     * For match indexes, this is the index that a majority stores. A leader can commit it only if the entry there is of its
     * own term (§5.4.2). For answered rounds of heartbeats, it is the round that proves the leadership; for the times of the
     * last answers, the time at which a majority last answered.
     */
    static long reachedByMajority(Membership membership, ToLongFunction<ReplicaId> reached) {
        if (membership.isBlank()) {
            return 0;
        }
        long byNew = reachedByMajorityOf(membership.voters(), reached);
        return membership.isJoint() ? Math.min(byNew, reachedByMajorityOf(membership.oldVoters(), reached)) : byNew;
    }

    public static boolean isMajorityOf(SortedSet<ReplicaId> voters, Predicate<ReplicaId> agrees) {
        int count = 0;
        for (ReplicaId voter : voters) {
            count += agrees.test(voter) ? 1 : 0;
        }
        return count > voters.size() / 2;
    }

    private static long reachedByMajorityOf(SortedSet<ReplicaId> voters, ToLongFunction<ReplicaId> reached) {
        long[] ascending = new long[voters.size()];
        int count = 0;
        for (ReplicaId voter : voters) {
            ascending[count++] = reached.applyAsLong(voter);
        }
        Arrays.sort(ascending);
        // Of 2k+1 voters k may be behind it, of 2k voters k-1: the rest is a majority.
        return ascending[(ascending.length - 1) / 2];
    }
}
