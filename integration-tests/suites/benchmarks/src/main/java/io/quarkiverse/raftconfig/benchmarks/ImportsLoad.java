package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * What a pipeline waits for when it imports the file of an application into three members of the ready-made store. etcd gets
 * the same values in transactions.
 *
 * @param others how many other applications the fuller of two stores has, each with a running follower
 */
record ImportsLoad(Path app, Path directory, int others, PrintStream out) {

    private static final List<Integer> SIZES = List.of(1_000, 10_000);
    private static final int WARM_UP_RUNS = 1;
    private static final int RUNS = 5;

    /** Makes the stored properties of one application those of {@code file}. */
    private interface Target {
        void replace(SortedMap<String, String> file);
    }

    /** The stores take turns, so a change in the speed of the machine affects all alike. */
    void measure() throws IOException {
        try (ReadyMadeStore alone = ReadyMadeStore.start(app, directory.resolve("alone"), Subject.NODES);
                ReadyMadeStore full = ReadyMadeStore.start(app, directory.resolve("full"), Subject.NODES);
                Etcd etcd = Etcd.start(Files.createTempDirectory(directory, "etcd"))) {
            ManyFollowers followers = new ManyFollowers("", full.addresses(), shown -> {
            });
            try {
                full.follow(followers, others, 1);
                int etcdLeader = etcd.leader();
                compare(new TreeMap<>(Map.of("alone", importTo(alone.leader()), "beside " + others + " applications",
                        importTo(full.leader()), "etcd", file -> etcd.putAll(etcdLeader, file))));
            } finally {
                followers.stop();
            }
        }
    }

    private static Target importTo(Replica leader) {
        return file -> ReadyMadeStore.ask(leader, "POST", "import?application=orders&mode=replace&timeout=60s",
                file.isEmpty() ? "{}"
                        : file.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue())
                                .collect(Collectors.joining("\n")),
                "If-Match", "*", "Content-Type", file.isEmpty() ? "application/json" : "text/plain");
    }

    private void compare(SortedMap<String, Target> targets) {
        SortedMap<String, List<Duration>> times = new TreeMap<>();
        for (int run = -WARM_UP_RUNS; run < RUNS; run++) {
            if (run == 0) {
                times.clear();
            }
            for (int size : SIZES) {
                targets.forEach((name, target) -> {
                    for (String what : List.of("new names", "other values")) {
                        SortedMap<String, String> file = file(size, what);
                        long begun = System.nanoTime();
                        target.replace(file);
                        times.computeIfAbsent(String.format(Locale.ROOT, "%,6d %-12s  %-24s", size, what, name),
                                it -> new ArrayList<>()).add(Duration.ofNanos(System.nanoTime() - begun));
                    }
                    target.replace(new TreeMap<>());
                });
            }
        }
        times.forEach((what, all) -> out.println(what + new Percentiles(all)));
    }

    private static SortedMap<String, String> file(int size, String mark) {
        SortedMap<String, String> file = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            file.put("orders.group-" + i / 10 + ".setting-" + i % 10, mark + " " + i + " " + "x".repeat(30));
        }
        return file;
    }
}
