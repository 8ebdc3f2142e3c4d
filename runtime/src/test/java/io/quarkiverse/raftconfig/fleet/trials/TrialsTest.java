package io.quarkiverse.raftconfig.fleet.trials;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SortedMap;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.sim.NewSeed;

/**
 * Runs trials among members and followers that fail, in one thread and virtual time. {@link Instance} and {@link Experiment}
 * check after each event what must always hold.
 * <p>
 * {@code -Dtrial.first} chooses other seeds, and {@code -Dtrial.seeds} how many.
 */
class TrialsTest {
    private static final int SEEDS = 60;

    @Test
    void onlyWhatAllAgreeToIsWritten() {
        long first = Long.getLong("trial.first", 1);
        long count = Long.getLong("trial.seeds", SEEDS);
        SortedMap<String, Long> counts = new TreeMap<>();
        for (long seed = first; seed < first + count; seed++) {
            run(seed).forEach((what, times) -> counts.merge(what, times, Long::sum));
        }
        System.out.println(count + " seeds: " + counts);
        assertThat(counts).containsKeys("written", "OBJECTED", "LOST", "BUSY", "UNJUDGED", "NOBODY", "overtaken",
                "overtaken at the end",
                "taken back", "no leader", "coordinators lost", "crashes", "pauses", "new leaders");
    }

    @Test
    @Tag("core")
    void theSameHoldsWithNewSeeds(@NewSeed int first) {
        for (long seed = first; seed < first + SEEDS; seed++) {
            run(seed);
        }
    }

    /** Each seed has a calm or a rough world, small or with many followers. */
    private static SortedMap<String, Long> run(long seed) {
        World world = new World(seed, seed % 3 == 0 ? 40 : (int) (seed % 7));
        int calm = seed % 2 == 0 ? 400 : 40;
        for (long end = world.now() + 120_000; world.now() < end;) {
            world.time.passMillis(100);
            Instance member = world.members.get(world.random.nextInt(3));
            boolean isFirst = world.experiments.stream().allMatch(Experiment::isOver);
            if (member.isUp && world.random.nextInt(isFirst ? 50 : 1_000) == 0) {
                new Experiment(member);
            }
            if (world.random.nextInt(calm) == 0) {
                world.disturb();
            }
        }
        return world.counts;
    }

    /** Among them are the coordinator, other members, their followers, and the followers of those. */
    @ParameterizedTest
    @ValueSource(ints = { 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14 })
    void theOnlyInstanceWithTrafficTriesTheValueFirst(int number) {
        World world = new World(2, 12);
        Instance busy = world.instances.get(number);
        busy.hasTraffic = true;

        Experiment experiment = new Experiment(world.members.get(1));
        while (!experiment.isOver()
                && world.instances.stream().noneMatch(it -> it.build.equals(busy.build) && it.tries != null)) {
            world.time.passMillis(10);
        }

        assertThat(busy.tries).isSameAs(experiment);
    }
}
