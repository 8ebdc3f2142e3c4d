package io.quarkiverse.raftconfig.it.cluster.faults;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.required;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.network.Network;
import io.quarkiverse.raftconfig.it.cluster.network.RelayedReplicas;

/**
 * Faults strike three replicas, one of which has a clock that is an hour ahead, and then an hour behind. After each round, what
 * users were promised is checked.
 */
@ExtendWith(RelayedReplicas.class)
@Tag("soak")
class WrongClocksIT {
    private static final List<Duration> WRONG = List.of(Duration.ofHours(1), Duration.ofHours(-1));
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int REQUESTS = 6;

    @Test
    void promisesAreKeptWhateverAClockShows(Cluster cluster, Network network) {
        WrongClock clock = WrongClock.compiledIn(ThreeReplicas.directory(WrongClocksIT.class).resolve("clock"));
        assumeTrue(clock != null, "this test needs Linux and a C compiler (cc)");
        Duration duration = Duration.ofMinutes(Long.parseLong(required("soak.minutes"))).dividedBy(WRONG.size());
        long seed = Long.getLong("faults.seed", System.nanoTime());
        System.out.printf("wrong clocks: %s each, seed %d%n", duration, seed);
        var random = new SplittableRandom(seed);
        var faults = new ClusterFaults(cluster, network, seed);
        try (var plans = new PlansPromise(cluster, seed)) {
            List<Promise> promises = List.of(plans, new TrialsPromise());
            for (Duration ahead : WRONG) {
                // given a replica with a wrong clock
                Replica wrong = cluster.replicas().get(random.nextInt(ThreeReplicas.SIZE));
                cluster.replicas().forEach(it -> Objects.requireNonNull(clock).set(it, it == wrong ? ahead : Duration.ZERO));
                cluster.replicas().forEach(it -> {
                    it.stop();
                    cluster.start();
                });
                cluster.awaitLeader(SOON);

                // when faults strike while users make requests, then each round keeps the promises
                long end = System.nanoTime() + duration.toNanos();
                while (System.nanoTime() < end) {
                    for (int i = 0; i < REQUESTS; i++) {
                        Replica through = cluster.replicas().get(random.nextInt(ThreeReplicas.SIZE));
                        promises.forEach(it -> it.use(through));
                    }
                    List<ClusterFaults.Fault> struck = faults.strike(Duration.ofMillis(500), Duration.ofSeconds(4),
                            Duration.ofSeconds(6));
                    cluster.awaitLeader(SOON);
                    promises.forEach(it -> it.check(cluster, struck.contains(ClusterFaults.Fault.KILL_ALL)));
                    System.out.printf("clock of %s %+d s, %s: %s%n", wrong.id(), ahead.toSeconds(), struck, promises);
                }
            }
        }
    }
}
