package io.quarkiverse.raftconfig.fleet.trials;

/**
 * The time since one kind of bad outcome has become too frequent, compared with the time before the trial. Not thread-safe.
 * <p>
 * Each second raises or lowers a score by at most 1, and the episode begins anew when the score is back at 0 (a CUSUM chart).
 * So a problem that begins late in a long trial is not diluted by the good time before it, and one terrible second weighs no
 * more than a bad one.
 */
final class Episode {
    /** A pause or a burst hits all requests of a moment alike, so more of them are no further evidence. */
    static final int OUTCOMES_A_SECOND_MAX = 50;

    /** A burst counts for at most this many usual seconds. */
    private static final int USUAL_SECONDS_MAX = 3;
    /** The least effect: the odds of a bad outcome are so many times higher than before. */
    private static final int ODDS_RATIO = 3;

    private final long badBefore;
    private final long allBefore;
    private final long weightMax;
    /** A share up to this one is not a problem, however significant it is. */
    private final double tolerated;

    private double score;
    private boolean isLastSecondBad;
    private long bad;
    private long all;
    private double weightedBad;
    private long weightedAll;

    /**
     * @param secondsBefore in which the outcomes before the trial were counted
     * @param riseMin by how much the share of bad outcomes must rise, besides the odds
     */
    Episode(long badBefore, long allBefore, long secondsBefore, double riseMin) {
        double usual = allBefore == 0 ? 0 : (double) badBefore / allBefore;
        this.allBefore = weighted(allBefore, secondsBefore);
        this.badBefore = Math.round(usual * this.allBefore);
        this.weightMax = weighted(Math.max(2, USUAL_SECONDS_MAX * allBefore / Math.max(1, secondsBefore)), 1);
        this.tolerated = Math.max(usual + riseMin, ODDS_RATIO * usual / (1 + (ODDS_RATIO - 1) * usual));
    }

    /** The number of outcomes that the test counts as independent. */
    static long weighted(long outcomes, long seconds) {
        return Math.min(outcomes, Math.max(1, seconds) * OUTCOMES_A_SECOND_MAX);
    }

    /**
     * Adds the outcomes of one second.
     *
     * @param upMax by how much they may raise the score, up to 1
     * @param downMax by how much they may lower it, up to 1
     */
    void add(long newBad, long newAll, double upMax, double downMax) {
        if (newAll == 0) {
            return;
        }
        double excess = newBad - tolerated * newAll;
        isLastSecondBad = excess > 0;
        score += Math.max(-downMax, Math.min(upMax, excess));
        if (score <= 0) {
            score = 0;
            bad = 0;
            all = 0;
            weightedBad = 0;
            weightedAll = 0;
        } else {
            long weight = Math.min(newAll, weightMax);
            bad += newBad;
            all += newAll;
            weightedBad += (double) newBad * weight / newAll;
            weightedAll += weight;
        }
    }

    /** Adds a second in which earlier bad outcomes have lasted, and there was no new one. */
    void addHangingSecond() {
        if (all > 0) {
            score++;
            isLastSecondBad = true;
        }
    }

    /** Whether bad seconds have outweighed good ones by about so many. */
    boolean hasLasted(int seconds) {
        return score >= seconds - 0.5;
    }

    boolean isMostlyBad() {
        return 2 * weightedBad > weightedAll;
    }

    boolean isLastSecondBad() {
        return isLastSecondBad;
    }

    /** The p-value of the episode; 1 if its effect is too small. */
    double probability() {
        return probability(0);
    }

    /** @param leftOut how many of its bad outcomes don't count */
    double probability(int leftOut) {
        return bad < 2 || weightedBad <= tolerated * weightedAll ? 1
                : Significance.probability(Math.round(weightedBad) - leftOut, weightedAll - leftOut, badBefore, allBefore);
    }

    long bad() {
        return bad;
    }

    long all() {
        return all;
    }
}
