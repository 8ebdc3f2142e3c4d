package io.quarkiverse.raftconfig.fleet.restarts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

/** When liveness checks that are down count as a failure. */
class LivenessHistoryTest {

    private final LivenessHistory history = new LivenessHistory(30_000);

    @Test
    void oneSampleThatIsDownOnlyExtendsTheProbation() {
        history.add(30_000, false);
        assertThat(history).returns(false, LivenessHistory::hasFailed).returns(false, LivenessHistory::staysDown);
        assertThat(history.probationMillis(30_000)).isEqualTo(120_000);

        history.add(31_000, true);

        assertThat(history.probationMillis(31_000)).isZero();
    }

    @Test
    void twoMinutesWithoutABreakAreAFailure() {
        LongStream.range(0, 200).forEach(second -> history.add(1_000 * second, second == 79));
        assertThat(history.hasFailed()).isFalse();

        history.add(200_000, false);

        assertThat(history.hasFailed()).isTrue();
        assertThat(history.probationMillis(200_000)).isZero();
    }

    @Test
    void twoSamplesThatAreAnHourApartAreNotAFailure() {
        history.add(0, false);
        history.add(3_600_000, false);

        assertThat(history.hasFailed()).isFalse();
    }
}
