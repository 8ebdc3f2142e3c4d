package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.it.cluster.Replica;

/** Compares builds of the ready-made store: 64 connections log in, and write 100 bytes each as fast as they can. */
record StoreWrites(Path directory, List<String> jvm, PrintStream out) {

    private static final int ROUNDS = 3;
    private static final Duration WARM_UP = Duration.ofSeconds(5);
    private static final Duration MEASURED = Duration.ofSeconds(10);

    /** They take turns. A jar runs as one member. An executable runs as three, and is compared with etcd. */
    void compare(List<Path> apps) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            for (Path app : apps) {
                if (Replica.isExecutable(app)) {
                    measureThree(app);
                } else {
                    measureOne(app);
                }
            }
            if (apps.stream().anyMatch(Replica::isExecutable) && Etcd.isInstalled()) {
                measureEtcd();
            }
        }
    }

    private void measureOne(Path jar) throws IOException {
        try (ReadyMadeStore store = ReadyMadeStore.start(jar, directory, jvm, 1);
                HttpLoad http = ReadyMadeStore.http(Subject.CONNECTIONS, store.members());
                Gauge gauge = new Gauge(store.leader())) {
            write(http, WARM_UP);
            long before = gauge.allocatedBytes();
            Writers.Result result = write(http, MEASURED);
            out.printf(Locale.ROOT, "%s%n  %s   %.0f KB allocated for a write%n", jar, result,
                    (gauge.allocatedBytes() - before) / 1e3 / result.count());
        }
    }

    private void measureThree(Path executable) {
        try (ReadyMadeStore store = ReadyMadeStore.start(executable, directory, jvm, Subject.NODES)) {
            Replica leader = store.leader();
            try (HttpLoad http = ReadyMadeStore.http(Subject.CONNECTIONS, List.of(leader))) {
                measure(executable.toString(), http, store.members().stream().map(Replica::handle).toList(),
                        store.members().indexOf(leader));
            }
        }
    }

    private void measureEtcd() throws IOException {
        try (Subject etcd = Etcd.start(Files.createTempDirectory(directory, "etcd"))) {
            int leader = etcd.leader();
            try (HttpLoad http = new HttpLoad(Subject.CONNECTIONS, List.of(etcd.httpPort(leader)), etcd.request())) {
                measure("etcd", http, IntStream.range(0, Subject.NODES).mapToObj(etcd::process).toList(), leader);
            }
        }
    }

    private void measure(String name, HttpLoad http, List<ProcessHandle> members, int leader) {
        write(http, WARM_UP);
        List<Duration> before = members.stream().map(StoreWrites::cpu).toList();
        Writers.Result result = write(http, MEASURED);
        List<Long> micros = new ArrayList<>(IntStream.range(0, members.size())
                .mapToObj(it -> cpu(members.get(it)).minus(before.get(it)).toNanos() / 1_000 / result.count()).toList());
        long ofLeader = micros.remove(leader);
        out.printf(Locale.ROOT, "%s%n  %s   CPU for a write, in microseconds: leader %d, others %s%n", name, result, ofLeader,
                micros);
    }

    private static Writers.Result write(HttpLoad http, Duration duration) {
        return Writers.run(Subject.CONNECTIONS, Duration.ZERO, duration, http::write);
    }

    private static Duration cpu(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow();
    }
}
