package io.quarkiverse.raftconfig.fleet.trials;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;

/** What an instance says about its logged errors. {@link TrafficSimulationTest} shows how often that is right. */
class ErrorComparisonTest {
    private static final String JOB = "com.acme.Job";

    private final ErrorComparison comparison = new ErrorComparison(0);
    private long now;

    @Test
    void aJobThatFailsEveryFiveSecondsIsNoticedBecauseItDidNotBefore() {
        play(590, null, 0, 0);

        assertThat(trial(16, 5, 1)).containsExactly("logger com.acme.Job: 4 errors in 16 s; before, 0 in 600 s");
    }

    @Test
    void oneErrorJustBeforeTheTrialDoesNotHideABrokenJob() {
        // given another job of the same logger that fails once a minute
        play(600, null, 60, 1);
        comparison.beginTrial(now);
        play(10, Phase.BEFORE, 60, 1);

        assertThat(play(20, Phase.TRYING, 2, 1)).containsExactly("logger com.acme.Job: 10 errors in 20 s; before, 11 in 610 s");
    }

    @Test
    void errorsThatHaveBegunJustBeforeTheTrialAreNoObjection() {
        play(600, null, 0, 0);
        comparison.beginTrial(now);
        play(10, Phase.BEFORE, 5, 1);

        assertThat(play(60, Phase.TRYING, 5, 1)).isEmpty();
    }

    @Test
    void aJobThatHasAlwaysFailedIsNoObjection() {
        play(600, null, 30, 1);

        assertThat(trial(600, 30, 1)).isEmpty();
    }

    @Test
    void aLoggerThatIsNoisyAnywayCanGetWorse() {
        play(590, null, 1, 5);

        assertThat(trial(10, 1, 50)).singleElement().asString().contains("500 errors in 10 s");
    }

    @Test
    void oneIncidentIsNoObjectionHoweverManyErrorsItLogs() {
        play(600, null, 0, 0);

        assertThat(trial(3, 1, 40_000)).isEmpty();
        assertThat(play(10, Phase.TRYING, 0, 0)).isEmpty();
    }

    @Test
    void theErrorsOfAFailedTrialDoNotExcuseTheNextOne() {
        play(20, null, 0, 0);

        for (int attempt = 0; attempt < 5; attempt++) {
            assertThat(trial(10, 1, 1)).singleElement().asString().contains("before, 0 in ");
        }
    }

    @Test
    void errorsAreForgottenAfterAnHour() {
        play(100, null, 1, 1);
        now += 3_600_000;

        assertThat(trial(10, 1, 1)).singleElement().asString().endsWith("before, 0 in 3598 s");
    }

    @Test
    void anyNumberOfLoggersIsCountedInBoundedMemory() {
        for (int i = 0; i < 10_000; i++) {
            comparison.logged(now, "logger-" + i);
        }
        play(600, null, 0, 0);

        assertThat(trial(20, 1, 100)).singleElement().asString().startsWith("logger others: ");
    }

    private Collection<String> trial(int seconds, int everySeconds, int errors) {
        comparison.beginTrial(now);
        play(10, Phase.BEFORE, 0, 0);
        return play(seconds, Phase.TRYING, everySeconds, errors);
    }

    /** @param phase null outside of a trial */
    private Collection<String> play(int seconds, @Nullable Phase phase, int everySeconds, int errors) {
        Observation last = Observation.NONE;
        for (int second = 0; second < seconds; second++) {
            for (int i = 0; i < errors && second % everySeconds == 0; i++) {
                comparison.logged(now, JOB);
            }
            now += 1_000;
            last = phase == null ? last : comparison.sample(now, phase);
        }
        return last.worse().values();
    }
}
