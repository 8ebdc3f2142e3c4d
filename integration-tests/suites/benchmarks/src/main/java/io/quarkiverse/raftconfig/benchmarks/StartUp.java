package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.LoadedClasses;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** What packaged applications need until they are ready, each started in turn with the others. */
final class StartUp {
    private static final int RUNS = 8;
    private static final int PROPERTIES = 500;
    private static final int PACKAGES_SHOWN = 12;

    private final Path directory;
    private final List<String> jvm;
    private final Map<String, String> following;
    private final PrintStream out;
    /** Each application keeps its data from start to start. */
    private final Map<Path, Path> homes = new HashMap<>();

    /** One start. */
    private record Start(double seconds, double cpuSeconds, double residentMegabytes, double heapMegabytes) {
    }

    /** @param following the settings of a follower; empty for a cluster of one */
    StartUp(Path directory, List<String> jvm, Map<String, String> following, PrintStream out) {
        this.following = following;
        this.directory = directory;
        this.jvm = jvm;
        this.out = out;
    }

    /** @param apps the others are compared with the first */
    void compare(List<Path> apps) throws IOException {
        List<List<String>> options = apps.stream().map(app -> Load.withArchive(app, directory, jvm)).toList();
        List<SortedMap<String, Integer>> classes = new ArrayList<>();
        for (Path app : apps) {
            // This start also writes the data, and fills the page cache.
            classes.add(classes(app));
        }
        List<List<Start>> starts = apps.stream().<List<Start>> map(app -> new ArrayList<>()).toList();
        for (int run = 0; run < RUNS; run++) {
            for (int i = 0; i < apps.size(); i++) {
                starts.get(i).add(start(apps.get(i), options.get(i)));
            }
        }
        out.printf(Locale.ROOT, "medians of %d starts, and the difference to the first%n", RUNS);
        for (int i = 0; i < apps.size(); i++) {
            out.println(apps.get(i));
            print("ready, s", starts, i, Start::seconds);
            print("CPU until then, s", starts, i, Start::cpuSeconds);
            print("memory resident then, MB", starts, i, Start::residentMegabytes);
            print("live heap, MB", starts, i, Start::heapMegabytes);
            print("classes", sum(classes.get(i)), sum(classes.getFirst()));
            printPackages(classes.get(i), classes.getFirst());
        }
    }

    private SortedMap<String, Integer> classes(Path app) throws IOException {
        Path log = Files.createTempFile(Files.createDirectories(directory), "classes", ".log");
        List<String> options = new ArrayList<>(jvm);
        options.add(LoadedClasses.option(log)); // An executable does not get this option, and loads no classes.
        start(app, options);
        return LoadedClasses.byPackage(log);
    }

    private Start start(Path app, List<String> options) throws IOException {
        boolean isFirst = !homes.containsKey(app);
        if (isFirst) {
            homes.put(app, Files.createTempDirectory(Files.createDirectories(directory), "start-up"));
        }
        Path home = Objects.requireNonNull(homes.get(app));
        int port = Ports.free();
        try (var replica = new Replica("a", port, home, app.toAbsolutePath(), options, settings(port))) {
            following.forEach(replica::set);
            if (!following.isEmpty()) {
                replica.set("quarkus.raft-config.data-dir", "");
            }
            long begun = System.nanoTime();
            replica.start();
            replica.awaitReady(Cluster.START_TIMEOUT);
            double seconds = (System.nanoTime() - begun) / 1e9;
            double cpuSeconds = replica.handle().info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
            double residentMegabytes = Gauge.residentBytes(replica.handle()) / 1e6;
            if (isFirst && following.isEmpty()) {
                // An application without the HTTP API rejects these writes, and has no data.
                fill(replica);
            }
            if (Replica.isExecutable(app)) {
                return new Start(seconds, cpuSeconds, residentMegabytes, Double.NaN);
            }
            try (Gauge gauge = new Gauge(replica)) {
                return new Start(seconds, cpuSeconds, residentMegabytes, gauge.liveHeapBytes() / 1e6);
            }
        }
    }

    static void fill(Replica replica) {
        IntStream.range(0, PROPERTIES).forEach(it -> replica.put("load." + it, "x".repeat(100)));
    }

    /** Without the extension, the shop needs an address for payments. Nobody pays here. */
    static Map<String, String> settings(int port) {
        return Map.of("shop.payment.address", "http://127.0.0.1:" + port);
    }

    private void print(String what, List<List<Start>> starts, int i, ToDoubleFunction<Start> figure) {
        print(what, median(starts.get(i), figure), median(starts.getFirst(), figure));
    }

    private void print(String what, double value, double first) {
        out.printf(Locale.ROOT, "  %-26s %8.2f %+8.2f%n", what, value, value - first);
    }

    private static double median(List<Start> starts, ToDoubleFunction<Start> figure) {
        double[] sorted = starts.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static int sum(Map<String, Integer> counts) {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    private void printPackages(Map<String, Integer> classes, Map<String, Integer> first) {
        Map<String, Integer> more = new TreeMap<>(classes);
        first.forEach((name, count) -> more.merge(name, -count, Integer::sum));
        more.entrySet().stream().filter(it -> it.getValue() > 0)
                .sorted(Map.Entry.<String, Integer> comparingByValue().reversed()).limit(PACKAGES_SHOWN)
                .forEach(it -> out.printf(Locale.ROOT, "    %+5d %s%n", it.getValue(), it.getKey()));
    }
}
