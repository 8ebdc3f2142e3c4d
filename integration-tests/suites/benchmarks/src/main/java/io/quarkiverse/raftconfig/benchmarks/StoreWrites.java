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
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.it.cluster.Replica;

/** Compares builds of the ready-made store: 64 connections log in, and write values of 100 bytes as fast as they can. */
record StoreWrites(Path directory, PrintStream out) {

    private static final int ROUNDS = 3;
    /** How many properties the larger write sets. */
    private static final int AT_ONCE = 16;
    private static final Duration WARM_UP = Duration.ofSeconds(15);
    private static final Duration MEASURED = Duration.ofSeconds(10);

    /** The builds and etcd take turns, each with three members. A jar also runs as one member, to count allocations. */
    void compare(List<Path> apps) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            for (Path app : apps) {
                if (!Replica.isExecutable(app)) {
                    measureOne(app);
                }
                measureThree(app);
            }
            if (Etcd.isInstalled()) {
                measureEtcd();
            }
        }
    }

    private void measureOne(Path jar) throws IOException {
        try (ReadyMadeStore store = ReadyMadeStore.start(jar, directory, 1);
                HttpLoad http = ReadyMadeStore.http(Subject.CONNECTIONS, store.members());
                Gauge gauge = new Gauge(store.leader())) {
            write(http, WARM_UP);
            long before = gauge.allocatedBytes();
            Writers.Result result = write(http, MEASURED);
            out.printf(Locale.ROOT, "%s, one member%n   1 property   %s   %.0f KB allocated for a write%n", jar, result,
                    (gauge.allocatedBytes() - before) / 1e3 / result.count());
        }
    }

    private void measureThree(Path app) {
        out.println(app + ", three members");
        try (ReadyMadeStore store = ReadyMadeStore.start(app, directory, Subject.NODES)) {
            Replica leader = store.leader();
            measure(store.members().stream().map(Replica::handle).toList(), store.members().indexOf(leader), leader.httpPort(),
                    ReadyMadeStore::put,
                    (client, port, name, value) -> ReadyMadeStore.patch(client, port, several(name, value)));
        }
    }

    private void measureEtcd() throws IOException {
        out.println("etcd, three members");
        try (Subject etcd = Etcd.start(Files.createTempDirectory(directory, "etcd"))) {
            int leader = etcd.leader();
            measure(IntStream.range(0, Subject.NODES).mapToObj(etcd::process).toList(), leader, etcd.httpPort(leader),
                    etcd.request(),
                    (client, port, name, value) -> Etcd.transaction(client, port, several(name, value).entrySet()));
        }
    }

    private static Map<String, String> several(String prefix, String value) {
        return IntStream.range(0, AT_ONCE).boxed().collect(Collectors.toMap(it -> prefix + ".part-" + it, it -> value));
    }

    private void measure(List<ProcessHandle> members, int leader, int port, HttpLoad.Request one, HttpLoad.Request several) {
        out.println("   1 property   " + measure(members, leader, port, one));
        out.println("  " + AT_ONCE + " properties " + measure(members, leader, port, several));
    }

    private static String measure(List<ProcessHandle> members, int leader, int port, HttpLoad.Request request) {
        try (HttpLoad http = new HttpLoad(Subject.CONNECTIONS, List.of(port), request)) {
            write(http, WARM_UP);
            List<Duration> before = members.stream().map(StoreWrites::cpu).toList();
            Writers.Result result = write(http, MEASURED);
            List<Long> micros = new ArrayList<>(IntStream.range(0, members.size())
                    .mapToObj(it -> cpu(members.get(it)).minus(before.get(it)).toNanos() / 1_000 / result.count()).toList());
            long ofLeader = micros.remove(leader);
            return result + "   CPU for a write, in microseconds: leader " + ofLeader + ", others " + micros;
        }
    }

    private static Writers.Result write(HttpLoad http, Duration duration) {
        return Writers.run(Subject.CONNECTIONS, Duration.ZERO, duration, http::write);
    }

    private static Duration cpu(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow();
    }
}
