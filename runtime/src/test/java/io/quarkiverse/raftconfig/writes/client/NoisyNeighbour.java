package io.quarkiverse.raftconfig.writes.client;

import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteSchedule;

/** The team of orders, which does at random all that its rights allow, and never waits for a result. */
final class NoisyNeighbour {
    /** The failures that show that it has reached a limit. */
    final Set<String> limitsReached = new TreeSet<>();

    private final TeamStore store;
    private final SplittableRandom random;

    NoisyNeighbour(TeamStore store, long seed) {
        this.store = store;
        this.random = new SplittableRandom(seed);
        store.hangsAt = request -> request.names().anyMatch(name -> name.contains("slow"));
        act();
    }

    private void act() {
        store.cluster.time().schedule(random.nextLong(50_000), this::act);
        if (!store.cluster.running().contains(TeamStore.STORE)) {
            return;
        }
        switch (random.nextInt(40)) {
            case 0 -> watch();
            case 1 -> send(put("tried", 1).tried(TeamStore.trial(600)));
            case 2 -> send(put("slow" + random.nextInt(20), 1)
                    .scheduled(new WriteSchedule(PlannedTime.after(Duration.ofSeconds(1)), null, null, null)));
            case 3, 4, 5, 6 -> send(put("large" + random.nextInt(60), random.nextInt(8) == 0 ? 1 : 1_500));
            case 7, 8, 9 -> send(put("large", 1_500));
            default -> send(random.nextBoolean() ? put("x", 1) : withKey(put("x", 1)));
        }
    }

    private static Write put(String name, int length) {
        return TeamStore.put("olga", "%orders." + name, "x".repeat(length));
    }

    private Write withKey(Write write) {
        return TestWrites.change(write.transaction().withKey(StampedCommand.keyOf("olga", "key" + random.nextLong())),
                write.timeout());
    }

    private void send(Write write) {
        var _ = store.send(write).whenComplete((done, failure) -> note(failure));
    }

    private void watch() {
        try {
            store.client().open(WatchParameters.withSnapshot("%orders.", ReadOptions.LOCAL),
                    new SharedPermits.Account(Set.of("olga"), false));
        } catch (LimitExceeded e) {
            note(e);
        }
    }

    private void note(@Nullable Throwable failure) {
        Stream.of("limits.application-size", "limits.watches", "idempotency.keys", "another trial")
                .filter(String.valueOf(failure)::contains).forEach(limitsReached::add);
    }
}
