package io.quarkiverse.raftconfig.benchmarks;

import static io.quarkiverse.raftconfig.benchmarks.ReadyMadeStore.nameOf;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.vertx.core.buffer.Buffer;

/**
 * Followers with tokens of their own, in the ready-made store.
 *
 * @param jvm the options of the measured services
 * @param applications how many there are, with 100 properties each
 */
record TokensLoad(Path storeJar, Path directory, List<String> jvm, int applications, PrintStream out) {

    private static final int STARTS = 7;
    private static final int INSTANCES = 5;
    private static final int NEW_NAMES_PER_SECOND = 10;
    private static final int WRITES_PER_SECOND = 20;
    /** With a few thousand, the JIT compilers still use a quarter of two cores. These also fill the history. */
    private static final int WARM_UP_WRITES = 20_000;
    private static final int WARM_UP_WRITERS = 10;
    private static final Duration MEASURED = Duration.ofSeconds(30);

    private record Start(double cpuSeconds, double heapMegabytes) {
    }

    /** One service follows a store that has only its properties, and another one a full store. They start in turns. */
    void compareWithAndWithoutOthers(Path serviceJar) throws IOException {
        try (ReadyMadeStore empty = store("alone", 1);
                ReadyMadeStore full = store("with-others", 1);
                Replica alone = service(serviceJar, empty, "service-alone");
                Replica withOthers = service(serviceJar, full, "service-with-others")) {
            IntStream.range(0, applications).forEach(number -> full.fill(nameOf(number)));
            List<Start> startsAlone = new ArrayList<>();
            List<Start> startsWithOthers = new ArrayList<>();
            for (int run = 0; run < STARTS; run++) {
                startsAlone.add(measureStart(alone));
                startsWithOthers.add(measureStart(withOthers));
            }
            out.printf(Locale.ROOT, "%-62s %8s %16s%n", "one follower", "alone", "with " + applications + " others");
            print("CPU of its start, s", median(startsAlone, Start::cpuSeconds), median(startsWithOthers, Start::cpuSeconds));
            print("live heap, MB", median(startsAlone, Start::heapMegabytes), median(startsWithOthers, Start::heapMegabytes));
            compareWhileANeighbourWrites(full, alone, withOthers);
        }
    }

    private void compareWhileANeighbourWrites(ReadyMadeStore full, Replica alone, Replica withOthers) {
        List<Replica> both = List.of(alone, withOthers);
        both.forEach(Replica::start);
        both.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        AtomicInteger names = new AtomicInteger();
        try (HttpLoad http = ReadyMadeStore.http(WRITES_PER_SECOND, full.members());
                PacedWrites writes = PacedWrites.start(NEW_NAMES_PER_SECOND, 1,
                        (writer, name, value) -> http.write(writer, "%25app-0.new-" + names.incrementAndGet(), value))) {
            Load.pause(MEASURED);
            List<Double> before = both.stream().map(TokensLoad::cpuSeconds).toList();
            Load.pause(MEASURED);
            print("CPU in a second, ms, while a neighbour adds 10 names a second",
                    (cpuSeconds(alone) - before.get(0)) * 1_000 / MEASURED.toSeconds(),
                    (cpuSeconds(withOthers) - before.get(1)) * 1_000 / MEASURED.toSeconds());
            out.println(writes.failed() + " writes failed");
        }
    }

    /** All followers run in this process, and accept each value at once. */
    void measureArrivals() throws IOException {
        Queue<Shown> shown = new ConcurrentLinkedQueue<>();
        Map<Long, Long> sentAtMicros = new ConcurrentHashMap<>();
        try (ReadyMadeStore store = store("three", 3);
                HttpLoad http = ReadyMadeStore.http(WRITES_PER_SECOND, store.members())) {
            ManyFollowers followers = new ManyFollowers("", store.addresses(),
                    shown::add);
            try {
                store.follow(followers, applications, INSTANCES);
                warmUp(http);
                shown.clear();
                AtomicInteger turn = new AtomicInteger();
                try (PacedWrites writes = PacedWrites.start(WRITES_PER_SECOND, 3, (writer, name, value) -> {
                    long sent = Shown.nowMicros();
                    return http.write(writer, "%25" + nameOf(turn.incrementAndGet() % applications) + ".load.0", value)
                            .thenAccept(body -> sentAtMicros.put(((Buffer) body).toJsonObject().getLong("revision"), sent));
                })) {
                    Load.pause(MEASURED);
                    long from = Shown.nowMicros();
                    Load.pause(MEASURED.plusSeconds(5));
                    printArrivals(shown, sentAtMicros, from);
                    out.println(writes.failed() + " writes failed");
                }
                for (Replica member : store.members()) {
                    try (Gauge gauge = new Gauge(member)) {
                        out.printf(Locale.ROOT, "live heap of member %s: %.0f MB%n", member, gauge.liveHeapBytes() / 1e6);
                    }
                }
            } finally {
                followers.stop();
            }
        }
    }

    private void warmUp(HttpLoad http) {
        for (int first = 0; first < WARM_UP_WRITES; first += WARM_UP_WRITERS) {
            IntStream.range(first, first + WARM_UP_WRITERS)
                    .mapToObj(
                            it -> http.write(it % WARM_UP_WRITERS, "%25" + nameOf(it % applications) + ".load.0", "warm " + it))
                    .toList().forEach(write -> write.toCompletableFuture().join());
        }
    }

    private void printArrivals(Queue<Shown> shown, Map<Long, Long> sentAtMicros, long fromMicros) {
        Map<Long, Long> measured = new HashMap<>(sentAtMicros);
        measured.values().removeIf(sent -> sent < fromMicros || sent >= fromMicros + MEASURED.toNanos() / 1_000);
        List<Duration> times = shown.stream().filter(it -> measured.containsKey(it.revision()))
                .map(it -> Duration.ofNanos(1_000 * (it.atMicros() - Objects.requireNonNull(measured.get(it.revision())))))
                .toList();
        out.printf(Locale.ROOT, "%d followers: %d writes woke %d of them. From the request to the follower: %s%n",
                applications * INSTANCES, measured.size(), times.size(), new Percentiles(times));
    }

    private ReadyMadeStore store(String name, int members) {
        return ReadyMadeStore.start(storeJar, directory.resolve(name), members);
    }

    private Replica service(Path jar, ReadyMadeStore store, String id) {
        store.fill("orders");
        Replica service = new Replica(id, Ports.free(), directory.resolve(id), jar, jvm,
                Map.of("quarkus.raft-config.follow", store.addresses().getFirst(), "QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN",
                        store.token("orders")));
        service.set("quarkus.raft-config.data-dir", "");
        return service;
    }

    private static Start measureStart(Replica service) throws IOException {
        service.start();
        service.awaitReady(Cluster.START_TIMEOUT);
        double cpuSeconds = cpuSeconds(service);
        try (Gauge gauge = new Gauge(service)) {
            return new Start(cpuSeconds, gauge.liveHeapBytes() / 1e6);
        } finally {
            service.kill();
        }
    }

    private static double cpuSeconds(Replica process) {
        return process.handle().info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    private static double median(List<Start> starts, ToDoubleFunction<Start> figure) {
        return starts.stream().mapToDouble(figure).sorted().toArray()[starts.size() / 2];
    }

    private void print(String what, double alone, double withOthers) {
        out.printf(Locale.ROOT, "%-62s %8.2f %16.2f%n", what, alone, withOthers);
    }
}
