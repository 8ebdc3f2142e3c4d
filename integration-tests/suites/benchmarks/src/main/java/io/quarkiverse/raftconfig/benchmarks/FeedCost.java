package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * The CPU that three members need to send one change to one follower, and that etcd needs for one watcher. Both use TLS. Each
 * write waits until all readers have the one before it, so no frame has two changes.
 */
final class FeedCost {
    private static final int READERS = 300;
    private static final int CHANGES = 200;
    private static final Duration BETWEEN_CHANGES = Duration.ofMillis(50);
    private static final String APPLICATION = ReadyMadeStore.nameOf(0);
    private static final String NAME = "load.value";

    private final Path directory;
    private final PrintStream out;

    FeedCost(Path directory, PrintStream out) {
        this.directory = directory.toAbsolutePath();
        this.out = out;
    }

    /** @param stores builds of the ready-made store */
    void compare(List<Path> stores) throws IOException {
        stores.forEach(this::measureStore);
        if (Etcd.isInstalled()) {
            measureEtcd();
        } else {
            out.println("etcd is not on the PATH");
        }
    }

    private void measureStore(Path app) {
        try (ReadyMadeStore store = ReadyMadeStore.start(app, directory.resolve("store"), Subject.NODES)) {
            Replica leader = store.leader();
            List<ProcessHandle> members = store.members().stream().map(Replica::handle).toList();
            LongSupplier write = () -> ReadyMadeStore
                    .ask(leader, "PUT", "properties/%25" + APPLICATION + "." + NAME, "1", "Content-Type", "text/plain").json()
                    .path("revision").asLong();
            double alone = microsPerChange(members, write, revision -> true);
            ApplicationToken token = ApplicationToken.parse(store.token(APPLICATION));
            ManyFollowers followers = new ManyFollowers("", store.addresses(), shown -> {
            });
            try {
                List<FollowerNode> nodes = new ArrayList<>();
                for (int i = 0; i < READERS; i++) {
                    nodes.add(followers.start(i, false, token));
                    // A few at a time, because one thread computes the handshakes of all followers here.
                    nodes.get(Math.max(0, i - 10)).firstState().toCompletableFuture().join();
                }
                Awaitility.await().atMost(Cluster.START_TIMEOUT).until(() -> nodes.stream().allMatch(FollowerNode::hasStandby));
                print(app.toString(), alone, microsPerChange(members, write,
                        revision -> nodes.stream().allMatch(node -> node.state().revision() >= revision)));
            } finally {
                followers.stop();
            }
        }
    }

    private void measureEtcd() throws IOException {
        try (Etcd etcd = Etcd.start(Files.createTempDirectory(Files.createDirectories(directory), "etcd"))) {
            int leader = etcd.leader();
            List<ProcessHandle> members = IntStream.range(0, Subject.NODES).mapToObj(etcd::process).toList();
            LongSupplier write = () -> etcd.write(leader, NAME);
            double alone = microsPerChange(members, write, revision -> true);
            try (EtcdWatchers watchers = new EtcdWatchers(etcd, NAME, READERS, true)) {
                print("etcd", alone, microsPerChange(members, write, watchers::allHave));
            }
        }
    }

    /** The first two rounds are not counted, because a JVM compiles during them. */
    private static double microsPerChange(List<ProcessHandle> members, LongSupplier write, LongPredicate allHave) {
        long before = 0;
        for (int i = 0; i < 3 * CHANGES; i++) {
            if (i == 2 * CHANGES) {
                before = cpuNanos(members);
            }
            long dueNanos = System.nanoTime() + BETWEEN_CHANGES.toNanos();
            long revision = write.getAsLong();
            Load.pause(Duration.ofNanos(dueNanos - System.nanoTime()));
            while (!allHave.test(revision)) {
                Load.pause(Duration.ofMillis(2));
            }
        }
        return (cpuNanos(members) - before) / 1e3 / CHANGES;
    }

    private static long cpuNanos(List<ProcessHandle> processes) {
        return processes.stream().mapToLong(it -> it.info().totalCpuDuration().orElseThrow().toNanos()).sum();
    }

    private void print(String subject, double alone, double withReaders) {
        out.printf(Locale.ROOT,
                "%s: %.0f microseconds for each reader (a change takes %.1f ms with %d readers, and %.1f alone)%n",
                subject, (withReaders - alone) / READERS, withReaders / 1e3, READERS, alone / 1e3);
    }
}
