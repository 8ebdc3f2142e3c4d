package io.quarkiverse.raftconfig.cluster.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogClockTest {
    private long wallMillis = 1_000_000;
    private long nowMillis = 5;
    private final LogClock clock = new LogClock(() -> wallMillis, () -> nowMillis);

    @Test
    void beginsAtTheWallClock() {
        assertThat(clock.millis()).isEqualTo(1_000_000);
    }

    @Test
    void goesOnFromTheNewestTimeInTheLogWhateverTheWallClockShows() {
        // given a log with a time, when that was seen by this node
        clock.saw(5_000, /* isOwn= */ false);
        pass(100);
        wallMillis += 1_000_000_000;

        // then what has passed since then is added
        assertThat(clock.millis()).isEqualTo(5_100);

        // and the time of another leader counts, whichever is ahead
        clock.saw(5_050, /* isOwn= */ false);
        assertThat(clock.millis()).isEqualTo(5_050);
        pass(10);
        assertThat(clock.millis()).isEqualTo(5_060);
    }

    @Test
    void isNotSlowedDownByTheTimeThatALeaderNeedsToCommit() {
        // given a leader that needs ten milliseconds for each entry, and stamps one after the other
        clock.saw(5_000, /* isOwn= */ false);
        for (int i = 0; i < 100; i++) {
            long stamped = clock.millis();
            pass(10);
            clock.saw(stamped, /* isOwn= */ true);
        }

        // then a second has passed
        assertThat(clock.millis()).isEqualTo(6_000);
    }

    @Test
    void leavesTheWallClockWithTheFirstEntry() {
        clock.saw(clock.millis(), /* isOwn= */ true);
        pass(10);
        wallMillis -= 900_000;
        assertThat(clock.millis()).isEqualTo(1_000_010);
    }

    private void pass(long millis) {
        wallMillis += millis;
        nowMillis += millis;
    }
}
