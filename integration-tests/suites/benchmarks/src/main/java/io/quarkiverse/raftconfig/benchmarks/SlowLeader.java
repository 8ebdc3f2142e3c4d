package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * The longest time between two acknowledged writes while each fsync of the leader takes 700 ms. The client writes through
 * the two other members, and repeats nothing. A preloaded library delays the calls, so this needs Linux and a C compiler.
 */
final class SlowLeader {
    private static final int FSYNC_MILLIS = 700;
    private static final int PER_SECOND = 200;
    /** So many that no write waits for a connection, even during an election. */
    private static final int CONNECTIONS = PER_SECOND * 5;
    private static final Duration WARM_UP = Duration.ofSeconds(20);
    /** Longer than it takes to notice the disk, and to elect another leader after a timeout. */
    private static final Duration WINDOW = Duration.ofSeconds(5);
    /** The member rejects writes until its last slow commit has ended. */
    private static final Duration RECOVERY = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final Path directory;
    private final PrintStream out;
    private volatile int slow;

    /** @param cluster not started yet */
    SlowLeader(Cluster cluster, Path directory, PrintStream out) {
        this.cluster = cluster;
        this.directory = directory.toAbsolutePath();
        this.out = out;
    }

    /** Each round has a window without a fault, and one in which the disk of the leader is slow. */
    void measure(int rounds) throws IOException, InterruptedException {
        preloadLibrary();
        Subject subject = Subject.of("slow leader", cluster);
        List<Duration> undisturbed = new ArrayList<>();
        List<Duration> disturbed = new ArrayList<>();
        int handOvers = 0;
        slow = subject.leader();
        try (HttpLoad load = HttpLoad.toAll(subject, CONNECTIONS);
                PacedWrites writes = PacedWrites.start(PER_SECOND, Subject.CONNECTIONS,
                        (writer, name, value) -> write(load, writer, name, value))) {
            Load.pause(WARM_UP);
            // JVMs that have just started may reject writes at this rate.
            long failedInWarmUp = writes.failed();
            for (int round = 0; round < rounds; round++) {
                slow = subject.leader();
                undisturbed.add(longestGap(writes));
                Path slowSwitch = Files.createFile(switchOf(cluster.replicas().get(slow)));
                disturbed.add(longestGap(writes));
                Files.delete(slowSwitch);
                Load.pause(RECOVERY);
                handOvers += subject.leader() == slow ? 0 : 1;
            }
            out.println("longest gap, nothing happens:    " + new Percentiles(undisturbed));
            out.println("longest gap, the leader is slow: " + new Percentiles(disturbed));
            out.printf(Locale.ROOT, "another member led after %d of %d rounds; %d writes failed%n", handOvers, rounds,
                    writes.failed() - failedInWarmUp);
        }
    }

    private CompletionStage<?> write(HttpLoad load, int writer, String name, String value) {
        return load.write((slow + 1 + writer % 2) % Subject.NODES, name, value);
    }

    private static Duration longestGap(PacedWrites writes) {
        long from = System.nanoTime();
        Load.pause(WINDOW);
        return writes.longestGap(from, System.nanoTime());
    }

    private void preloadLibrary() throws IOException, InterruptedException {
        Path source = Files.createDirectories(directory).resolve("slow-disk.c");
        Path library = directory.resolve("slow-disk.so");
        try (InputStream original = SlowLeader.class.getResourceAsStream("/slow-disk.c")) {
            Files.write(source, Objects.requireNonNull(original).readAllBytes());
        }
        Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString()).inheritIO()
                .start();
        if (compiler.waitFor() != 0) {
            throw new IllegalStateException("cc could not compile " + source);
        }
        for (Replica replica : cluster.replicas()) {
            Files.deleteIfExists(switchOf(replica));
            replica.set("LD_PRELOAD", library.toString());
            replica.set("SLOW_DISK_MILLIS", Integer.toString(FSYNC_MILLIS));
            replica.set("SLOW_DISK_SWITCH", switchOf(replica).toString());
        }
    }

    private Path switchOf(Replica replica) {
        return directory.resolve(replica.id() + ".slow");
    }
}
