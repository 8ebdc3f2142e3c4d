package io.quarkiverse.raftconfig.benchmarks;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;

/**
 * Writes to a store that has just started, as a configuration store nearly always has: most of its code is not compiled yet.
 */
final class ColdStart {
    private static final int PER_SECOND = 50;
    private static final Duration WINDOW = Duration.ofSeconds(10);

    private final PrintStream out;

    ColdStart(PrintStream out) {
        this.out = out;
    }

    /** Sends writes to a server that does nothing, so that this program is compiled before the store has to answer. */
    static void rehearse() {
        Vertx vertx = Vertx.vertx();
        HttpServer server = vertx.createHttpServer().requestHandler(request -> request.response().end("{}"))
                .listen(0, "127.0.0.1").toCompletionStage().toCompletableFuture().join();
        try (HttpLoad load = new HttpLoad(1, List.of(server.actualPort()), HttpLoad::put)) {
            Writers.run(1, Duration.ofSeconds(2), Duration.ofSeconds(1), load::write);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    void measure(Subject subject, Duration warmUp) {
        ProcessHandle leader = subject.process(subject.leader());
        try (HttpLoad toLeader = toLeader(subject)) {
            print(subject, firstWrite(toLeader));
            print(subject, "the leader at rest: " + atRest(leader));
            try (PacedWrites writes = PacedWrites.start(PER_SECOND, 1, toLeader::write)) {
                print(subject, "seconds 0 to 10: " + paced(leader, writes));
                Load.pause(WINDOW.multipliedBy(2));
                print(subject, "seconds 30 to 40: " + paced(leader, writes));
            }
            print(subject, "warm: " + Writers.run(Subject.CONNECTIONS, warmUp, WINDOW, toLeader::write));
        }
    }

    /** Only the first writes, those of many writers, and reads, in half a minute. A JVM is still compiling at the end. */
    void measureBriefly(Subject subject) {
        ProcessHandle leader = subject.process(subject.leader());
        try (HttpLoad toLeader = toLeader(subject)) {
            print(subject, firstWrite(toLeader));
            try (PacedWrites writes = PacedWrites.start(PER_SECOND, 1, toLeader::write)) {
                print(subject, "seconds 0 to 10: " + paced(leader, writes));
            }
            print(subject,
                    "seconds 15 to 25: " + Writers.run(Subject.CONNECTIONS, WINDOW.dividedBy(2), WINDOW, toLeader::write));
        }
        try (HttpLoad reads = new HttpLoad(Subject.CONNECTIONS, List.of(subject.httpPort(subject.leader())), subject.read())) {
            print(subject, "linearizable reads: "
                    + Writers.run(Subject.CONNECTIONS, WINDOW.dividedBy(5), WINDOW.dividedBy(2), reads::write));
        }
    }

    private static HttpLoad toLeader(Subject subject) {
        return new HttpLoad(Subject.CONNECTIONS, List.of(subject.httpPort(subject.leader())), subject.request());
    }

    private static String firstWrite(HttpLoad load) {
        long begun = System.nanoTime();
        load.write(0, "load.first", "1").toCompletableFuture().join();
        return "the first write takes " + Percentiles.millis(Duration.ofNanos(System.nanoTime() - begun));
    }

    /** After the first write, so that the leader is established. */
    private static String atRest(ProcessHandle leader) {
        Duration cpu = cpu(leader);
        Load.pause(WINDOW);
        return String.format(Locale.ROOT, "%.1f %% of a core, %.0f MB resident",
                100.0 * cpu(leader).minus(cpu).toNanos() / WINDOW.toNanos(), Gauge.residentBytes(leader) / 1e6);
    }

    private static String paced(ProcessHandle leader, PacedWrites writes) {
        Duration cpu = cpu(leader);
        long from = System.nanoTime();
        Load.pause(WINDOW);
        double millis = cpu(leader).minus(cpu).toNanos() / 1e6 / (PER_SECOND * WINDOW.toSeconds());
        return String.format(Locale.ROOT, "%.1f ms of CPU a write on the leader, %s", millis,
                new Percentiles(writes.between(from, System.nanoTime()).toList()));
    }

    private static Duration cpu(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow();
    }

    private void print(Subject subject, String figures) {
        out.printf(Locale.ROOT, "%-12s %s%n", subject.name(), figures);
    }
}
