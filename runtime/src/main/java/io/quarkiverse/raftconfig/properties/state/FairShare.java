package io.quarkiverse.raftconfig.properties.state;

/**
 * The rule by which logins and applications share something that is counted, such as watches or idempotency keys. Part of the
 * format.
 * <p>
 * Below the limit, everybody gets more. Above it, there is a reserve of a quarter of the limit, so that one caller can't lock
 * out the others. A caller gets more from it as long as it holds fewer than twice what the reserve has left. So a caller that
 * holds half of the limit gets none, a new one gets two thirds of the reserve, and the next one two thirds of the rest.
 * Administrators have a second reserve of the same size.
 */
public final class FairShare {
    private static final int RESERVE_ONE_IN = 4;

    private FairShare() {
    }

    /**
     * Whether a caller gets one more.
     *
     * @param used by all callers
     * @param held by this caller
     */
    public static boolean admits(long limit, long used, long held, boolean isAdmin) {
        long reserve = Math.max(1, limit / RESERVE_ONE_IN) * (isAdmin ? 2 : 1);
        // A caller that holds all gets no reserve, even if the limit is very small.
        return used < limit || (held < used && held < 2 * (limit + reserve - used));
    }
}
