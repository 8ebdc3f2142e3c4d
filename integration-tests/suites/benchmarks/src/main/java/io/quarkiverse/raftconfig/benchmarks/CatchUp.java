package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.SystemCommand;

/**
 * Measures how the return of a follower that has missed many writes affects the clients of the leader, while a snapshot brings
 * it up to date. It compares writes at an even pace in ten quiet seconds with those in the ten seconds after a return.
 * <p>
 * In production each replica has cores of its own. Here the leader has one for itself. On the others, the returning follower
 * gets the time that the second follower and this program leave: otherwise these would wait for it, which never happens on
 * separate machines. The effect with shared cores is measured as well.
 */
final class CatchUp {
    private static final int WRITES_AWAY = 100_000;
    private static final int PROPERTIES = 1000;
    private static final int WRITERS = 64;
    private static final int PER_SECOND = 500;
    private static final int CONNECTIONS = 32;
    private static final Duration SPAN = Duration.ofSeconds(10);
    private static final Duration SETTLING = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String CONNECTED = "RAFTCFG03001";
    private static final String CAUGHT_UP_BY_SNAPSHOT = "RAFTCFG04102";

    private final Cluster cluster;
    private final int valueBytes;
    private final PrintStream out;
    private final Map<Situation, List<Duration>> took = new EnumMap<>(Situation.class);
    private final Map<Situation, List<Duration>> tookMeanwhile = new EnumMap<>(Situation.class);

    private enum Situation {
        BASELINE("nothing happens"),
        RESTARTED("a killed follower starts"),
        RESUMED("a follower that stood still goes on"),
        SHARED_BASELINE("all on all cores: nothing happens"),
        SHARED_RESTARTED("all on all cores: a killed follower starts"),
        SHARED_RESUMED("all on all cores: one that stood still goes on");

        final String words;

        Situation(String words) {
            this.words = words;
        }

        Situation baseline() {
            return compareTo(SHARED_BASELINE) < 0 ? BASELINE : SHARED_BASELINE;
        }
    }

    CatchUp(Cluster cluster, int valueBytes, PrintStream out) {
        this.cluster = cluster;
        this.valueBytes = valueBytes;
        this.out = out;
    }

    void measure(int rounds) {
        int cores = Runtime.getRuntime().availableProcessors();
        if (cores < 2) {
            throw new IllegalStateException("the leader needs a core of its own, and there is only one");
        }
        cluster.start();
        Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
        List<Replica> followers = cluster.allBut(leader);
        try (var load = new HttpLoad(WRITERS, List.of(leader)); var paced = new HttpLoad(CONNECTIONS, List.of(leader))) {
            // Until what matters is compiled, and the state has its size. These returns are slow, and do not count.
            write(load, WRITES_AWAY / 2);
            followers.forEach(follower -> resume(Situation.SHARED_RESUMED, follower, leader, load, paced));
            took.clear();
            tookMeanwhile.clear();
            for (int round = 0; round < rounds; round++) {
                Replica follower = followers.get(round % 2);
                idle(Situation.SHARED_BASELINE, follower, paced);
                resume(Situation.SHARED_RESUMED, follower, leader, load, paced);
                restart(Situation.SHARED_RESTARTED, follower, leader, load, paced, follower::start);
            }
            Replica follower = followers.get(0);
            String others = "1-" + (cores - 1);
            Runnable giveWay = () -> {
                runOn(others, follower.handle());
                follower.giveWay();
            };
            runOn("0", leader.handle());
            runOn(others, followers.get(1).handle());
            runOn(others, ProcessHandle.current());
            giveWay.run();
            for (int round = 0; round < rounds; round++) {
                idle(Situation.BASELINE, follower, paced);
                resume(Situation.RESUMED, follower, leader, load, paced);
                restart(Situation.RESTARTED, follower, leader, load, paced, () -> {
                    follower.start();
                    giveWay.run();
                });
            }
        }
        took.forEach((situation, all) -> {
            double baseline = p99(took, situation.baseline()).toNanos();
            out.printf(Locale.ROOT, "%-47s %s, p99 %.1f times the baseline's; until it had caught up %s, %.1f times%n",
                    situation.words, new Percentiles(all), p99(took, situation).toNanos() / baseline,
                    Percentiles.millis(p99(tookMeanwhile, situation)),
                    p99(tookMeanwhile, situation).toNanos() / baseline);
        });
    }

    /** On Linux. */
    private static void runOn(String cores, ProcessHandle process) {
        SystemCommand.run(process, "taskset", "--all-tasks", "--cpu-list", "--pid", cores);
    }

    /** Asks the follower for its status as often as one that comes back, so that both measurements include that. */
    private void idle(Situation situation, Replica follower, HttpLoad paced) {
        long end = System.nanoTime() + SETTLING.plus(SPAN).toNanos();
        measure(situation, paced, () -> {
        }, () -> true, () -> lastApplied(follower) > 0 && System.nanoTime() - end >= 0);
    }

    private void resume(Situation situation, Replica follower, Replica leader, HttpLoad load, HttpLoad paced) {
        follower.pause();
        write(load, WRITES_AWAY);
        comeBack(situation, paced, leader, follower, follower::resume, () -> true);
    }

    private void restart(Situation situation, Replica follower, Replica leader, HttpLoad load, HttpLoad paced,
            Runnable start) {
        follower.kill();
        write(load, WRITES_AWAY);
        long connections = logged(follower, CONNECTED);
        comeBack(situation, paced, leader, follower, start, () -> logged(follower, CONNECTED) > connections);
    }

    private static Duration p99(Map<Situation, List<Duration>> took, Situation situation) {
        return new Percentiles(took.getOrDefault(situation, List.of())).at(99);
    }

    private void write(HttpLoad load, int count) {
        var writes = CountedWrites.start(WRITERS, count, PROPERTIES, valueBytes / 2, valueBytes, load::write);
        try {
            writes.done().get(30, TimeUnit.MINUTES);
        } catch (Exception e) {
            throw new IllegalStateException("the writes were not acknowledged", e);
        }
    }

    private void comeBack(Situation situation, HttpLoad paced, Replica leader, Replica follower, Runnable begin,
            BooleanSupplier connected) {
        long target = leader.status().json().path("commitIndex").asLong();
        long snapshots = logged(follower, CAUGHT_UP_BY_SNAPSHOT);
        measure(situation, paced, begin, connected, () -> lastApplied(follower) >= target);
        follower.awaitReady(Cluster.START_TIMEOUT);
        if (logged(follower, CAUGHT_UP_BY_SNAPSHOT) == snapshots) {
            throw new IllegalStateException("replica " + follower + " was not caught up by a snapshot");
        }
        if (!cluster.awaitLeader(Cluster.START_TIMEOUT).id().equals(leader.id())) {
            throw new IllegalStateException("the leader has changed: this is no measurement");
        }
    }

    /**
     * For ten seconds from {@code event}, or until {@code over} if that takes longer; and of these, from {@code begun} to
     * {@code over}.
     */
    private void measure(Situation situation, HttpLoad load, Runnable event, BooleanSupplier begun, BooleanSupplier over) {
        try (var writes = PacedWrites.start(PER_SECOND, CONNECTIONS, load::write)) {
            // The pace is a new one: all replicas compile for it what they had compiled for another.
            LockSupport.parkNanos(SETTLING.toNanos());
            long begin = System.nanoTime();
            event.run();
            long from = await(situation, begun);
            await(situation, over);
            long to = System.nanoTime();
            long end = Math.max(to, begin + SPAN.toNanos());
            // Writes that were due shortly before the end are still in progress.
            LockSupport.parkNanos(end + Duration.ofSeconds(1).toNanos() - System.nanoTime());
            List<Duration> all = writes.between(begin, end).toList();
            List<Duration> meanwhile = writes.between(from, to).toList();
            took.computeIfAbsent(situation, each -> new ArrayList<>()).addAll(all);
            tookMeanwhile.computeIfAbsent(situation, each -> new ArrayList<>()).addAll(meanwhile);
            out.printf(Locale.ROOT, "%-47s %s, for %.1f s; for %.1f s of these %s; %d failed%n", situation.words,
                    new Percentiles(all), (end - begin) / 1e9, (to - from) / 1e9, new Percentiles(meanwhile), writes.failed());
        }
    }

    /** @return the last time at which {@code condition} did not hold yet */
    private static long await(Situation situation, BooleanSupplier condition) {
        long begin = System.nanoTime();
        long last = begin;
        for (long now = begin; !condition.getAsBoolean(); now = System.nanoTime()) {
            if (now - begin > PATIENCE.toNanos()) {
                throw new IllegalStateException("no end within " + PATIENCE + ": " + situation.words);
            }
            last = now;
            LockSupport.parkNanos(POLL.toNanos());
        }
        return last;
    }

    private static long lastApplied(Replica replica) {
        try {
            return replica.status().json().path("lastApplied").asLong();
        } catch (UncheckedIOException notYet) {
            return 0;
        }
    }

    /** How often its log has the message. */
    private static long logged(Replica replica, String code) {
        try (var lines = Files.lines(replica.log())) {
            return lines.filter(line -> line.contains(code)).count();
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the log of replica " + replica, e);
        }
    }
}
