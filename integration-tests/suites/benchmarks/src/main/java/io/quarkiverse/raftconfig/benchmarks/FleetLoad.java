package io.quarkiverse.raftconfig.benchmarks;

import static io.quarkiverse.raftconfig.benchmarks.ReadyMadeStore.nameOf;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * Applications with two builds and 50 followers each, over real connections. The followers run in this process, and accept each
 * value at once. The members and the followers that serve are processes of the ready-made store.
 */
final class FleetLoad {

    private static final int INSTANCES = 50;
    /** The default of {@code followers.max}. */
    private static final int SERVED_MAX = 1_000;
    private static final int WRITES = 10;
    private static final Duration AT_REST = Duration.ofSeconds(10);
    /**
     * One thread computes the handshakes of all followers here, including those of the standby links, which come some seconds
     * later. So only one follower starts at a time, and this pause leaves room for the standby links.
     */
    private static final Duration BETWEEN_STARTS = Duration.ofMillis(10);
    /** By then, the last follower has dialled its standby link. */
    private static final Duration SETTLING = Duration.ofSeconds(15);

    private final Path storeJar;
    private final Path directory;
    private final PrintStream out;
    private final List<Replica> serving = new ArrayList<>();
    private final List<FollowerNode> nodes = new ArrayList<>();

    FleetLoad(Path storeJar, Path directory, PrintStream out) {
        this.storeJar = storeJar.toAbsolutePath();
        this.directory = directory.toAbsolutePath();
        this.out = out;
    }

    /** @param sizes numbers of followers, the smallest first */
    void measure(List<Integer> sizes) throws IOException {
        try (ReadyMadeStore store = ReadyMadeStore.start(storeJar, directory, Subject.NODES)) {
            ManyFollowers followers = new ManyFollowers("", store.addresses(), shown -> {
            });
            try {
                for (int size : sizes) {
                    long begun = System.nanoTime();
                    grow(store, followers, size);
                    out.printf(Locale.ROOT, "%,d followers, %,d of them with a standby link, and %d that serve, after %d s%n",
                            nodes.size(), nodes.stream().filter(FollowerNode::hasStandby).count(), serving.size(),
                            Duration.ofNanos(System.nanoTime() - begun).toSeconds());
                    measure(store);
                }
                // Kill a member last, because the new handshakes would delay the next size.
                measureKill(store);
            } finally {
                followers.stop();
                serving.forEach(Replica::close);
            }
        }
    }

    private void grow(ReadyMadeStore store, ManyFollowers followers, int size) {
        // As the manual says: one for each 1,000 followers, if there are more than that.
        while (size > SERVED_MAX && serving.size() * SERVED_MAX < size) {
            serving.add(startServing(store));
        }
        while (nodes.size() < size) {
            String name = nameOf(nodes.size() / INSTANCES);
            store.fill(name);
            ApplicationToken token = ApplicationToken.parse(store.token(name));
            for (int i = 0; i < INSTANCES; i++) {
                FollowerNode node = followers.start(nodes.size(), false, token);
                node.runs(new ApplicationsLoad.Accepting(new ApplicationBuild(name, "build-" + i % 2, List.of(name, "prod"))));
                nodes.add(node);
                node.firstState().toCompletableFuture().orTimeout(Cluster.START_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
                Load.pause(BETWEEN_STARTS);
            }
        }
        store.awaitInstances(size / INSTANCES, INSTANCES);
        Load.pause(SETTLING);
    }

    private Replica startServing(ReadyMadeStore store) {
        String id = "serving-" + serving.size();
        Replica node = new Replica(id, Ports.free(), directory.resolve(id), storeJar, ReadyMadeStore.JVM,
                Map.of("quarkus.raft-config.follow", String.join(",", store.addresses()), "quarkus.raft-config.peer.secret",
                        store.members().getFirst().setting("quarkus.raft-config.peer.secret")));
        node.set("quarkus.raft-config.data-dir", "");
        ReadyMadeStore.configure(node);
        node.start();
        node.awaitReady(Cluster.START_TIMEOUT);
        return node;
    }

    private void measure(ReadyMadeStore store) throws IOException {
        Replica leader = store.leader();
        Replica member = store.cluster().allBut(leader).getFirst();
        // The last application has found the members full, if any has.
        measureWrites("an own write", leader, "%25" + nameOf(nodes.size() / INSTANCES - 1) + ".load.0",
                nodes.subList(nodes.size() - INSTANCES, nodes.size()));
        measureWrites("a shared write", leader, "load.shared", nodes);

        measureAtRest("a member", member);
        if (!serving.isEmpty()) {
            measureAtRest("a follower that serves", serving.getFirst());
        }
    }

    private void measureKill(ReadyMadeStore store) {
        Replica leader = store.leader();
        long killed = System.nanoTime();
        store.cluster().allBut(leader).getFirst().kill();
        awaitRevision(nodes, write(leader, "load.shared"));
        out.println("  after kill -9 of a member, all have a new shared value after "
                + Percentiles.millis(Duration.ofNanos(System.nanoTime() - killed)));
    }

    private void measureAtRest(String what, Replica source) throws IOException {
        Duration before = cpu(source.handle());
        Duration ownBefore = cpu(ProcessHandle.current());
        Load.pause(AT_REST);
        out.printf(Locale.ROOT, "  at rest: %s takes %.1f %% of a core, and all followers together %.0f %%%n", what,
                share(cpu(source.handle()).minus(before)), share(cpu(ProcessHandle.current()).minus(ownBefore)));
        try (Gauge gauge = new Gauge(source)) {
            out.printf(Locale.ROOT, "  it has %.0f MB of live heap%n", gauge.liveHeapBytes() / 1e6);
        }
    }

    /** Each write begins when the readers have the one before it. The first half is not counted. */
    private void measureWrites(String what, Replica leader, String name, List<FollowerNode> readers) {
        List<Duration> answered = new ArrayList<>();
        List<Duration> arrived = new ArrayList<>();
        for (int i = 0; i < 2 * WRITES; i++) {
            long begun = System.nanoTime();
            long revision = write(leader, name);
            answered.add(Duration.ofNanos(System.nanoTime() - begun));
            awaitRevision(readers, revision);
            arrived.add(Duration.ofNanos(System.nanoTime() - begun));
        }
        out.println("  " + what + " is answered after " + new Percentiles(answered.subList(WRITES, 2 * WRITES)));
        out.println("  and its last reader has it after " + new Percentiles(arrived.subList(WRITES, 2 * WRITES)));
    }

    private static long write(Replica leader, String name) {
        return ReadyMadeStore.ask(leader, "PUT", "properties/" + name + "?timeout=60s", "1", "Content-Type", "text/plain")
                .json().path("revision").asLong();
    }

    private static void awaitRevision(List<FollowerNode> readers, long revision) {
        Awaitility.await().atMost(Cluster.START_TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2))
                .until(() -> readers.stream().allMatch(node -> node.state().revision() >= revision));
    }

    private static Duration cpu(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow();
    }

    private static double share(Duration cpu) {
        return 100.0 * cpu.toNanos() / AT_REST.toNanos();
    }
}
