package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * Figures of a whole cluster of three. See {@code docs/reference/performance.md} for what they were, and how to run it.
 * <p>
 * The replicas share the machine with the program that writes: compare the figures with each other, not with those of three
 * machines.
 */
public final class Load {
    private static final Path APP = Path.of("integration-tests/app/target/quarkus-app/quarkus-run.jar");
    private static final Path STORE = Path.of("store/target/quarkus-app/quarkus-run.jar");
    private static final Path ORDERS = Path.of("integration-tests/applications/orders/target/quarkus-app/quarkus-run.jar");
    private static final Path DIRECTORY = Path.of("integration-tests/suites/benchmarks/target/load");
    private static final List<String> JVM = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:MetaspaceSize=128m");
    private static final List<Integer> WRITERS = List.of(1, 64, 256);

    /** Whether each JVM of the replicas starts with an {@link Archive} of its classes. */
    private static final boolean ARCHIVE = Boolean.getBoolean("load.archive");

    /** The native executable of the shop, which the replicas run instead of the jar. */
    private static final Optional<Path> EXECUTABLE = Optional.ofNullable(System.getProperty("load.executable")).map(Path::of);

    private final PrintStream out = System.out;

    /** @param args a command and its options; run from the root of the project */
    public static void main(String[] args) throws Exception {
        String command = args.length == 0
                || (args.length == 1 && List.of("start-up", "follower-start", "store", "feed", "fleet", "member-restarts")
                        .contains(args[0])) ? "" : args[0];
        Load load = new Load();
        switch (command) {
            case "in-process" -> load.inProcess(seconds(args, 10));
            case "http" -> load.http(seconds(args, 10));
            case "tls" -> load.tls(seconds(args, 8));
            case "restarts" -> load.restarts(number(args, 20));
            case "fail-over" -> load.failOver(number(args, 30));
            case "faults" -> load.faults(number(args, 10));
            case "slow-leader" -> load.slowLeader(number(args, 10));
            case "idle" -> load.idle(seconds(args, 30));
            case "start-up" -> new StartUp(DIRECTORY, JVM, Map.of(), load.out).compare(apps(args));
            case "follower-start" -> load.followerStart(apps(args));
            case "sample" -> new SampleStarts(DIRECTORY.resolve("sample"), load.out).measure(STORE);
            case "applications" -> load.applications(number(args, 200));
            case "tokens" -> load.tokens(number(args, 200));
            case "store" -> new StoreWrites(DIRECTORY.resolve("store"), load.out).compare(apps(args));
            case "imports" ->
                new ImportsLoad(EXECUTABLE.orElse(STORE), DIRECTORY.resolve("imports"), number(args, 200),
                        load.out).measure();
            case "import-growth" -> load.importGrowth(number(args, 20));
            case "fleet" -> new FleetLoad(STORE, DIRECTORY.resolve("fleet"), load.out)
                    .measure(Stream.of(args).skip(1).map(Integer::valueOf).toList());
            case "member-restarts" -> new MemberRestarts(STORE, DIRECTORY.resolve("member-restarts"), load.out)
                    .measure(Stream.of(args).skip(1).map(Integer::valueOf).toList());
            case "feed" -> new FeedCost(DIRECTORY.resolve("feed"), load.out).compare(apps(args));
            case "footprint" -> load.footprint(number(args, 1_000_000));
            case "followers" -> load.followers(number(args, 200), args.length < 3 ? 5 : Integer.parseInt(args[2]));
            case "cold" -> load.cold(seconds(args, 10));
            case "in-turns" -> load.inTurns(number(args, 5));
            case "watch" -> load.watch(seconds(args, 20), args.length < 3 ? 1_000 : Integer.parseInt(args[2]));
            case "catch-up" -> load.catchUp(number(args, 3), args.length < 3 ? 180 : Integer.parseInt(args[2]));
            default -> {
                System.err.println(
                        """
                                usage: Load in-process [seconds]       writes to three nodes in this process
                                       Load http [seconds]             writes to three replicas over HTTP
                                       Load tls [seconds]              the same, over TLS and without it
                                       Load restarts [runs]            until a follower is ready, over TLS and without it
                                       Load fail-over [kills]          from kill -9 of the leader to the next acknowledged write
                                       Load faults [rounds]            writes while a process hangs, until a leader steps down, and a stop
                                       Load slow-leader [rounds]       the longest time without a write while an fsync of the leader takes 700 ms
                                       Load idle [seconds]             CPU of each of three replicas when nothing happens
                                       Load start-up <app> <app> ...   what jars or executables need to start, compared with the first
                                       Load follower-start <app> ...   the same, as followers with a token
                                       Load sample                     the start of the sample with and without the extension, and an archive
                                       Load applications [count]       writes to a store with so many applications, and five followers of each
                                       Load tokens [applications]      what a follower with its own token pays for so many others, and how soon it gets a change
                                       Load store <app> <app> ...      writes to builds of the ready-made store and to etcd, in turns
                                       Load imports [applications]     imports of large files, alone, beside so many applications, and into etcd
                                       Load import-growth [rounds]     dry runs of imports, and of files that are ten times as large
                                       Load fleet <followers> ...      a change on its way to so many followers with tokens, for each of the numbers
                                       Load member-restarts <followers> ...  the same during a stop and a kill, beside etcd
                                       Load feed <app> <app> ...       CPU of builds of the ready-made store and of etcd for one change to one follower
                                       Load footprint [writes]         disk and memory of three replicas while so much is written
                                       Load followers [followers] [processes]  changes on their way to many followers, also while nodes are killed
                                       Load cold [seconds]             writes to replicas that have just started, restart and are killed, and to etcd
                                       Load in-turns [rounds]          short runs of writes and reads, alternating with etcd
                                       Load watch [seconds] [watches]  from acknowledgement to event, with so many watches on one replica
                                       Load catch-up [rounds] [bytes]  writes while a follower is caught up by a snapshot, with values of up to so many bytes""");
                System.exit(2);
            }
        }
    }

    private static int number(String[] args, int otherwise) {
        int number = args.length < 2 ? otherwise : args[1].matches("[1-9]\\d{0,8}") ? Integer.parseInt(args[1]) : 0;
        if (number == 0) {
            System.err.println(args[1] + " is not a positive number");
            System.exit(2);
        }
        return number;
    }

    private static List<Path> apps(String[] args) {
        return Stream.of(args).skip(1).map(Path::of).toList();
    }

    private static Duration seconds(String[] args, int otherwise) {
        return Duration.ofSeconds(number(args, otherwise));
    }

    private void inProcess(Duration duration) throws IOException {
        Files.createDirectories(DIRECTORY);
        out.println("append and force of 256 bytes alone   " + forcedAppends(duration.dividedBy(4)));
        // Twice each, in turns: what is compiled meanwhile serves both.
        for (boolean tls : List.of(false, true, false, true)) {
            out.println(tls ? "over TLS" : "in plain text");
            inProcess(duration, tls);
        }
    }

    private void inProcess(Duration duration, boolean tls) throws IOException {
        try (var cluster = InProcessCluster.start(Files.createTempDirectory(DIRECTORY, "in-process"), tls)) {
            out.println("through the leader     " + Writers.run(1, duration, duration, cluster.throughLeader()));
            out.println("through a follower     " + Writers.run(1, duration.dividedBy(2), duration, cluster.throughFollower()));
            for (int writers : List.of(64, 256)) {
                out.println("through all in turn    " + Writers.run(writers, duration.dividedBy(2), duration, cluster::write));
            }
        }
    }

    /** What the disk takes, without anything of ours: no durable write is faster. */
    private static Percentiles forcedAppends(Duration duration) throws IOException {
        Path path = Files.createTempFile(DIRECTORY, "append", null);
        var took = new ArrayList<Duration>();
        try (var file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            int capacity = 64 << 20;
            file.write(ByteBuffer.allocate(capacity));
            file.force(true);
            file.position(0);
            ByteBuffer bytes = ByteBuffer.allocateDirect(256);
            for (long end = System.nanoTime() + duration.toNanos(); System.nanoTime() < end;) {
                long begun = System.nanoTime();
                file.write(bytes.rewind(), took.size() * 256L % capacity);
                file.force(false);
                took.add(Duration.ofNanos(System.nanoTime() - begun));
            }
        }
        return new Percentiles(took);
    }

    private void http(Duration duration) {
        try (Cluster cluster = cluster("http")) {
            cluster.start();
            Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
            try (var throughAll = new HttpLoad(64, cluster.replicas())) {
                // Until what matters is compiled, in every replica.
                Writers.run(64, duration.multipliedBy(3), Duration.ofSeconds(1), throughAll::write);
            }
            for (int writers : WRITERS) {
                try (var throughAll = new HttpLoad(writers, cluster.replicas());
                        var throughLeader = new HttpLoad(writers, List.of(leader))) {
                    out.println("HTTP, all    " + Writers.run(writers, duration.dividedBy(2), duration, throughAll::write));
                    out.println("HTTP, leader " + Writers.run(writers, duration.dividedBy(2), duration, throughLeader::write));
                }
            }
        }
    }

    /** Each twice, in turns. */
    private void tls(Duration duration) throws IOException {
        for (boolean tls : List.of(false, true, false, true)) {
            try (Cluster cluster = cluster("tls")) {
                if (!tls) {
                    cluster.replicas().forEach(Load::talkInPlainText);
                }
                cluster.start();
                Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
                out.println(tls ? "over TLS" : "in plain text");
                for (int writers : WRITERS) {
                    try (var throughLeader = new HttpLoad(writers, List.of(leader))) {
                        out.println("HTTP, leader "
                                + Writers.run(writers, duration.multipliedBy(2), duration, throughLeader::write));
                    }
                }
            }
        }
    }

    /** Of a follower over TLS and of one in plain text, in turns: so whatever else the machine does delays both. */
    private void restarts(int runs) throws IOException {
        try (Cluster overTls = cluster("restarts-tls"); Cluster inPlainText = cluster("restarts-plain")) {
            inPlainText.replicas().forEach(Load::talkInPlainText);
            var restarts = new TreeMap<String, Restarts>();
            for (Cluster cluster : List.of(overTls, inPlainText)) {
                cluster.start();
                Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
                Replica follower = cluster.replicas().stream().filter(it -> it != leader).findFirst().orElseThrow();
                restarts.put(cluster == overTls ? "over TLS" : "in plain text", new Restarts(follower));
            }
            for (int run = 0; run <= runs; run++) { // The first one fills the page cache.
                for (Restarts measured : restarts.values()) {
                    measured.add(run > 0);
                }
            }
            restarts.forEach((what, measured) -> out.println(what + ": " + measured));
        }
    }

    /** How long one replica takes, again and again, from the start of its process until it is ready. */
    private static final class Restarts {
        private final Replica replica;
        private final List<Duration> times = new ArrayList<>();
        private long bytes;

        Restarts(Replica replica) {
            this.replica = replica;
        }

        void add(boolean counts) throws IOException {
            replica.stop();
            long begun = System.nanoTime();
            replica.start();
            replica.awaitReady(Cluster.START_TIMEOUT);
            if (counts) {
                times.add(Duration.ofNanos(System.nanoTime() - begun));
                bytes += Gauge.residentBytes(replica.handle());
            }
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "a follower is ready after %s, %d MB resident then (mean)",
                    new Percentiles(times),
                    (bytes / times.size()) >> 20);
        }
    }

    private static void talkInPlainText(Replica replica) {
        replica.unset("quarkus.raft-config.peer.secret");
        replica.set("quarkus.raft-config.peer.insecure", "true");
    }

    private void failOver(int kills) {
        var firstAcks = new ArrayList<Duration>();
        try (Cluster cluster = cluster("fail-over")) {
            for (int kill = 0; kill < kills; kill++) {
                cluster.start();
                Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
                firstAcks.add(cluster.killAndWrite(leader, "load.kills", Integer.toString(kill)).firstAck());
                out.print('.');
                out.flush();
            }
        }
        out.println();
        out.println("kill -9 of the leader to the next acknowledged write: " + new Percentiles(firstAcks));
    }

    private void slowLeader(int rounds) throws IOException, InterruptedException {
        try (Cluster cluster = cluster("slow-leader")) {
            new SlowLeader(cluster, DIRECTORY.resolve("slow-disk"), out).measure(rounds);
        }
    }

    private void faults(int rounds) {
        try (Cluster cluster = cluster("faults");
                Replica follower = new Replica("orders", Ports.free(), DIRECTORY.resolve("faults/orders").toAbsolutePath(),
                        EXECUTABLE.orElse(APP).toAbsolutePath(), JVM, Map.of())) {
            new Faults(cluster, follower, out).measure(rounds);
        }
    }

    private void idle(Duration duration) {
        try (Cluster cluster = cluster("idle")) {
            cluster.start();
            Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
            pause(Duration.ofMinutes(3)); // Until the code for heartbeats is compiled.
            List<Duration> before = cluster.replicas().stream().map(Load::cpu).toList();
            pause(duration);
            for (int i = 0; i < before.size(); i++) {
                Replica replica = cluster.replicas().get(i);
                double share = (double) cpu(replica).minus(before.get(i)).toNanos() / duration.toNanos();
                out.printf(Locale.ROOT, "idle %-8s  %.2f %% of a core%n", replica == leader ? "leader" : "follower",
                        100 * share);
            }
        }
    }

    private static Duration cpu(Replica replica) {
        return replica.handle().info().totalCpuDuration().orElseThrow();
    }

    private void importGrowth(int rounds) {
        try (ReadyMadeStore store = ReadyMadeStore.start(EXECUTABLE.orElse(STORE), DIRECTORY.resolve("import-growth"), 1)) {
            new ImportGrowth(store.leader(), rounds, out).measure();
        }
    }

    private void footprint(int writes) throws IOException {
        try (Cluster cluster = cluster("footprint")) {
            new Footprint(cluster, out).measure(writes, DIRECTORY);
        }
    }

    private void followers(int count, int processes) throws IOException, InterruptedException {
        try (Cluster cluster = cluster("followers")) {
            Path shown = Files.createDirectories(DIRECTORY.resolve("followers/shown"));
            new FollowersLoad(cluster, shown, out).measure(processes, count / processes, Duration.ofSeconds(20));
        }
    }

    private void followerStart(List<Path> apps) throws IOException {
        try (Cluster cluster = Cluster.of(APP.toAbsolutePath(), DIRECTORY.resolve("follower-start").toAbsolutePath(),
                Cluster.SMALL_JVM, 1)) {
            Replica member = cluster.replicas().getFirst();
            String address = serveFollowers(member);
            cluster.start();
            StartUp.fill(member);
            String token = SharedFollowerToken.of(member.setting("quarkus.raft-config.peer.secret")).text();
            new StartUp(DIRECTORY, JVM,
                    Map.of("quarkus.raft-config.follow", address, "quarkus.raft-config.follow-token", token), out)
                    .compare(apps);
        }
    }

    private void applications(int count) {
        try (Cluster cluster = cluster("applications")) {
            new ApplicationsLoad(cluster, out).measure(count);
        }
    }

    private void tokens(int applications) throws IOException {
        TokensLoad load = new TokensLoad(STORE.toAbsolutePath(), DIRECTORY.resolve("tokens").toAbsolutePath(), JVM,
                applications, out);
        load.compareWithAndWithoutOthers(ORDERS.toAbsolutePath());
        load.measureArrivals();
    }

    /** Gives {@code member} a port for followers, and returns its address. */
    static String serveFollowers(Replica member) {
        int port = Ports.free();
        member.set("quarkus.raft-config.followers.host", "127.0.0.1");
        member.set("quarkus.raft-config.followers.port", Integer.toString(port));
        return "127.0.0.1:" + port;
    }

    /** @param warmUp with 64 writers, before their writes are counted */
    private void cold(Duration warmUp) throws IOException {
        ColdStart.rehearse();
        withEachSubject(subject -> {
            new ColdStart(out).measure(subject, warmUp);
            try (Gaps gaps = new Gaps(subject, out)) {
                gaps.measure();
            }
        });
    }

    /** The runs are short, so a change in the speed of the machine affects all subjects alike. */
    private void inTurns(int rounds) throws IOException {
        ColdStart.rehearse();
        for (int round = 0; round < rounds; round++) {
            withEachSubject(new ColdStart(out)::measureBriefly);
        }
    }

    /** Starts each subject with empty directories, one after the other. */
    private void withEachSubject(Consumer<Subject> measurement) throws IOException {
        if (EXECUTABLE.isPresent()) {
            try (Subject executable = Subject.of("executable", cluster("cold"))) {
                measurement.accept(executable);
            }
        }
        try (Subject own = Subject.of("raft-config", cluster(APP, "cold"))) {
            measurement.accept(own);
        }
        if (!Etcd.isInstalled()) {
            out.println("etcd is not on the PATH, so nothing is compared with it");
            return;
        }
        try (Subject etcd = Etcd.start(Files.createTempDirectory(DIRECTORY, "etcd"))) {
            measurement.accept(etcd);
        }
    }

    private void watch(Duration duration, int watches) throws IOException {
        try (Cluster cluster = cluster("watch")) {
            new WatchLoad(cluster, watches, out).measure(duration);
        }
    }

    private void catchUp(int rounds, int valueBytes) throws IOException {
        try (Cluster cluster = cluster("catch-up")) {
            new CatchUp(cluster, valueBytes, out).measure(rounds);
        }
    }

    private static Cluster cluster(String name) {
        return cluster(EXECUTABLE.orElse(APP), name);
    }

    private static Cluster cluster(Path app, String name) {
        return Cluster.of(app.toAbsolutePath(), DIRECTORY.resolve(name).toAbsolutePath(), withArchive(app, DIRECTORY, JVM), 3);
    }

    static List<String> withArchive(Path app, Path directory, List<String> jvm) {
        return ARCHIVE && !Replica.isExecutable(app) ? Archive.make(app, directory, jvm) : jvm;
    }

    static void pause(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        for (long left = duration.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
