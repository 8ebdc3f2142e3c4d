package io.quarkiverse.raftconfig.fleet.trials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;

/** What an instance says about its requests. {@link TrafficSimulationTest} shows how often that is right. */
class RequestComparisonTest {
    private static final String PAY = "POST /pay";

    private final RequestComparison comparison = new RequestComparison(0, 100);
    private long now;

    @Test
    void theProbabilitiesAreThoseOfFishersTest() {
        assertThat(Significance.probability(3, 4, 1, 4)).isCloseTo(17 / 70.0, withinPercentage(0.01));
        assertThat(Significance.probability(12, 12, 0, 14)).isCloseTo(1 / 9_657_700.0, withinPercentage(0.01));
        assertThat(Significance.probability(1, 10, 5, 10)).isEqualTo(1);
    }

    @Test
    void anObjectionHasTheRouteAndBothNumbers() {
        observe(14, 1, PAY, 200);

        assertThat(play(12, Phase.TRYING, 1, PAY, 500).worse())
                .isEqualTo(Map.of(ObjectionKind.FAILURES, "POST /pay: 12 of 12 requests fail; before, 0 of 14"));
    }

    @Test
    void aRouteThatHasFailedBeforeIsNoObjection() {
        observe(10, 20, PAY, 500);

        assertThat(play(20, Phase.TRYING, 20, PAY, 500).worse()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = { 429, 500 })
    void quickErrorsDoNotMakeTheRepairedRequestsSlow(int status) {
        observe(10, 20, PAY, status);

        for (int second = 0; second < 20; second++) {
            for (int i = 0; i < 20; i++) {
                comparison.ended(now + 250, comparison.began(now, PAY), 200);
            }
            assertThat(play(1, Phase.TRYING, 0, PAY, 200).worse()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = { 5, 16 })
    void earlierFailuresDoNotMakeTheUsualRefusalsNew(int refusedOf20) {
        // given a route that has nearly always failed, beside a healthy one
        request(PAY, 200);
        IntStream.range(0, 200).forEach(i -> request("GET /healthy", 200));
        observe(10, 20, PAY, 500);

        for (int second = 0; second < 20; second++) {
            for (int i = 0; i < refusedOf20; i++) {
                request(PAY, 400);
            }
            assertThat(play(1, Phase.TRYING, 20 - refusedOf20, PAY, 200).worse()).isEmpty();
        }
    }

    @Test
    void newFailuresDoNotEither() {
        for (int second = 0; second < 10; second++) {
            request(PAY, 400);
            play(1, Phase.BEFORE, 9, PAY, 200);
        }
        play(1, Phase.TRYING, 0, PAY, 200);

        for (int second = 0; second < 20; second++) {
            request(PAY, 400);
            play(1, Phase.TRYING, 9, PAY, 500);
        }

        assertThat(play(1, Phase.TRYING, 9, PAY, 500).worse()).containsOnlyKeys(ObjectionKind.FAILURES);
    }

    @Test
    void aStreamCountsWhenItHasEndedAndDoesNotHangBefore() {
        observe(10, 20, PAY, 200);
        var streams = Stream.generate(() -> comparison.began(now, PAY)).limit(20).toList();
        streams.forEach(it -> comparison.responded(now, it, 200));

        assertThat(play(20, Phase.TRYING, 0, PAY, 200).worse()).isEmpty();
        assertThat(comparison.hasSeenWork()).isFalse();

        comparison.ended(now, streams.getFirst(), 200);
        assertThat(comparison.hasSeenWork()).isTrue();
    }

    @Test
    void aStreamThatHasBegunWithTheStoredValuesIsNotWork() {
        var stream = comparison.began(now, PAY);
        comparison.responded(now, stream, 200);
        observe(10, 20, PAY, 200);

        comparison.ended(now, stream, 200);

        assertThat(comparison.hasSeenWork()).isFalse();
    }

    @Test
    void aShortOutageIsNoObjectionHoweverManyRequestsItHits() {
        observe(10, 2_000, PAY, 200);

        assertThat(play(2, Phase.TRYING, 2_000, PAY, 500).worse()).isEmpty();
        assertThat(play(1, Phase.TRYING, 2_000, PAY, 200).worse()).isEmpty();
    }

    @Test
    void aRouteWithoutAnEarlierRequestIsNamedAndMayNotFail() {
        observe(10, 20, PAY, 200);

        assertThat(play(10, Phase.TRYING, 20, "GET /rare", 404).worse().get(ObjectionKind.REFUSALS)).startsWith("all routes");
        assertThat(comparison.summary())
                .isEqualTo("200 HTTP requests on 1 route (1 without an earlier request to compare with)");
        assertThat(play(10, Phase.TRYING, 1, "GET /new", 500).worse().get(ObjectionKind.FAILURES))
                .endsWith("10 of 10 requests fail; before, 0 of 200");
    }

    @Test
    void clientsThatAllHangAreNoticedThoughTheySendNothingMore() {
        play(10, Phase.BEFORE, 20, PAY, 200);
        for (int i = 0; i < 4; i++) {
            var _ = comparison.began(now + 500, PAY);
        }

        assertThat(play(7, Phase.TRYING, 0, PAY, 200).worse()).isEqualTo(
                Map.of(ObjectionKind.LATENCY, "POST /pay: 4 of 4 requests take more than 120 ms; before, 0 of 200"));
        assertThat(comparison.hasSeenWork()).isFalse();
    }

    @Test
    void soAreSomeRequestsThatHangAmongOthers() {
        observe(10, 5, PAY, 200);
        Observation last = Observation.NONE;
        for (int second = 0; second < 20; second++) {
            var _ = List.of(comparison.began(now, PAY), comparison.began(now, PAY));
            last = play(1, Phase.TRYING, 3, PAY, 200);
        }

        assertThat(last.worse().get(ObjectionKind.LATENCY)).contains("requests hang; before, 0 of 50");
    }

    @Test
    void aShareThatHasOnlyBeenLuckyBeforeIsNoObjection() {
        for (int second = 0; second < 10; second++) {
            request(PAY, second % 3 == 0 ? 500 : 200);
            play(1, Phase.BEFORE, 12, PAY, 200);
        }
        play(1, Phase.TRYING, 0, PAY, 200);

        for (int second = 0; second < 9; second++) {
            request(PAY, 500);
            request(PAY, 500);
            assertThat(play(1, Phase.TRYING, 11, PAY, 200).worse()).isEmpty();
        }
    }

    @Test
    void refusalsAreNoticedIfTheTrafficBeginsOnlyWithTheTrial() {
        observe(10, 0, PAY, 200);

        assertThat(play(6, Phase.TRYING, 20, PAY, 429).worse()).containsOnlyKeys(ObjectionKind.REFUSALS);
        assertThat(comparison.hasSeenWork()).isFalse();
    }

    @Test
    void aDelayIsNoticedThoughTheTrafficHasRisenForGood() {
        observe(10, 5, PAY, 200);
        Observation last = Observation.NONE;
        for (int second = 0; second < 11; second++) {
            for (int i = 0; i < 50; i++) {
                comparison.ended(now + 900, comparison.began(now, PAY), 200);
            }
            last = play(1, Phase.TRYING, 0, PAY, 200);
        }

        assertThat(last.worse()).containsOnlyKeys(ObjectionKind.LATENCY);
    }

    @Test
    void aServiceThatFailsHalfOfTheTimeIsNoticed() {
        observe(10, 20, PAY, 200);
        for (int cycle = 0; cycle < 4; cycle++) {
            play(2, Phase.TRYING, 20, PAY, 500);
            play(2, Phase.TRYING, 20, PAY, 200);
        }

        assertThat(play(2, Phase.TRYING, 20, PAY, 500).worse()).containsOnlyKeys(ObjectionKind.FAILURES);
    }

    @Test
    void longPollsDoNotHang() {
        for (int second = 0; second < 40; second++) {
            var _ = comparison.began(now, "GET /poll");
            assertThat(play(1, second < 10 ? Phase.BEFORE : Phase.TRYING, 1, PAY, 200).worse()).isEmpty();
        }
    }

    @Test
    void strangersAreNoWork() {
        observe(10, 1, PAY, 200);

        assertThat(play(10, Phase.TRYING, 100, RequestComparison.OTHER_ROUTES, 404).worse()).isEmpty();
        assertThat(comparison.summary()).isEqualTo("0 HTTP requests");
        play(1, Phase.TRYING, 1, PAY, 401);
        assertThat(comparison.hasSeenWork()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = { 404, 429, 500 })
    void aBurstWithoutASuccessIsNotWork(int status) {
        observe(10, 1, PAY, 200);

        play(1, Phase.TRYING, 100, PAY, status);

        assertThat(play(20, Phase.TRYING, 0, PAY, 200).worse()).isEmpty();
        assertThat(comparison.hasSeenWork()).isFalse();
        assertThat(comparison.summary()).isEqualTo("100 HTTP requests on 1 route (none has succeeded)");
    }

    @Test
    void failuresAreWorkOnceTheyAreAnObjectionThatTheWriterCouldAccept() {
        observe(10, 20, PAY, 200);

        assertThat(play(3, Phase.TRYING, 20, PAY, 500).worse()).containsOnlyKeys(ObjectionKind.FAILURES);
        assertThat(comparison.hasSeenWork()).isTrue();
    }

    @Test
    void soAreTheUsualRefusalsOfARoute() {
        observe(10, 1, PAY, 404);

        play(1, Phase.TRYING, 1, PAY, 404);

        assertThat(comparison.hasSeenWork()).isTrue();
    }

    @Test
    void itSaysIfTheRequestsWereTooFew() {
        observe(10, 2, PAY, 200);

        assertThat(play(16, Phase.TRYING, 2, PAY, 200).evidence().conclusive()).isZero();
        assertThat(comparison.summary())
                .isEqualTo("32 HTTP requests on 1 route (too few to notice anything but a total failure)");
    }

    @Test
    void anyNumberOfRoutesIsCountedInBoundedMemory() {
        observe(10, 20, PAY, 200);
        for (int i = 0; i < 10_000; i++) {
            request("GET /" + i, 200);
        }

        var evidence = play(1, Phase.TRYING, 1, PAY, 200).evidence();

        assertThat(evidence.routes()).isEqualTo(RequestComparison.ROUTES_MAX + 1);
        assertThat(evidence.during().requests()).isEqualTo(10_001);
    }

    /** Until the instance gets the values. */
    private void observe(int seconds, int perSecond, String route, int status) {
        play(seconds, Phase.BEFORE, perSecond, route, status);
        play(1, Phase.TRYING, 0, route, status);
    }

    private Observation play(int seconds, Phase phase, int perSecond, String route, int status) {
        Observation last = Observation.NONE;
        for (int second = 0; second < seconds; second++) {
            for (int i = 0; i < perSecond; i++) {
                request(route, status);
            }
            now += 1_000;
            last = comparison.sample(now, phase);
        }
        return last;
    }

    private void request(String route, int status) {
        comparison.ended(now + 5, comparison.began(now, route), status);
    }
}
