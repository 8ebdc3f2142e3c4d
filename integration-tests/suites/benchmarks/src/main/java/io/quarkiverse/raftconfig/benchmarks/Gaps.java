package io.quarkiverse.raftconfig.benchmarks;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

import io.quarkiverse.raftconfig.it.cluster.Percentiles;

/**
 * The longest times between two acknowledged writes, while nothing happens and while nodes stop, are killed and start. The
 * client writes through all nodes that are ready, in turn, and repeats a write through the next one if a node fails.
 */
final class Gaps implements AutoCloseable {
    private static final int PER_SECOND = 200;
    private static final int ROUNDS = 5;
    private static final int TRIES_MAX = 100;
    /** So many that those which wait for a lost write are not missed: etcd answers it after seven seconds. */
    private static final int CONNECTIONS = PER_SECOND * 10;
    private static final Duration WINDOW = Duration.ofSeconds(10);
    /** Longer than any fail-over that is to be compared. */
    private static final Duration AFTERMATH = Duration.ofSeconds(2);

    private final Subject subject;
    private final HttpLoad load;
    private final PrintStream out;
    private final List<Integer> ready = new CopyOnWriteArrayList<>();
    private final Map<String, List<Duration>> gaps = new TreeMap<>();
    private final List<Duration> starts = new ArrayList<>();

    Gaps(Subject subject, PrintStream out) {
        this.subject = subject;
        this.out = out;
        this.load = HttpLoad.toAll(subject, CONNECTIONS);
        for (int node = 0; node < Subject.NODES; node++) {
            ready.add(node);
        }
    }

    /** In each round, every node is restarted, and the leader is killed. */
    void measure() {
        try (PacedWrites writes = PacedWrites.start(PER_SECOND, Subject.CONNECTIONS, this::write)) {
            Load.pause(WINDOW); // Until the code of the followers is compiled.
            measure(writes, "nothing happens", () -> Load.pause(WINDOW));
            for (int round = 0; round < ROUNDS; round++) {
                measure(writes, "rolling restart", () -> restartEach(writes));
                int leader = subject.leader();
                measure(writes, "kill -9 of the leader", () -> {
                    subject.kill(leader);
                    ready.remove(/* element */ (Integer) leader);
                    Load.pause(AFTERMATH);
                });
                start(leader);
            }
            gaps.forEach((when, durations) -> out.printf(Locale.ROOT, "%-12s longest gap, %s: %s%n", subject.name(), when,
                    new Percentiles(durations)));
            out.printf(Locale.ROOT, "%-12s a node is ready again after %s%n", subject.name(), new Percentiles(starts));
            out.printf(Locale.ROOT, "%-12s %d writes failed%n", subject.name(), writes.failed());
        }
    }

    private void restartEach(PacedWrites writes) {
        for (int i = 0; i < Subject.NODES; i++) {
            int node = i;
            boolean leads = subject.leader() == node;
            measure(writes, leads ? "the leader stops" : "a follower stops", () -> {
                subject.stop(node);
                ready.remove(/* element */ (Integer) node);
                Load.pause(AFTERMATH);
            });
            measure(writes, "a node starts", () -> start(node));
        }
    }

    private void start(int node) {
        long begun = System.nanoTime();
        subject.start(node);
        starts.add(Duration.ofNanos(System.nanoTime() - begun));
        ready.add(node);
        Load.pause(AFTERMATH);
    }

    private void measure(PacedWrites writes, String when, Runnable what) {
        long from = System.nanoTime();
        what.run();
        gaps.computeIfAbsent(when, key -> new ArrayList<>()).add(writes.longestGap(from, System.nanoTime()));
    }

    private CompletionStage<?> write(int writer, String name, String value) {
        return write(writer, name, value, 1);
    }

    private CompletionStage<?> write(int writer, String name, String value, int tries) {
        List<Integer> through = List.copyOf(ready);
        CompletionStage<?> written = load.write(through.get((writer + tries) % through.size()), name, value);
        return tries == TRIES_MAX ? written
                : written.<Object> thenApply(done -> done)
                        .exceptionallyCompose(failure -> write(writer, name, value, tries + 1).thenApply(done -> done));
    }

    @Override
    public void close() {
        load.close();
    }
}
