package io.quarkiverse.raftconfig.benchmarks;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.http.Reply;

/** How long things take while processes hang or stop. The tests with faults assert only the causes. */
final class Faults {

    private static final String OWN = "%25orders.load.own";
    private static final int WRITES = 100;

    private final Cluster cluster;
    private final Replica follower;
    private final PrintStream out;

    /**
     * @param cluster not started yet
     * @param follower not started yet; it becomes the application {@code orders}
     */
    Faults(Cluster cluster, Replica follower, PrintStream out) {
        this.cluster = cluster;
        this.follower = follower;
        this.out = out;
    }

    void measure(int rounds) {
        start();
        print("a write while another application hangs", rounds, this::writeWhileApplicationHangs);
        follower.kill();
        writeWhileMemberHangs();
        print("a leader without a majority steps down", rounds, this::stepDown);
        print("a member that does not lead stops", rounds, this::stop);
    }

    private void start() {
        List<String> addresses = cluster.replicas().stream().map(Load::serveFollowers).toList();
        String secret = "quarkus.raft-config.peer.secret";
        Map.of("quarkus.raft-config.application", "orders", "quarkus.raft-config.follow", String.join(",", addresses), secret,
                cluster.replicas().getFirst().setting(secret)).forEach(follower::set);
        follower.set("quarkus.raft-config.data-dir", "");
        cluster.start();
        follower.start();
        follower.awaitReady(Cluster.START_TIMEOUT);
    }

    private Duration writeWhileApplicationHangs() {
        Replica leader = leader();
        await(() -> !write(leader, OWN).json().has("unchecked"));
        return whilePaused(List.of(follower), () -> write(leader, OWN));
    }

    private void writeWhileMemberHangs() {
        Replica leader = leader();
        whilePaused(cluster.allBut(leader).subList(0, 1),
                () -> print("a write while a member hangs", WRITES, () -> time(() -> write(leader, "load.shared"))));
    }

    private Duration stepDown() {
        Replica leader = leader();
        return whilePaused(cluster.allBut(leader),
                () -> await(() -> !leader.status().json().path("role").asText().equals("LEADER")));
    }

    private Duration stop() {
        return time(cluster.allBut(leader()).getFirst()::stop);
    }

    /** Waits until all members are ready. */
    private Replica leader() {
        cluster.start();
        return cluster.awaitLeader(Cluster.START_TIMEOUT);
    }

    private void print(String what, int rounds, Supplier<Duration> measurement) {
        out.printf("%-42s%s%n", what, new Percentiles(Stream.generate(measurement).limit(rounds).toList()));
    }

    private static Duration whilePaused(List<Replica> paused, Runnable action) {
        paused.forEach(Replica::pause);
        try {
            return time(action);
        } finally {
            paused.forEach(Replica::resume);
        }
    }

    private static Duration time(Runnable action) {
        long begun = System.nanoTime();
        action.run();
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    private static Reply write(Replica member, String name) {
        Reply reply = member.put(name, "1");
        if (!reply.isSuccess()) {
            throw new IllegalStateException("a write was answered with " + reply.status() + ": " + reply.body());
        }
        return reply;
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Cluster.START_TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10))
                .until(condition);
    }
}
