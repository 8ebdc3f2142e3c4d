package io.quarkiverse.raftconfig.fleet.restarts;

import static io.quarkiverse.raftconfig.fleet.restarts.SimulatedStore.SIGN;
import static io.quarkiverse.raftconfig.fleet.restarts.SimulatedStore.ZONE;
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
            SimulatedService service = service(random);
            service.write(ZONE, "good");
            runJobs(service);
            List<SimulatedCaller> callers = callers(service, 1 + random.nextInt(2));

            // when nothing fails but messages and jobs
            service.run();

            // then
            assertThat(service.select(Slot::isOutdated)).isEmpty();
            assertThat(service.exits).isEqualTo(service.select(Slot::isOfService).size());
            assertThat(callers).extracting(RestartSimulationTest::stateOf).contains(State.DONE);
        });
    }

    @Test
    void aValueThatFailsWithinTheTimeOfAGoodStartReachesOneInstance() {
        forEachSeed(random -> {
            // given a bad value, and jobs that succeed or fail with it
            SimulatedService service = service(random);
            service.hasRunMethod = random.nextBoolean();
            service.write(ZONE, service.anyBadValue());
            runJobs(service);
            SimulatedCaller first = callers(service, 1).getFirst();

            // when the value is not undone, and somebody asks again, often after an unrelated write
            SimulatedCaller second = new SimulatedCaller(service);
            first.afterResult = () -> service.after(random.nextInt(60_000), () -> {
                if (random.nextBoolean()) {
                    service.write(SIGN, "unrelated");
                }
                second.begin();
            });
            service.run();

            // then
            assertThat(service.reachedByBadValue).hasSize(1);
            assertThat(stateOf(first)).isEqualTo(State.FAILED);
            assertThat(first.wouldUndo()).as("%s", first.result).isTrue();
            assertThat(stateOf(second)).isIn(State.FAILED, State.TIMED_OUT);
        });
    }

    @Test
    void noHealthyInstanceIsEndedWhileAnotherFailsToStartWithTheValue() {
        forEachSeed(random -> {
            // given an instance that got a bad value without a restart
            SimulatedService service = service(random);
            service.hasRunMethod = random.nextBoolean();
            service.write(ZONE, "stops-start");
            service.anyOf(service.select(Slot::isOfService)).replace();
            runJobs(service);

            // when
            SimulatedCaller caller = new SimulatedCaller(service);
            service.after(30_000, caller::begin);
            service.run();

            // then
            assertThat(service.exits).isZero();
            assertThat(stateOf(caller)).isEqualTo(State.FAILED);
            assertThat(caller.wouldUndo()).isFalse();
        });
    }

    @Test
    void aGoodValueReachesAServiceThatIsNotLiveForItsFirst45Seconds() {
        forEachSeed(random -> {
            SimulatedService service = service(random);
            service.warmUpMillis = 45_000;
            service.write(ZONE, "good");
            SimulatedCaller caller = callers(service, 1).getFirst();

            service.run();

            assertThat(stateOf(caller)).as("%s", caller.result).isEqualTo(State.DONE);
        });
    }

    @Test
    void noGoodWriteIsUndoneWhileAnotherCauseIsKnown() {
        Map<State, Integer> results = new EnumMap<>(State.class);
        forEachSeed(random -> {
            // given a live value with which no instance starts, or an instance that has failed by itself
            SimulatedService service = service(random);
            service.hasRunMethod = random.nextBoolean();
            if (random.nextBoolean()) {
                service.write(SIGN, service.anyBadValue());
            } else {
                Slot failing = service.anyOf(service.select(Slot::isOfService));
                failing.ownFault = service.anyBadValue();
                failing.replace();
            }
            runJobs(service);

            // when a good value follows
            SimulatedCaller caller = new SimulatedCaller(service);
            service.after(60_000, () -> {
                service.write(ZONE, "good");
                caller.begin();
            });
            service.run();

            // then
            assertThat(caller.wouldUndo()).isFalse();
            results.merge(stateOf(caller), 1, Integer::sum);
        });
        assertThat(results.get(State.FAILED)).as("%s", results).isGreaterThan(SEEDS / 2);
    }

    @Test
    void afterWritesAndRestoresDoneMeansThatAllInstancesUseTheStoredValues() {
        forEachSeed(random -> {
            // given a write, a return to the earlier value, or a restore during a restart
            SimulatedService service = service(random);
            service.write(ZONE, "good");
            callers(service, 1);
            service.after(random.nextInt(120_000), List.<Runnable> of(() -> service.write(ZONE, "other"),
                    () -> service.write(ZONE, "zone-2"), service::restore).get(random.nextInt(3)));
            service.run();

            // when somebody asks again
            callers(service, 1);
            service.run();

            // then
            assertThat(service.select(Slot::isOutdated)).isEmpty();
        });
    }

    @Test
    void noRestartTakesTheMajorityOrTheLastReadyInstanceWhateverElseHappens() {
        Map<State, Integer> results = new EnumMap<>(State.class);
        forEachSeed(random -> {
            // given two operators, kills, partitions, failing checks, changes of the leader, and often a rolling update
            SimulatedService service = service(random);
            boolean isValueBad = random.nextInt(4) == 0;
            service.write(ZONE, isValueBad ? service.anyBadValue() : "good");
            runJobs(service);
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
            assertThat(callers).noneMatch(it -> !isValueBad && it.result != null && it.result.state() == State.FAILED);
            callers.stream().map(it -> it.result).filter(Objects::nonNull)
                    .forEach(it -> results.merge(it.state(), 1, Integer::sum));
        });

        // and most restarts of good values succeed all the same
        assertThat(results.get(State.DONE)).as("%s", results).isGreaterThan(SEEDS);
    }

    private static void runJobs(SimulatedService service) {
        for (int i = service.random.nextInt(5); i > 0; i--) {
            service.after(service.random.nextInt(120_000), service::runJob);
        }
    }

    private static SimulatedService service(Random random) {
        // With two followers, the last ready instance is most often at stake.
        int followers = List.of(0, 0, 2, 3 + random.nextInt(10)).get(random.nextInt(4));
        return new SimulatedService(random, 3 + 2 * random.nextInt(2), followers);
    }

    /** A second one often begins at the same moment as the first. */
    private static List<SimulatedCaller> callers(SimulatedService service, int count) {
        List<SimulatedCaller> callers = Stream.generate(() -> new SimulatedCaller(service)).limit(count).toList();
        service.after(0, callers.getFirst()::begin);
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
