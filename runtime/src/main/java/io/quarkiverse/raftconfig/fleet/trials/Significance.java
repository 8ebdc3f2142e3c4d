package io.quarkiverse.raftconfig.fleet.trials;

/** Fisher's exact test, one-sided, and the level at which a trial applies it (docs/design/safe-changes.md). */
final class Significance {
    /** Below this probability, an instance is probably worse. */
    static final double SUSPICION = 0.02;

    /**
     * The level is this many times lower for errors, and for a problem of a minority of the requests. Both come in waves, and
     * an {@link Episode} picks the worst one, which the test does not expect.
     */
    static final int STRICTER = 20;

    private static final double LEVEL = 0.005;
    private static final double PERIOD_MILLIS = 10_000;
    /** From here on, Stirling's series is exact to six digits. */
    private static final int STIRLING_MIN = 20;

    private Significance() {
    }

    /**
     * Below this probability, an instance is clearly worse. Each route or logger and each ten seconds are another chance for a
     * false objection, so they share the level (Bonferroni).
     *
     * @param subjects how many routes or loggers are compared
     * @param millis for how long they have been compared
     */
    static double level(int subjects, long millis) {
        return LEVEL / Math.max(1, subjects) / Math.max(1, millis / PERIOD_MILLIS);
    }

    /**
     * How many times longer than at first a problem must last. In a long trial, harmless outages and bursts sometimes follow
     * each other. They are significant at any level, but they end.
     *
     * @param millis for how long the instance has been compared
     */
    static int durationFactor(long millis) {
        return millis < 30_000 ? 1 : millis < 600_000 ? 2 : 3;
    }

    /** The probability that {@code bad} or more of the bad outcomes of both periods fall into the later one by chance. */
    static double probability(long bad, long all, long badBefore, long allBefore) {
        if (bad * (double) allBefore <= badBefore * (double) all) {
            return 1;
        }
        long allBad = bad + badBefore;
        double term = Math.exp(logChoose(all, bad) + logChoose(allBefore, badBefore) - logChoose(all + allBefore, allBad));
        double sum = term;
        for (long k = bad; k < Math.min(all, allBad) && term > sum * 1e-9; k++) {
            term *= (double) (all - k) * (allBad - k) / ((k + 1.0) * (allBefore - allBad + k + 1));
            sum += term;
        }
        return Math.min(1, sum);
    }

    private static double logChoose(long n, long k) {
        return logFactorial(n) - logFactorial(k) - logFactorial(n - k);
    }

    private static double logFactorial(long n) {
        if (n >= STIRLING_MIN) {
            return n * Math.log((double) n) - n + Math.log(2 * Math.PI * n) / 2 + 1.0 / (12 * n);
        }
        double product = 1;
        for (int i = 2; i <= n; i++) {
            product *= i;
        }
        return Math.log(product);
    }
}
