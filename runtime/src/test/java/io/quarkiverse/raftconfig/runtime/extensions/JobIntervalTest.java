package io.quarkiverse.raftconfig.runtime.extensions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

/** When a job runs next after its interval has changed. All times are in seconds. */
class JobIntervalTest {

    @Test
    void theFirstRunIsAtTheStartOrAfterItsDelayWhateverChanges() {
        JobInterval jobInterval = started(100, 60);

        assertThat(change(jobInterval, 5, 20)).isEqualTo(100);
        // also if the scheduler is late
        assertThat(change(jobInterval, 3600, 101)).isEqualTo(100);
    }

    @Test
    void theNewIntervalCountsFromTheLastRun() {
        assertThat(change(ranAt(0, 60), 600, 10)).isEqualTo(600);
        assertThat(change(ranAt(0, 60), 30, 10)).isEqualTo(30);
    }

    @Test
    void aShorterIntervalDoesNotStartTheJobOnAllInstancesAtOnce() {
        // given three instances whose hourly runs are 20 seconds apart, when the interval becomes a minute
        LongStream next = LongStream.of(0, 20, 40).map(last -> change(ranAt(last, 3600), 60, 1810));

        assertThat(next).containsExactly(1860L, 1820L, 1840L);
    }

    @Test
    void aRunThatBothIntervalsWantIsNotSkipped() {
        assertThat(change(ranAt(0, 60), 50, 55)).isEqualTo(60);
    }

    @Test
    void changesInARowDoNotPutOffARun() {
        JobInterval jobInterval = ranAt(0, 10);

        assertThat(LongStream.range(1, 10).map(now -> change(jobInterval, 10 + now % 2, now))).allMatch(it -> it <= 11);
    }

    @Test
    void aJobThatWasOffContinuesInTheRhythmOfItsLastRunOrOfTheStart() {
        JobInterval hadRun = ranAt(7, 60);
        hadRun.change(null, Instant.ofEpochSecond(10));
        JobInterval neverRan = new JobInterval(Instant.ofEpochSecond(3));
        neverRan.change(null, Instant.ofEpochSecond(3));

        assertThat(hadRun.next()).isNull();
        assertThat(change(hadRun, 60, 1000)).isEqualTo(1027);
        assertThat(change(neverRan, 60, 1000)).isEqualTo(1023);
    }

    private static JobInterval started(long first, long interval) {
        JobInterval jobInterval = new JobInterval(Instant.ofEpochSecond(first));
        jobInterval.change(Duration.ofSeconds(interval), Instant.EPOCH);
        return jobInterval;
    }

    private static JobInterval ranAt(long last, long interval) {
        JobInterval jobInterval = started(0, interval);
        jobInterval.ran(Instant.ofEpochSecond(last));
        return jobInterval;
    }

    private static long change(JobInterval jobInterval, long interval, long now) {
        jobInterval.change(Duration.ofSeconds(interval), Instant.ofEpochSecond(now));
        return Objects.requireNonNull(jobInterval.next()).getEpochSecond();
    }
}
