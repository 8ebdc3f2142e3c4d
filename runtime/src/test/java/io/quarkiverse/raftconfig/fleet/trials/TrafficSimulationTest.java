package io.quarkiverse.raftconfig.fleet.trials;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.trials.Traffic.Harm;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Reason;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Verdict;

/** How often trials are right, with the {@link Traffic} of a real service. {@code -Dtraffic.first=N} chooses other seeds. */
class TrafficSimulationTest {
    private static final Path PAGE = Path.of("../docs/reference/safe-changes.md");
    /** The rule was chosen with lower seeds, so those would flatter it. A changed rule needs new ones again. */
    private static final long UNSEEN = 1_000_001;
    private static final long FIRST = Long.getLong("traffic.first", UNSEEN);
    private static final List<Integer> RATES = List.of(2, 20, 200, 2_000);

    private final TrafficTrial trial = new TrafficTrial();

    @Test
    void atMostOneOf100HarmlessTrialsFails() {
        assertThat(failures(400)).isLessThanOrEqualTo(4);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void atLeast19Of20HarmfulTrialsFail(Harm harm) {
        trial.harm = harm;

        assertThat(count(100, Reason.OBJECTED)).isGreaterThanOrEqualTo(95);
    }

    @Test
    @Tag("core")
    void theReferenceHasTheResults() throws IOException {
        StringBuilder table = new StringBuilder("| " + Harm.NONE.description + " |");
        for (int rate : RATES) {
            trial.requestsASecond = rate;
            long failed = failures(2_000);
            table.append(" " + failed + " of 2,000 |");
            assertThat(failed).as("%s", table).isLessThanOrEqualTo(20);
        }
        table.append("\n");
        for (Harm harm : List.of(Harm.values()).subList(1, Harm.values().length)) {
            trial.harm = harm;
            table.append("| " + harm.description + " |");
            for (int rate : RATES) {
                trial.requestsASecond = rate;
                long failed = count(100, Reason.OBJECTED);
                table.append(" " + failed + " of 100 |");
                assertThat(failed).as("%s", table).isGreaterThanOrEqualTo(rate < 20 ? 0 : 95);
            }
            table.append("\n");
        }
        assertThatTheReferenceHas(table.toString());
    }

    @ParameterizedTest
    @Tag("core")
    @CsvSource({ "1, 2, 20, 0, 1000", "1, 20, 20, 0, 1000", "1, 200, 10, 0, 1000", "10, 20, 20, 600, 1000",
            "1, 2, 3600, 600, 400", "1, 20, 900, 600, 400" })
    void andThoseOfNewInstancesOfManyInstancesAndOfLongTrials(int instances, int rate, long seconds, long uptimeSeconds,
            int trials)
            throws IOException {
        trial.instances = instances;
        trial.requestsASecond = rate;
        trial.seconds = seconds;
        trial.uptimeSeconds = uptimeSeconds;

        assertThatTheReferenceHas(String.format(Locale.ROOT, "| %d | %d | %d s | %d s | %d of %,d |", instances, rate, seconds,
                uptimeSeconds, failures(trials), trials));
    }

    private static void assertThatTheReferenceHas(String rows) throws IOException {
        System.out.println(rows);
        if (FIRST == UNSEEN) {
            assertThat(Files.readString(PAGE)).contains(rows);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aHarmThatBeginsAfterFiveMinutesIsFoundWithinHalfAMinute(Harm harm) {
        trial.harm = harm;
        trial.seconds = 900;
        trial.harmlessSeconds = 300;

        assertThat(trial.run(FIRST).reason()).isEqualTo(Reason.OBJECTED);
        assertThat(trial.tallies.size() * TrialCoordinator.BEAT_MILLIS - TrialCoordinator.observedBeforeMillis(900_000))
                .isBetween(300_000L, 330_000L);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aHarmThatHitsTheOtherInstancesTooIsNotBlamedOnTheValue(Harm harm) {
        trial.instances = 3;
        trial.harm = harm;
        assertThat(count(40, Reason.NOT_COMPARABLE)).isLessThanOrEqualTo(2);

        trial.hasOtherCause = true;
        assertThat(count(40, Reason.NOT_COMPARABLE)).isGreaterThanOrEqualTo(32);
    }

    @ParameterizedTest
    @CsvSource({ "RATE_LIMIT, REFUSALS", "DELAY, LATENCY", "SOME_FAIL, FAILURES", "JOB, ERRORS" })
    void theWriterCanAcceptOneKindOfHarmAndNoOther(Harm harm, ObjectionKind kind) {
        trial.harm = harm;
        trial.accepted = List.of(kind);
        Verdict verdict = trial.run(FIRST);
        assertThat(verdict.reason()).isEqualTo(Reason.AGREED);
        assertThat(verdict.results().getFirst().text()).contains(". Accepted: ");

        trial.accepted = List.of(ObjectionKind.values()).stream().filter(it -> it != kind).toList();
        assertThat(trial.run(FIRST)).extracting(Verdict::reason, Verdict::objections).containsExactly(Reason.OBJECTED,
                List.of(kind));
    }

    @Test
    void anInstanceIsNotHealthyBeforeItCouldHaveObjected() {
        trial.harm = Harm.RATE_LIMIT;
        trial.run(FIRST);
        assertThat(trial.tallies).filteredOn(it -> it.evidence().instances() > 0).isNotEmpty().noneMatch(this::isHealthy);

        trial.harm = Harm.NONE;
        trial.run(FIRST);
        assertThat(trial.tallies).last().matches(this::isHealthy);
    }

    private boolean isHealthy(TrialTally tally) {
        return tally.fine() > tally.evidence().observing();
    }

    private long failures(int trials) {
        return trials - count(trials, Reason.AGREED);
    }

    private long count(int trials, Reason reason) {
        return LongStream.range(FIRST, FIRST + trials).filter(seed -> trial.run(seed).reason() == reason).count();
    }
}
