package io.quarkiverse.raftconfig.cluster.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LegacyLogClockTest {
    private long wallMillis = 1_000_000;
    private long nowMillis = 5;
    private final LegacyLogClock clock = new LegacyLogClock(() -> wallMillis, () -> nowMillis);

    @Test
    void isTheWallClock() {
        assertThat(clock.millis(0)).isEqualTo(1_000_000);
        pass(10);
        assertThat(clock.millis(1_000_000)).isEqualTo(1_000_010);
    }

    @Test
    void goesOnAtHalfSpeedWhereTheLogIsAhead() {
        // given a log with a time that will be in a second
        assertThat(clock.millis(1_001_000)).isEqualTo(1_001_000);

        // when it is asked each millisecond, and what it has said is in the log soon
        long last = 1_001_000;
        for (int i = 0; i < 1_000; i++) {
            pass(1);
            last = clock.millis(last);
        }

        // then half of the time has passed, and the wall clock comes up with it
        assertThat(last).isEqualTo(1_001_500);
        pass(1_000);
        assertThat(clock.millis(last)).isEqualTo(1_002_000);
        pass(1_000);
        assertThat(clock.millis(last)).isEqualTo(1_003_000);
    }

    @Test
    void goesOnFromWhatAnotherLeaderHasStamped() {
        clock.millis(1_001_000);
        pass(100);
        assertThat(clock.millis(1_005_000)).isEqualTo(1_005_000);
        pass(100);
        assertThat(clock.millis(1_005_000)).isEqualTo(1_005_050);
    }

    private void pass(long millis) {
        wallMillis += millis;
        nowMillis += millis;
    }
}
