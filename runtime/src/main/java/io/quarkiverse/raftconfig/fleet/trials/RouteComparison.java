package io.quarkiverse.raftconfig.fleet.trials;

import java.util.EnumMap;
import java.util.Map;

import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence.Period;

/** Compares the requests of one route, or of all together, with those before the trial. Not thread-safe. */
final class RouteComparison {
    /** A route that has not failed, refused or hung before the trial is presumed to have worked at least this often. */
    private static final int PRESUMED_SUCCESSES = 10;

    /** For how long a problem must last. Short outages, pauses and new beans disturb requests for a few seconds. */
    private static final int SECONDS_MIN = 6;
    /** That is enough if most requests fail or are refused. */
    private static final int SECONDS_MIN_IF_SEVERE = 3;
    /** A burst slows any service, so each of its seconds counts only for so much. */
    private static final double SECOND_OF_BURST = 0.25;

    /** A good second makes up for only half a bad one, so that a circuit breaker that opens again and again is noticed. */
    private static final double GOOD_SECOND = 0.5;

    /** What can go wrong with a request. Many services have a steady share of 404s, which must not hide other refusals. */
    enum Symptom {
        FAILED(ObjectionKind.FAILURES, 0.05),
        REFUSED(ObjectionKind.REFUSALS, 0.05),
        NOT_FOUND(ObjectionKind.REFUSALS, 0.4),
        /** The median must be slow. */
        SLOW(ObjectionKind.LATENCY, 0.5),
        HANGS(ObjectionKind.LATENCY, 0.1);

        final ObjectionKind kind;
        final double riseMin;

        Symptom(ObjectionKind kind, double riseMin) {
            this.kind = kind;
            this.riseMin = riseMin;
        }
    }

    /**
     * The requests of a period, as far as they are compared.
     *
     * @param timed those whose time can be compared
     * @param prompt those that have not hung
     */
    record Outcomes(long answered, long stray, long failed, long refused, long notFound, long timed, long slow,
            long prompt, long hung) {

        static final Outcomes NONE = new Outcomes(0, 0, 0, 0, 0, 0, 0, 0, 0);

        /** @param slowMillis {@link Long#MAX_VALUE} if the usual time is not known */
        static Outcomes of(RequestCounts counts, long slowMillis) {
            return new Outcomes(counts.answered, counts.stray, counts.failed, counts.refused, counts.notFound,
                    slowMillis == Long.MAX_VALUE ? 0 : counts.timed, counts.slowerThan(slowMillis), counts.prompt, counts.hung);
        }

        /** Before the trial, it is not known yet when a request hangs. So the hung ones are derived from the times. */
        static Outcomes ofEarlier(RequestCounts counts, long slowMillis, long hangsMillis) {
            Outcomes all = of(counts, slowMillis);
            long hung = counts.slowerThan(hangsMillis);
            return new Outcomes(all.answered, all.stray, all.failed, all.refused, all.notFound, all.timed, all.slow,
                    counts.timed - hung, hung);
        }

        Outcomes and(Outcomes other) {
            return new Outcomes(answered + other.answered, stray + other.stray, failed + other.failed,
                    refused + other.refused, notFound + other.notFound, timed + other.timed, slow + other.slow,
                    prompt + other.prompt, hung + other.hung);
        }

        long bad(Symptom symptom) {
            return switch (symptom) {
                case FAILED -> failed;
                case REFUSED -> refused;
                case NOT_FOUND -> notFound;
                case SLOW -> slow;
                case HANGS -> hung;
            };
        }

        long all(Symptom symptom) {
            return switch (symptom) {
                case FAILED, REFUSED, NOT_FOUND -> answered + stray;
                case SLOW -> timed;
                case HANGS -> prompt + hung;
            };
        }

        /** The earlier requests to compare with. For refusals, failed ones are left out: they might have been refused. */
        long baseline(Symptom symptom) {
            return all(symptom) - (symptom.kind == ObjectionKind.REFUSALS ? failed : 0);
        }

        Period asPeriod() {
            return new Period(answered, failed, refused + notFound, slow, 0, 0);
        }
    }

    private final String name;
    private final long slowMillis;
    private final Map<Symptom, Episode> episodes = new EnumMap<>(Symptom.class);
    final Outcomes before;

    /** @param slowMillis after which a request is slow; {@link Long#MAX_VALUE} if there is no single such time */
    RouteComparison(String name, Outcomes before, long secondsBefore, long slowMillis) {
        this.name = name;
        this.before = before;
        this.slowMillis = slowMillis;
        for (Symptom symptom : Symptom.values()) {
            long baseline = before.baseline(symptom);
            if (symptom != Symptom.NOT_FOUND && symptom != Symptom.SLOW && before.bad(symptom) == 0) {
                long leftOut = before.all(symptom) - baseline;
                baseline = Math.max(PRESUMED_SUCCESSES - leftOut, baseline);
            }
            episodes.put(symptom, new Episode(before.bad(symptom), baseline, secondsBefore, symptom.riseMin));
        }
    }

    /** What a second adds to the comparison of all routes. If most requests had failed, the usual refusals are not known. */
    Outcomes forAllRoutes(Outcomes second) {
        return 2 * before.failed <= before.answered ? second
                : new Outcomes(second.answered, second.stray, second.failed, 0, 0, second.timed, second.slow, second.prompt,
                        second.hung);
    }

    long slowMillis() {
        return slowMillis;
    }

    /**
     * @param hangs whether requests that were counted as slow are still waiting. Their clients may send no further ones
     * @param isBurst whether the instance has got many more requests than usual
     */
    void add(Outcomes second, boolean hangs, boolean isBurst) {
        episodes.forEach((symptom, episode) -> {
            boolean isOfTime = symptom.kind == ObjectionKind.LATENCY;
            if (isOfTime && hangs && second.all(symptom) == 0) {
                episode.addHangingSecond();
            } else {
                episode.add(second.bad(symptom), second.all(symptom), isOfTime && isBurst ? SECOND_OF_BURST : 1,
                        isOfTime ? 1 : GOOD_SECOND);
            }
        });
    }

    /** @param durationFactor a result of {@link Significance#durationFactor} */
    void addTo(Findings findings, int durationFactor) {
        episodes.forEach((symptom, episode) -> {
            int seconds = symptom.kind != ObjectionKind.LATENCY && episode.isMostlyBad() ? SECONDS_MIN_IF_SEVERE
                    : SECONDS_MIN;
            if (episode.hasLasted((seconds + 1) / 2)) {
                findings.add(symptom.kind, episode.probability() * (episode.isMostlyBad() ? 1 : Significance.STRICTER),
                        episode.hasLasted(seconds * durationFactor) && episode.isLastSecondBad(),
                        () -> describe(symptom, episode));
            }
        });
    }

    private String describe(Symptom symptom, Episode episode) {
        String what = switch (symptom) {
            case FAILED -> "fail";
            case REFUSED -> "are refused";
            case NOT_FOUND -> "get the status 404";
            case HANGS -> "hang";
            case SLOW -> slowMillis == Long.MAX_VALUE ? "take much longer than usual" : "take more than " + slowMillis + " ms";
        };
        return name + ": " + episode.bad() + " of " + episode.all() + " requests " + what + "; before, "
                + (before.all(symptom) == 0 ? "there was no request"
                        : before.bad(symptom) + " of " + before.baseline(symptom));
    }
}
