package io.quarkiverse.raftconfig.fleet.trials;

import java.util.Arrays;
import java.util.BitSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence.Period;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;

/**
 * Compares the errors that each logger of an instance logs during a trial with those of the hour before it
 * (docs/design/safe-changes.md). A job
 * fails only every few seconds, so the short time for which requests are observed could not show that this is new. It compares
 * the seconds with errors, because one cause often logs many. Not thread-safe.
 */
public final class ErrorComparison {
    static final int LOGGERS_MAX = 50;

    private static final String OTHER_LOGGERS = "others";
    private static final int NAME_LENGTH_MAX = 120;
    private static final int HISTORY_SECONDS = 3_600;
    /** An instance may still use the values of a trial for so long after its last sample. */
    private static final int AFTERMATH_SECONDS = 2;
    /** A second is bad if it has more than so many times the usual errors. */
    private static final int RATE_FACTOR = 3;
    private static final double RISE_MIN = 1.0 / 300;
    /** One incident makes a few seconds in a row bad. So errors must recur on several occasions, with time between them. */
    private static final int OCCASIONS_MIN = 3;
    private static final int OCCASION_SECONDS = 3;

    private final long startSecond;
    /** By logger, its errors in each second of the history, as a ring. */
    private final SortedMap<String, short[]> history = new TreeMap<>();
    /** The seconds of the ring in which the instance has tried values. They don't show what is usual. */
    private final BitSet tried = new BitSet();
    private long newestSecond;
    private long triedUntilSecond = Long.MIN_VALUE;

    private Phase phase = Phase.BEFORE;
    private long observedSinceSecond;
    private long phaseBeganSecond;
    /** The first second that is not compared yet. */
    private long nextSecond;
    private final SortedMap<String, OfLogger> comparisons = new TreeMap<>();
    private long secondsBefore;

    /** What one logger has done before the trial, and since. */
    private static final class OfLogger {
        final long errorsBefore;
        /** Of the period that it is compared with. */
        final Usual usual;
        final Episode episode;
        long errors;
        long errorsOfEpisode;
        int occasions;
        long lastOccasionSecond;

        OfLogger(Usual inHistory, Usual recently) {
            this.errorsBefore = inHistory.errors();
            // The trouble may have begun shortly before the trial. One incident does not show that.
            this.usual = recently.secondsWithErrors() > 1 && recently.rate() > inHistory.rate() ? recently : inHistory;
            this.episode = new Episode(usual.badSeconds(), usual.seconds(), usual.seconds(), RISE_MIN);
        }

        void add(long second, int newErrors) {
            boolean isBad = newErrors > RATE_FACTOR * usual.rate();
            errors += newErrors;
            episode.add(isBad ? 1 : 0, 1, 1, 1);
            errorsOfEpisode = episode.all() == 0 ? 0 : errorsOfEpisode + newErrors;
            if (episode.all() == 0) {
                occasions = 0;
            } else if (isBad && (occasions == 0 || second - lastOccasionSecond >= OCCASION_SECONDS)) {
                occasions++;
                lastOccasionSecond = second;
            }
        }
    }

    private record Usual(long errors, long seconds, long secondsWithErrors, long badSeconds) {
        static Usual of(long[] errorsBySecond) {
            long errors = LongStream.of(errorsBySecond).sum();
            return new Usual(errors, errorsBySecond.length, LongStream.of(errorsBySecond).filter(it -> it > 0).count(),
                    LongStream.of(errorsBySecond).filter(it -> it * errorsBySecond.length > RATE_FACTOR * errors).count());
        }

        double rate() {
            return seconds == 0 ? 0 : (double) errors / seconds;
        }
    }

    /** @param now from which on {@link #logged} is called */
    public ErrorComparison(long now) {
        this.startSecond = second(now);
        this.newestSecond = startSecond;
        beginTrial(now);
    }

    /** To be called for each error, also outside of trials. */
    public void logged(long now, String logger) {
        advance(second(now));
        String name = logger.substring(0, Math.min(logger.length(), NAME_LENGTH_MAX));
        short[] ring = history.computeIfAbsent(history.size() < LOGGERS_MAX || history.containsKey(name) ? name : OTHER_LOGGERS,
                it -> new short[HISTORY_SECONDS]);
        int slot = slot(newestSecond);
        ring[slot] = (short) Math.min(Short.MAX_VALUE, ring[slot] + 1);
    }

    private void advance(long second) {
        for (long next = Math.max(newestSecond + 1, second - HISTORY_SECONDS + 1); next <= second; next++) {
            for (short[] ring : history.values()) {
                ring[slot(next)] = 0;
            }
            tried.set(slot(next), next <= triedUntilSecond);
        }
        newestSecond = Math.max(newestSecond, second);
    }

    /** To be called before the first sample of each trial. */
    public void beginTrial(long now) {
        advance(second(now));
        history.values().removeIf(ring -> Arrays.equals(ring, new short[HISTORY_SECONDS]));
        phase = Phase.BEFORE;
        observedSinceSecond = newestSecond;
        nextSecond = newestSecond;
    }

    /** To be called about once a second during a trial. Its phases only advance. */
    public Observation sample(long now, Phase next) {
        advance(second(now));
        if (next != phase) {
            begin(next);
        }
        if (phase == Phase.BEFORE) {
            nextSecond = newestSecond;
            return Observation.NONE;
        } else if (phase == Phase.TRYING) {
            LongStream.rangeClosed(nextSecond, newestSecond).forEach(it -> tried.set(slot(it)));
            triedUntilSecond = newestSecond + AFTERMATH_SECONDS;
        }
        Usual silent = new Usual(0, secondsBefore, 0, 0);
        for (; nextSecond < newestSecond; nextSecond++) {
            history.forEach((logger, ring) -> comparisons.computeIfAbsent(logger, it -> new OfLogger(silent, silent))
                    .add(nextSecond, ring[slot(nextSecond)]));
        }
        return observation();
    }

    /** The values have arrived at some time since the last sample, so the time before the trial ends with that sample. */
    private void begin(Phase next) {
        long oldest = Math.max(startSecond, newestSecond - HISTORY_SECONDS + 1);
        long[] usualSeconds = LongStream.range(oldest, nextSecond).filter(it -> !tried.get(slot(it))).toArray();
        comparisons.clear();
        history.forEach((logger, ring) -> comparisons.put(logger,
                new OfLogger(usual(ring, usualSeconds, oldest), usual(ring, usualSeconds, observedSinceSecond))));
        secondsBefore = usualSeconds.length;
        phase = next;
        phaseBeganSecond = nextSecond;
    }

    private static Usual usual(short[] ring, long[] seconds, long since) {
        return Usual.of(LongStream.of(seconds).filter(it -> it >= since).map(it -> ring[slot(it)]).toArray());
    }

    private Observation observation() {
        long seconds = nextSecond - phaseBeganSecond;
        Findings findings = new Findings(Significance.level(comparisons.size(), seconds * 1_000) / Significance.STRICTER);
        int occasionsMin = OCCASIONS_MIN * Significance.durationFactor(seconds * 1_000);
        comparisons.forEach((logger, it) -> {
            if (it.occasions >= OCCASIONS_MIN - 1) {
                // An episode always begins with a bad second, so that second is not evidence.
                findings.add(ObjectionKind.ERRORS, it.episode.probability(1), it.occasions >= occasionsMin,
                        () -> "logger " + logger + ": " + it.errorsOfEpisode + " errors in " + it.episode.all() + " s; before, "
                                + it.usual.errors() + " in " + it.usual.seconds() + " s");
            }
        });
        return findings.with(TrialEvidence.counted(false, 0,
                new Period(0, 0, 0, 0, comparisons.values().stream().mapToLong(it -> it.errorsBefore).sum(), secondsBefore),
                new Period(0, 0, 0, 0, comparisons.values().stream().mapToLong(it -> it.errors).sum(), seconds)));
    }

    private static long second(long millis) {
        return Math.floorDiv(millis, 1_000);
    }

    private static int slot(long second) {
        return Math.floorMod(second, HISTORY_SECONDS);
    }
}
