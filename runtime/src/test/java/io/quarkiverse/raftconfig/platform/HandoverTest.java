package io.quarkiverse.raftconfig.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When a cron trigger is replaced. The real scheduler looks just before or just after each full second, by chance. So these
 * tests have a model of it, and {@code JobsTest} has the real one.
 */
class HandoverTest {
    private static final int SECONDS = 20;
    private static final List<LongPredicate> SCHEDULES = List.of(second -> true, second -> second % 2 == 0,
            second -> second % 2 == 1,
            second -> second % 5 == 0, second -> second < 8, second -> second > 6, second -> false);

    /** The runs that were started, and the millisecond of the replacement: -1 if there was none. */
    private record Outcome(List<Long> runs, long replacedAt) {
    }

    @ParameterizedTest
    @ValueSource(ints = { 1, 300, 999 })
    void theNewScheduleAppliesAfterTheFirstDifferenceAtTheLatest(int looksAt) {
        for (LongPredicate old : SCHEDULES) {
            for (LongPredicate wanted : SCHEDULES) {
                for (long changedAt = 4_000; changedAt < 9_000; changedAt += 37) {
                    long firstDifference = LongStream.range((changedAt + Handover.RETRY.toMillis()) / 1000 + 1, SECONDS)
                            .filter(second -> old.test(second) != wanted.test(second)).findFirst().orElse(SECONDS);
                    List<List<Long>> allowed = LongStream.rangeClosed(changedAt / 1000, firstDifference)
                            .mapToObj(last -> LongStream.range(1, SECONDS)
                                    .filter(second -> (second <= last ? old : wanted).test(second)).boxed().toList())
                            .toList();

                    assertThat(run(old, wanted, changedAt, looksAt).runs()).as("%d to %d at %d", SCHEDULES.indexOf(old),
                            SCHEDULES.indexOf(wanted), changedAt).isIn(allowed);
                }
            }
        }
    }

    @Test
    void anIntervalBelowASecondDoesNotDelayAChangeAfterItsRun() {
        Instant run = Instant.parse("2026-01-01T00:00:12Z");
        Instant change = run.plusMillis(600);

        Instant next = Handover.nextRun(run, run.plusMillis(500));

        assertThat(new Handover(change, Handover.Runs.NONE).mustWait(next, change)).isFalse();
    }

    @Test
    void aJobThatRunsEachSecondLosesNoRunIfTheSchedulerIsLate() {
        assertThat(run(second -> true, second -> true, 4_200, 999).runs()).hasSize(SECONDS - 1).doesNotHaveDuplicates();
    }

    @Test
    void aTriggerStaysIfItsRunIsAboutToStart() {
        Handover handover = new Handover(Instant.ofEpochMilli(9_990), Handover.Runs.NONE);

        assertThat(handover.mustWait(Instant.ofEpochSecond(10), Instant.ofEpochMilli(9_990))).isTrue();
    }

    @Test
    void aRunIsDueFromTheBeginningOfItsSecondWhateverTheTriggerAnnounces() {
        Handover handover = new Handover(Instant.ofEpochMilli(52_050), runs(second -> true));

        assertThat(handover.mustWait(Instant.ofEpochMilli(52_999), Instant.ofEpochMilli(52_050))).isTrue();
    }

    @Test
    void aTriggerIsReplacedAtOnceIfNoRunIsNear() {
        assertThat(run(second -> second % 5 == 0, second -> true, 7_200, 999).replacedAt()).isEqualTo(7_200);
    }

    @Test
    void aTriggerThatNeverStartsItsRunIsReplacedInTheEnd() {
        Handover handover = new Handover(Instant.ofEpochSecond(10), Handover.Runs.NONE);

        assertThat(LongStream.range(0, 1000).map(it -> 10_000 + it * Handover.RETRY.toMillis())
                .filter(now -> !handover.mustWait(Instant.ofEpochSecond(9), Instant.ofEpochMilli(now))).findFirst())
                .hasValue(20_000);
    }

    /** @param looksAt the millisecond of each second in which the scheduler looks for due jobs */
    private static Outcome run(LongPredicate old, LongPredicate wanted, long changedAt, int looksAt) {
        Handover handover = new Handover(Instant.ofEpochMilli(changedAt), runs(wanted));
        List<Long> runs = new ArrayList<>();
        long replacedAt = -1;
        long coveredSecond = 0;
        long retryAt = changedAt;
        for (long second = 0; second < SECONDS; second++) {
            long look = second * 1000 + looksAt;
            for (; replacedAt < 0 && retryAt < look; retryAt += Handover.RETRY.toMillis()) {
                if (!handover.mustWait(runs(old).firstAfter(Instant.ofEpochSecond(coveredSecond)),
                        Instant.ofEpochMilli(retryAt))) {
                    replacedAt = retryAt;
                    coveredSecond = retryAt / 1000;
                }
            }
            if (second > coveredSecond && (replacedAt < 0 ? old : wanted).test(second)) {
                runs.add(second);
                coveredSecond = second;
            }
        }
        return new Outcome(runs, replacedAt);
    }

    private static Handover.Runs runs(LongPredicate schedule) {
        return time -> LongStream.range(time.getEpochSecond() + 1, 2 * SECONDS).filter(schedule)
                .mapToObj(Instant::ofEpochSecond)
                .findFirst().orElse(null);
    }
}
