package io.quarkiverse.raftconfig.properties.state;

/**
 * The rule by which logins and applications share something that is counted, such as watches or idempotency keys. Part of the
 * format.
 * <p>
 * Below the limit, everybody gets more. Above it, there is a reserve of a quarter of the limit, so that one holder can't lock
 * out the others. A holder gets more from the reserve while it holds less than is left there. So the first one gets half of the
 * reserve, the next one half of the rest, and the holder that has used up the limit gets none. Administrators have a second
 * reserve of the same size.
 */
public final class FairShare {
    private static final int RESERVE_ONE_IN = 4;

    private FairShare() {
    }

    /**
     * Whether a holder gets one more.
     *
     * @param used by all holders
     * @param held by this holder
     */
    public static boolean admits(long limit, long used, long held, boolean isAdmin) {
        long reserve = Math.max(1, limit / RESERVE_ONE_IN) * (isAdmin ? 2 : 1);
        return used < limit || (held < used && held < limit + reserve - used);
    }
}
