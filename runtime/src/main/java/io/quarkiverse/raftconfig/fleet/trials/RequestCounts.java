package io.quarkiverse.raftconfig.fleet.trials;

import java.util.Arrays;
import java.util.stream.LongStream;

/** The statuses and times of the requests in one period. Its size is constant. Not thread-safe. */
final class RequestCounts {
    /** The longest time in each bucket but the last, which has no end. From 10 ms on, each is about a quarter longer. */
    private static final long[] BOUNDS_MILLIS = LongStream.concat(LongStream.of(1, 2, 3, 5, 7),
            LongStream.of(1, 10, 100, 1_000)
                    .flatMap(decade -> LongStream.of(10, 12, 15, 20, 25, 30, 40, 50, 60, 80).map(it -> it * decade)))
            .toArray();

    long answered;
    long failed;
    long notFound;
    /** With another status from 400 to 499. */
    long refused;
    /** For paths that don't exist. Scanners send many, and no value changes their answer, so they are not {@link #answered}. */
    long stray;
    /** It differs from {@link #answered} by the requests that hang, or whose clients have left. */
    long timed;
    /** Those that have ended without hanging, and those that hang or have hung. Compared only during the trial. */
    long prompt;
    long hung;
    private final long[] times = new long[BOUNDS_MILLIS.length + 1];
    /** Without those of errors, which often skip the work of a request. */
    private final long[] usualTimes = new long[BOUNDS_MILLIS.length + 1];

    void addStatus(int status) {
        answered++;
        if (status >= 500) {
            failed++;
        } else if (status == 404) {
            notFound++;
        } else if (status >= 400) {
            refused++;
        }
    }

    /** How many requests were counted in the same way as one with this status, which is 400 or more. */
    long errorsLike(int status) {
        return status >= 500 ? failed : status == 404 ? notFound : refused;
    }

    void addTime(long millis, int status) {
        timed++;
        times[bucket(millis)]++;
        if (status < 400) {
            usualTimes[bucket(millis)]++;
        }
    }

    void add(RequestCounts other) {
        answered += other.answered;
        failed += other.failed;
        notFound += other.notFound;
        refused += other.refused;
        stray += other.stray;
        timed += other.timed;
        prompt += other.prompt;
        hung += other.hung;
        Arrays.setAll(times, i -> times[i] + other.times[i]);
        Arrays.setAll(usualTimes, i -> usualTimes[i] + other.usualTimes[i]);
    }

    boolean hasUsualTime() {
        return Arrays.stream(usualTimes).anyMatch(it -> it > 0);
    }

    /** Of the usual times, rounded up to a bound. {@link Long#MAX_VALUE} if it is beyond all bounds, or if there are none. */
    long medianMillis() {
        long all = Arrays.stream(usualTimes).sum();
        long sum = 0;
        for (int i = 0; i < BOUNDS_MILLIS.length; i++) {
            sum += usualTimes[i];
            if (2 * sum > all) {
                return BOUNDS_MILLIS[i];
            }
        }
        return Long.MAX_VALUE;
    }

    /** @param boundMillis a result of {@link #roundedUp} */
    long slowerThan(long boundMillis) {
        return Arrays.stream(times, bucket(boundMillis) + 1, times.length).sum();
    }

    /** The next bound; {@link Long#MAX_VALUE} if there is none. */
    static long roundedUp(long millis) {
        int bucket = bucket(millis);
        return bucket == BOUNDS_MILLIS.length ? Long.MAX_VALUE : BOUNDS_MILLIS[bucket];
    }

    private static int bucket(long millis) {
        int found = Arrays.binarySearch(BOUNDS_MILLIS, millis);
        return found < 0 ? -found - 1 : found;
    }
}
