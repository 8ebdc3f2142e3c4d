package io.quarkiverse.raftconfig.fleet.restarts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.restarts.Departure.Stage;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder.Kind;

/** An instance stays out of the load balancer until its probes have noticed that. */
class DepartureTest {
    /** Two failed probes at a period of two seconds, and five seconds for the endpoints. */
    private final Departure departure = new Departure(9_000, 60_000);

    @Test
    void quickChecksNeedOnlyTheDrainTime() {
        drain();

        assertThat(departure.position(8_999).stage()).isEqualTo(Stage.DRAINING);
        assertThat(departure.position(9_000).stage()).isEqualTo(Stage.DRAINED);
    }

    @Test
    void slowChecksLeaveTheEndpointsTheirFiveSeconds() {
        // given checks of four seconds, so a probe that has begun and two that fail take twelve
        departure.checksTook(0, 4_000);
        drain();

        // when one later run is quick, then the slow one still counts
        departure.checksTook(1_000, 10);

        assertThat(departure.position(17_000).stage()).isEqualTo(Stage.DRAINING);
        assertThat(departure.position(25_000).stage()).isEqualTo(Stage.DRAINED);
    }

    @Test
    void checksThatBecomeSlowDuringTheDrainProlongIt() {
        drain();

        departure.checksTook(5_000, 4_000);

        assertThat(departure.position(17_000).stage()).isEqualTo(Stage.DRAINING);
    }

    @Test
    void aSlowFirstRunIsForgottenBeforeTheDeparture() {
        departure.checksTook(0, 4_000);
        departure.checksTook(0, 10);

        assertThat(departure.drainMillis()).isEqualTo(9_040);
    }

    @Test
    void aProcessThatIsNotLiveStandsAsideUntilItIsOrTheRestartHasEnded() {
        departure.standAside(0, true);
        assertThat(departure.hasLeftLoadBalancer(59_000)).isTrue();
        assertThat(departure.hasLeftLoadBalancer(60_000)).isFalse();

        departure.standAside(70_000, true);
        departure.standAside(71_000, false);
        assertThat(departure.hasLeftLoadBalancer(71_000)).isFalse();
    }

    private void drain() {
        assertThat(departure.obey(0, new ExitOrder(1, 0, Kind.CLAIM))).isTrue();
        assertThat(departure.obey(0, new ExitOrder(1, 1, Kind.DRAIN))).isTrue();
    }
}
