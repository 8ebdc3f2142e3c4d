package io.quarkiverse.raftconfig.fleet.restarts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.restarts.RestartStep.State;
import io.quarkiverse.raftconfig.fleet.restarts.SimulatedService.Slot;

/** Seeded restarts. {@link SimulatedService} checks each exit, and {@link SimulatedCaller} each result. */
class RestartSimulationTest {

    private static final int FIRST = Integer.getInteger("exits.first", 0);
    private static final int SEEDS = Integer.getInteger("exits.seeds", 500);

    @Test
    void aGoodValueReachesAllInstancesAndEachRestartsOnce() {
        forEachSeed(random -> {
            // given one or two operators
            SimulatedService service = service(random, false);
            List<SimulatedCaller> callers = callers(service, 1 + random.nextInt(2));

            // when nothing fails but messages
            service.run();

            // then
            assertThat(service.select(Slot::isOutdated)).isEmpty();
            assertThat(service.exits).isEqualTo(service.select(Slot::isOfService).size());
            assertThat(callers).extracting(RestartSimulationTest::stateOf).contains(State.DONE);
        });
    }

    @Test
    void aValueThatStopsTheStartReachesOneInstance() {
        forEachSeed(random -> {
            SimulatedService service = service(random, true);
            SimulatedCaller caller = callers(service, 1).get(0);

            service.run();

            assertThat(service.exits).isEqualTo(1);
            assertThat(stateOf(caller)).isEqualTo(State.FAILED);
            assertThat(Objects.requireNonNull(caller.result).isFirstFailure()).isTrue();
        });
    }

    @Test
    void noRestartTakesTheMajorityOrTheLastReadyInstanceWhateverElseHappens() {
        Map<State, Integer> results = new EnumMap<>(State.class);
        forEachSeed(random -> {
            // given two operators, kills, partitions, failing checks, changes of the leader, and often a rolling update
            SimulatedService service = service(random, random.nextInt(4) == 0);
            List<SimulatedCaller> callers = callers(service, 2);
            for (int i = random.nextInt(8); i > 0; i--) {
                service.after(random.nextInt(random.nextBoolean() ? 15_000 : 120_000), service::injectFault);
            }
            if (random.nextBoolean()) {
                service.after(random.nextInt(60_000), () -> service.rollOut(200));
            }

            // when
            service.run();

            // then no instance stays out of the load balancer
            service.now += SimulatedService.DRAIN_MILLIS + SimulatedService.ORDER_MILLIS + 1;
            assertThat(service.select(it -> it.departure.hasLeftLoadBalancer(service.now))).isEmpty();
            callers.stream().map(it -> it.result).filter(Objects::nonNull)
                    .forEach(it -> results.merge(it.state(), 1, Integer::sum));
        });

        // and most restarts of good values succeed all the same
        assertThat(results.get(State.DONE)).as("%s", results).isGreaterThan(SEEDS);
    }

    private static SimulatedService service(Random random, boolean isValueBad) {
        // With two followers, the last ready instance is most often at stake.
        int followers = List.of(0, 0, 2, 3 + random.nextInt(10)).get(random.nextInt(4));
        return new SimulatedService(random, 3 + 2 * random.nextInt(2), followers, isValueBad);
    }

    /** A second one often begins at the same moment as the first. */
    private static List<SimulatedCaller> callers(SimulatedService service, int count) {
        List<SimulatedCaller> callers = Stream.generate(() -> new SimulatedCaller(service)).limit(count).toList();
        service.after(0, callers.get(0)::begin);
        callers.stream().skip(1)
                .forEach(it -> service.after(service.random.nextInt(service.random.nextBoolean() ? 300 : 40_000), it::begin));
        return callers;
    }

    private static State stateOf(SimulatedCaller caller) {
        return Objects.requireNonNull(caller.result).state();
    }

    private static void forEachSeed(Consumer<Random> run) {
        for (int seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                // The first numbers of neighbouring seeds would be alike.
                run.accept(new Random(new Random(seed).nextLong()));
            } catch (AssertionError e) {
                throw new AssertionError("-Dexits.first=" + seed + " -Dexits.seeds=1: " + e.getMessage(), e);
            }
        }
    }
}
