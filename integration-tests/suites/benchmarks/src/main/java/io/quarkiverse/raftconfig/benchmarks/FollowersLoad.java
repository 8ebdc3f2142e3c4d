package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;

import org.awaitility.Awaitility;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.vertx.core.buffer.Buffer;

/**
 * Many followers in a few processes, below three members: how long a change takes to reach them, also while each member and a
 * process with followers that serve others are killed.
 * <p>
 * It fails if a follower has shown anything but states of the cluster in their order, or is not below a member in the end.
 */
final class FollowersLoad {
    private static final int CHANGES_PER_SECOND = Integer.getInteger("load.changes", 20);
    private static final Duration DOWN = Duration.ofSeconds(8);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Cluster cluster;
    private final Path directory;
    private final PrintStream out;
    private final String secret;
    private final List<String> addresses = new ArrayList<>();
    private final List<FollowersProcess> alive = new ArrayList<>();
    private final List<FollowersProcess> ended = new ArrayList<>();
    /** By revision, as in {@link Shown}. */
    private final NavigableMap<Long, Long> acknowledgedAtMicros = new ConcurrentSkipListMap<>();

    /** @param cpu of a follower, as a share of a core */
    private record Stretch(String what, long fromMicros, long toMicros, double cpu) {
    }

    /** @param directory for files that the followers write */
    FollowersLoad(Cluster cluster, Path directory, PrintStream out) {
        this.cluster = cluster;
        this.directory = directory;
        this.out = out;
        this.secret = cluster.replicas().getFirst().setting("quarkus.raft-config.peer.secret");
    }

    /**
     * @param count of followers in each process
     * @param calm the time in which nothing happens
     */
    void measure(int processes, int count, Duration calm) throws IOException, InterruptedException {
        int all = processes * count;
        startMembers();
        try (HttpLoad load = new HttpLoad(3, cluster.replicas())) {
            for (int i = 0; i < processes; i++) {
                alive.add(FollowersProcess.start(directory, i * count, count, secret, addresses));
            }
            long bytes = 0;
            for (FollowersProcess process : alive) {
                bytes += process.awaitStates();
            }
            out.printf(Locale.ROOT, "%d followers in %d processes have a state; live heap of each: %.0f KB%n", all, processes,
                    bytes / 1e3 / processes);
            List<Stretch> stretches = new ArrayList<>();
            try (PacedWrites writes = PacedWrites.start(CHANGES_PER_SECOND, 3,
                    (writer, name, value) -> write(load, writer, name, value, 2))) {
                stretches.add(whileNew(calm, count));
                stretches.add(calm(calm, count));
                stretches.add(kills(count));
                out.println(writes.failed() + " writes failed meanwhile");
            }
            awaitAll(all);
            for (FollowersProcess process : alive) {
                process.stop();
            }
            ended.addAll(alive);
            report(stretches);
        } finally {
            for (FollowersProcess process : alive) {
                process.kill();
            }
        }
    }

    private void startMembers() {
        for (Replica member : cluster.replicas()) {
            member.set("quarkus.raft-config.followers.max", Integer.toString(ManyFollowers.SERVED_MAX));
            member.set("quarkus.raft-config.startup.timeout", TIMEOUT.toSeconds() + "s");
            // What the followers show is compared with all of it.
            member.set("quarkus.raft-config.history.revisions", "100000");
            addresses.add(Load.serveFollowers(member));
        }
        cluster.replicas().forEach(Replica::start);
        cluster.replicas().forEach(it -> it.awaitReady(TIMEOUT));
    }

    /** Through another member if one does not answer. */
    private CompletionStage<Void> write(HttpLoad load, int writer, String name, String value, int retries) {
        return load.write(writer, name, value)
                .thenAccept(body -> {
                    long now = Shown.nowMicros();
                    acknowledgedAtMicros.put(((Buffer) body).toJsonObject().getLong("revision"), now);
                })
                .exceptionallyCompose(failure -> retries == 0 ? CompletableFuture.failedFuture(failure)
                        : write(load, writer + 1, name, value, retries - 1));
    }

    /** While the JVMs compile. */
    private Stretch whileNew(Duration duration, int count) {
        List<CpuMeter> followers = alive.stream().map(it -> new CpuMeter(it.handle())).toList();
        long from = Shown.nowMicros();
        Load.pause(duration);
        return new Stretch("new JVMs", from, Shown.nowMicros(), share(followers, count));
    }

    private Stretch calm(Duration duration, int count) throws IOException {
        Replica leader = cluster.awaitLeader(TIMEOUT);
        List<CpuMeter> members = cluster.replicas().stream().map(it -> new CpuMeter(it.handle())).toList();
        List<CpuMeter> followers = alive.stream().map(it -> new CpuMeter(it.handle())).toList();
        long from = Shown.nowMicros();
        Load.pause(duration);
        Stretch stretch = new Stretch("nothing happens", from, Shown.nowMicros(), share(followers, count));
        List<Double> shares = members.stream().map(CpuMeter::share).toList();
        for (int i = 0; i < shares.size(); i++) {
            Replica member = cluster.replicas().get(i);
            try (Gauge gauge = new Gauge(member)) {
                out.printf(Locale.ROOT, "%s: live heap %.1f MB, %.1f %% of a core%n",
                        member == leader ? "the leader" : "another member", gauge.liveHeapBytes() / 1e6, 100 * shares.get(i));
            }
        }
        long bytes = 0;
        for (FollowersProcess process : alive) {
            bytes += process.heapBytes();
        }
        out.printf(Locale.ROOT, "a follower: live heap %.0f KB with a history of %d changes, %.2f %% of a core%n",
                bytes / 1e3 / alive.size(), acknowledgedAtMicros.size(), 100 * stretch.cpu);
        return stretch;
    }

    /** Of a follower in these processes. */
    private static double share(List<CpuMeter> processes, int count) {
        return processes.stream().mapToDouble(CpuMeter::share).sum() / processes.size() / count;
    }

    /** First the leader and a process at once, then the other members. */
    private Stretch kills(int count) throws IOException, InterruptedException {
        Replica leader = cluster.awaitLeader(TIMEOUT);
        FollowersProcess lost = alive.removeFirst();
        List<CpuMeter> others = alive.stream().map(it -> new CpuMeter(it.handle())).toList();
        long from = Shown.nowMicros();
        leader.kill();
        lost.kill();
        ended.add(lost);
        Load.pause(DOWN);
        FollowersProcess next = FollowersProcess.start(directory, 0, count, secret, addresses);
        alive.add(next);
        restart(leader);
        next.awaitStates();
        for (Replica member : cluster.allBut(leader)) {
            Load.pause(DOWN);
            member.kill();
            Load.pause(DOWN);
            restart(member);
        }
        Load.pause(DOWN);
        return new Stretch("kills", from, Shown.nowMicros(), share(others, count));
    }

    private static void restart(Replica member) {
        member.start();
        member.awaitReady(TIMEOUT);
    }

    /** Until the members count all followers, and each has the last change. */
    private void awaitAll(int count) {
        long last = acknowledgedAtMicros.lastKey();
        Awaitility.await().atMost(TIMEOUT).until(() -> {
            List<JsonNode> below = cluster.replicas().stream().map(it -> it.status().json().path("followers")).toList();
            return below.stream().mapToInt(it -> it.path("count").asInt()).sum() == count
                    && below.stream().allMatch(it -> it.path("lowestRevision").asLong(Long.MAX_VALUE) >= last);
        });
        out.println("all followers are below a member, and have the last change");
    }

    private void report(List<Stretch> stretches) throws IOException {
        // Nothing else follows the members any more, so this one gets the whole history.
        ManyFollowers observer = new ManyFollowers(secret, addresses, shown -> {
        });
        FollowerNode node = observer.start(1, 1).getFirst();
        ShownStates states = new ShownStates(node.state(), acknowledgedAtMicros);
        observer.stop();
        for (FollowersProcess process : ended) {
            states.add(process.shown());
        }
        out.printf(Locale.ROOT, "they have shown %,d states, all of them states of the cluster, in order%n%n", states.count());
        out.printf("%-20s %10s %10s %10s %20s%n", "", "p50", "p99", "max", "CPU of a follower");
        for (Stretch stretch : stretches) {
            Percentiles arrivals = states.arrivals(stretch.fromMicros, stretch.toMicros);
            out.printf(Locale.ROOT, "%-20s %10s %10s %10s %18.2f %%%n", stretch.what, Percentiles.millis(arrivals.at(50)),
                    Percentiles.millis(arrivals.at(99)), Percentiles.millis(arrivals.max()), 100 * stretch.cpu);
        }
    }

    /** The processor time of a process since this was made. */
    private static final class CpuMeter {
        private final ProcessHandle process;
        private final long begin = System.nanoTime();
        private final Duration before;

        CpuMeter(ProcessHandle process) {
            this.process = process;
            this.before = cpu();
        }

        /** Of a core. */
        double share() {
            return (double) cpu().minus(before).toNanos() / (System.nanoTime() - begin);
        }

        private Duration cpu() {
            return process.info().totalCpuDuration().orElseThrow();
        }
    }
}
