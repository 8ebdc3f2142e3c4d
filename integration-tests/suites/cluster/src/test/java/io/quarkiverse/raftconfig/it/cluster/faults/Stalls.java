package io.quarkiverse.raftconfig.it.cluster.faults;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Notices when the machine stands still. For scenarios with the default election timeout, in which a stall causes an election.
 */
final class Stalls implements AutoCloseable {

    private static final Duration SHORTEST = Duration.ofMillis(500);
    private static final int TICK_MILLIS = 20;
    private static final int ATTEMPTS = 20;

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    private long tickedAtNanos = System.nanoTime();
    private boolean hasStalled;

    private Stalls() {
        var _ = clock.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Runs {@code scenario}, and repeats it if it has failed during a stall. Any other failure counts. Assertions about safety
     * belong outside of it, because they must hold during a stall too.
     */
    static void repeatAfterStall(Runnable scenario) {
        for (int attempt = 1;; attempt++) {
            try (Stalls stalls = new Stalls()) {
                try {
                    scenario.run();
                    return;
                } catch (AssertionError e) {
                    if (!stalls.tick() || attempt == ATTEMPTS) {
                        throw e;
                    }
                    System.out.printf("attempt %d has failed during a stall, and is repeated: %s%n", attempt, e.getMessage());
                }
            }
        }
    }

    /** Returns whether there was a stall so far. */
    private synchronized boolean tick() {
        long now = System.nanoTime();
        hasStalled |= now - tickedAtNanos > SHORTEST.toNanos();
        tickedAtNanos = now;
        return hasStalled;
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
