package io.quarkiverse.raftconfig.benchmarks;

import static io.quarkiverse.raftconfig.benchmarks.ReadyMadeStore.nameOf;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * How long the last follower waits for a new value while a member stops or is killed, and what an idle follower costs the
 * members. The followers have tokens, connect over TLS, and run in this process. The same is measured for watchers of etcd.
 */
final class MemberRestarts {
    private static final int INSTANCES = 50;
    private static final int WRITES = 10;
    private static final String SHARED_NAME = "load.shared";
    /** Of an application without followers. */
    private static final String FOREIGN_NAME = "%25other.load";
    /** A standby link has one frame in each direction within this time. */
    private static final int IDLE_SECONDS = 20;
    private static final int BASE_SECONDS = 6;
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(100);
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(6);

    private final Path storeJar;
    private final Path directory;
    private final PrintStream out;
    private final List<FollowerNode> nodes = new ArrayList<>();

    /**
     * A store with its readers.
     *
     * @param write changes a value that all of them read, and returns the revision
     */
    private record Readers(LongSupplier write, LongPredicate allHave) {
        /** Until the last reader has a value that is written now. */
        Duration deliver(long sinceNanos) {
            return await(write.getAsLong(), sinceNanos);
        }

        Duration await(long revision, long sinceNanos) {
            Awaitility.await().atMost(Cluster.START_TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2))
                    .until(() -> allHave.test(revision));
            return since(sinceNanos);
        }
    }

    /** Microseconds of CPU that the three members take in each second: at rest, and with one write of another application. */
    private record Cpu(double idle, double beside) {
    }

    MemberRestarts(Path storeJar, Path directory, PrintStream out) {
        this.storeJar = storeJar.toAbsolutePath();
        this.directory = directory.toAbsolutePath();
        this.out = out;
    }

    /**
     * @param sizes numbers of followers, the smallest first. That one is also used for the CPU, the orderly stop and etcd. Only
     *        the last may be 3,000 or more, because one thread computes the handshakes of all followers here, and it can't
     *        replace so many standby links at once
     */
    void measure(List<Integer> sizes) throws IOException {
        try (Cluster cluster = Cluster.of(storeJar, directory.resolve("store"), ReadyMadeStore.JVM, Subject.NODES)) {
            for (Replica member : cluster.replicas()) {
                ReadyMadeStore.configure(member);
                member.set("quarkus.raft-config.followers.max", Collections.max(sizes).toString());
            }
            cluster.start();
            measure(new ReadyMadeStore(cluster), sizes);
        }
        if (Etcd.isInstalled()) {
            measureEtcd(sizes.getFirst());
        } else {
            out.println("etcd is not on the PATH");
        }
    }

    private void measure(ReadyMadeStore store, List<Integer> sizes) {
        // The members compile most of their code for writes here, and not during a measurement.
        Replica leader = store.leader();
        IntStream.range(0, 10 * WRITES).forEach(i -> write(leader, FOREIGN_NAME));
        Load.pause(Duration.ofSeconds(BASE_SECONDS));
        Cpu without = cpu(store, BASE_SECONDS);
        ManyFollowers followers = new ManyFollowers("", store.addresses(), shown -> {
        });
        try {
            for (int size : sizes) {
                out.printf(Locale.ROOT, "%,d followers%n", size);
                grow(store, followers, size);
                settle(store);
                measureDelivery(readers(store));
                if (size == sizes.getFirst()) {
                    print("follower with its standby link", cpu(store, IDLE_SECONDS), without, size);
                    measureStop(store);
                    settle(store);
                }
                measureKill(store);
            }
        } finally {
            followers.stop();
        }
    }

    private void grow(ReadyMadeStore store, ManyFollowers followers, int size) {
        while (nodes.size() < size) {
            String name = nameOf(nodes.size() / INSTANCES);
            ApplicationToken token = ApplicationToken.parse(store.token(name));
            for (int i = 0; i < INSTANCES && nodes.size() < size; i++) {
                FollowerNode node = followers.start(nodes.size(), false, token);
                node.runs(new ApplicationsLoad.Accepting(new ApplicationBuild(name, "build", List.of(name, "prod"))));
                nodes.add(node);
                // A few at a time, because one thread computes the handshakes of all followers here.
                nodes.get(Math.max(0, nodes.size() - 10)).firstState().toCompletableFuture().join();
            }
        }
    }

    /** Until all followers have a standby link, each member has at least a fifth of them, and none has moved for a while. */
    private void settle(ReadyMadeStore store) {
        long begun = System.nanoTime();
        List<Long> before;
        List<Long> shares = List.of();
        do {
            Load.pause(Duration.ofSeconds(3));
            before = shares;
            shares = store.members().stream().map(MemberRestarts::followersOf).toList();
        } while (since(begun).compareTo(SETTLE_TIMEOUT) < 0
                && (!shares.equals(before) || Collections.min(shares) < nodes.size() / 5 || standbyLinks() < nodes.size()));
        out.printf(Locale.ROOT, "  after %d s, the members have %s followers, and %d have a standby link%n",
                since(begun).toSeconds(), shares, standbyLinks());
    }

    private long standbyLinks() {
        return nodes.stream().filter(FollowerNode::hasStandby).count();
    }

    private static long followersOf(Replica member) {
        return ReadyMadeStore.ask(member, "GET", "status", null).json().path("followers").path("count").asLong();
    }

    private Readers readers(ReadyMadeStore store) {
        Replica leader = store.leader();
        return new Readers(() -> write(leader, SHARED_NAME),
                revision -> nodes.stream().allMatch(node -> node.state().revision() >= revision));
    }

    /** The first half of the writes is not counted. */
    private void measureDelivery(Readers readers) {
        List<Duration> answered = new ArrayList<>();
        List<Duration> arrived = new ArrayList<>();
        for (int i = 0; i < 2 * WRITES; i++) {
            Load.pause(BETWEEN_WRITES);
            long begun = System.nanoTime();
            long revision = readers.write.getAsLong();
            answered.add(since(begun));
            arrived.add(readers.await(revision, begun));
        }
        out.println("  the leader answers a write:      " + new Percentiles(answered.subList(WRITES, 2 * WRITES)));
        out.println("  the last one has it, no stop:    " + new Percentiles(arrived.subList(WRITES, 2 * WRITES)));
    }

    private void measureKill(ReadyMadeStore store) {
        Readers readers = readers(store);
        Replica member = store.cluster().allBut(store.leader()).getFirst();
        long followers = followersOf(member);
        long begun = System.nanoTime();
        member.kill();
        out.println("  after kill -9 of a member:       " + Percentiles.millis(readers.deliver(begun)) + " (it had " + followers
                + ")");
        restart(member);
    }

    /** Values are written one after another, from the signal until the process has ended, and then as before. */
    private void measureStop(ReadyMadeStore store) {
        Readers readers = readers(store);
        Replica member = store.cluster().allBut(store.leader()).get(1);
        long followers = followersOf(member);
        List<Duration> arrived = new ArrayList<>();
        long begun = System.nanoTime();
        member.handle().destroy();
        while (member.isAlive()) {
            arrived.add(readers.deliver(System.nanoTime()));
            Load.pause(BETWEEN_WRITES);
        }
        Duration stop = since(begun);
        out.println("  during an orderly stop:          " + new Percentiles(arrived) + " (it had " + followers
                + ", and ended within " + Percentiles.millis(stop) + ")");
        arrived.clear();
        while (arrived.size() < WRITES) {
            arrived.add(readers.deliver(System.nanoTime()));
            Load.pause(BETWEEN_WRITES);
        }
        out.println("  right after it:                  " + new Percentiles(arrived));
        restart(member);
    }

    private static void restart(Replica member) {
        member.start();
        member.awaitReady(Cluster.START_TIMEOUT);
    }

    private void measureEtcd(int size) throws IOException {
        out.printf(Locale.ROOT, "%,d watchers of etcd, without TLS%n", size);
        try (Etcd etcd = Etcd.start(Files.createTempDirectory(directory, "etcd"))) {
            int leader = etcd.leader();
            List<ProcessHandle> processes = IntStream.range(0, Subject.NODES).mapToObj(etcd::process).toList();
            Runnable foreignWrite = () -> etcd.write(leader, FOREIGN_NAME);
            Cpu without = cpu(processes, foreignWrite, BASE_SECONDS);
            try (EtcdWatchers watchers = new EtcdWatchers(etcd, SHARED_NAME, size, false)) {
                Readers readers = new Readers(() -> etcd.write(leader, SHARED_NAME), watchers::allHave);
                measureDelivery(readers);
                Cpu with = cpu(processes, foreignWrite, BASE_SECONDS);
                long begun = System.nanoTime();
                etcd.kill((leader + 1) % Subject.NODES);
                out.println("  after kill -9 of a member:       " + Percentiles.millis(readers.deliver(begun)));
                print("watcher with its second connection", with, without, size);
            }
        }
    }

    private static Cpu cpu(ReadyMadeStore store, int seconds) {
        Replica leader = store.leader();
        return cpu(store.members().stream().map(Replica::handle).toList(), () -> write(leader, FOREIGN_NAME), seconds);
    }

    private static Cpu cpu(List<ProcessHandle> members, Runnable foreignWrite, int seconds) {
        return new Cpu(microsPerSecond(members, seconds, () -> {
        }), microsPerSecond(members, seconds, foreignWrite));
    }

    private static double microsPerSecond(List<ProcessHandle> members, int seconds, Runnable eachSecond) {
        long begun = System.nanoTime();
        long before = cpuNanos(members.stream());
        for (int i = 1; i <= seconds; i++) {
            eachSecond.run();
            Load.pause(Duration.ofSeconds(i).minus(since(begun)));
        }
        return 1e6 * (cpuNanos(members.stream()) - before) / since(begun).toNanos();
    }

    private static long cpuNanos(Stream<ProcessHandle> processes) {
        return processes.mapToLong(it -> it.info().totalCpuDuration().orElseThrow().toNanos()).sum();
    }

    private void print(String what, Cpu with, Cpu without, int size) {
        out.printf(Locale.ROOT, "  CPU of the members for one idle %s: %.0f microseconds a second, and %.0f beside one "
                + "write a second of another application%n"
                + "    (together they take %.0f and %.0f ms a second, and %.0f and %.0f without any)%n",
                what, (with.idle - without.idle) / size, (with.beside - without.beside) / size, with.idle / 1e3,
                with.beside / 1e3, without.idle / 1e3, without.beside / 1e3);
    }

    private static long write(Replica leader, String name) {
        return ReadyMadeStore.ask(leader, "PUT", "properties/" + name + "?timeout=60s", "1", "Content-Type", "text/plain")
                .json().path("revision").asLong();
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
