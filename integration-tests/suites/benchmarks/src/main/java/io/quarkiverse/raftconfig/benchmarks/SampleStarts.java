package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * What the sample needs until its first answer: without the extension, as a follower, and as one of three members. Each starts
 * with and without the archive of classes that its build has made. The script {@code build-samples} builds them.
 */
final class SampleStarts {
    private static final Path SAMPLES = Path.of("integration-tests/suites/benchmarks/target/samples/target").toAbsolutePath();
    private static final int RUNS = 7;
    /** With the second option, the JVM fails if it can't use the archive. */
    private static final List<String> WITH_ARCHIVE = List.of("-XX:AOTCache=app.aot", "-XX:AOTMode=on");

    private final Path directory;
    private final PrintStream out;

    private record Start(double seconds, double cpuSeconds, double residentMegabytes) {
    }

    SampleStarts(Path directory, PrintStream out) {
        this.directory = directory.toAbsolutePath();
        this.out = out;
    }

    void measure(Path storeJar) throws IOException {
        try (ReadyMadeStore store = ReadyMadeStore.start(storeJar, directory.resolve("store"), 1);
                Cluster members = Cluster.of(SAMPLES.resolve("member/quarkus-run.jar"), directory.resolve("members"),
                        Cluster.SMALL_JVM, 3)) {
            store.fill("orders");
            members.start();
            Replica third = members.replicas().get(2);
            third.stop();
            Map<String, List<String>> settings = new LinkedHashMap<>();
            settings.put("plain", List.of());
            settings.put("follower",
                    List.of(option("follow", store.addresses().getFirst()), option("follow-token", store.token("orders"))));
            settings.put("member", List.of("node-id", "data-dir", "members", "peer.host", "peer.port", "peer.secret").stream()
                    .map(it -> option(it, third.setting("quarkus.raft-config." + it))).toList());
            compare(settings);
        }
    }

    private static String option(String setting, String value) {
        return "-Dquarkus.raft-config." + setting + "=" + value;
    }

    /** In turns. The first round only fills the page cache. */
    private void compare(Map<String, List<String>> settings) throws IOException {
        Map<String, List<Start>> starts = new LinkedHashMap<>();
        for (int run = 0; run <= RUNS; run++) {
            for (String role : settings.keySet()) {
                for (boolean hasArchive : List.of(false, true)) {
                    Start start = start(role, hasArchive, settings.getOrDefault(role, List.of()));
                    if (run > 0) {
                        starts.computeIfAbsent(role + (hasArchive ? ", with archive" : ""), it -> new ArrayList<>()).add(start);
                    }
                }
            }
        }
        out.printf(Locale.ROOT, "Java %d, medians of %d starts%n", Runtime.version().feature(), RUNS);
        starts.forEach((what, all) -> out.printf(Locale.ROOT, "%-24s first answer after %.2f s, CPU %.2f s, resident %.0f MB%n",
                what, median(all, Start::seconds), median(all, Start::cpuSeconds), median(all, Start::residentMegabytes)));
    }

    private Start start(String role, boolean hasArchive, List<String> settings) throws IOException {
        int port = Ports.free();
        List<String> line = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dquarkus.http.host=127.0.0.1", "-Dquarkus.http.port=" + port));
        line.addAll(hasArchive ? WITH_ARCHIVE : List.of());
        line.addAll(settings);
        line.addAll(List.of("-jar", "quarkus-run.jar"));
        Path log = Files.createDirectories(directory).resolve(role + ".log");
        long begun = System.nanoTime();
        // The archive works only in the directory in which it was made.
        Process process = new ProcessBuilder(line)
                .directory(SAMPLES.resolve(hasArchive ? role + "-with-archive" : role).toFile())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            Awaitility.await().atMost(Cluster.START_TIMEOUT).pollInterval(Duration.ofMillis(20)).ignoreExceptions()
                    .failFast("it has ended: see " + log, () -> !process.isAlive()).until(() -> answers(port));
            return new Start((System.nanoTime() - begun) / 1e9,
                    process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9,
                    Gauge.residentBytes(process.toHandle()) / 1e6);
        } finally {
            process.destroy();
            process.onExit().join();
        }
    }

    private static boolean answers(int port) throws IOException {
        var request = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + "/price").toURL().openConnection();
        return request.getResponseCode() == 200;
    }

    private static double median(List<Start> starts, ToDoubleFunction<Start> figure) {
        return starts.stream().mapToDouble(figure).sorted().toArray()[starts.size() / 2];
    }
}
