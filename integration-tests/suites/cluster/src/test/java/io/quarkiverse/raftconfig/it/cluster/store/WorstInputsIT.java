package io.quarkiverse.raftconfig.it.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.FileKind;
import io.quarkiverse.raftconfig.it.FileKind.Shape;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ApiDocument;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * Three members of the ready-made store run with the heap and the options of their image, and the default time limits. One team
 * and an administrator send each route its worst inputs: at a limit, just above it, and at ten times the limit. Meanwhile
 * another team writes ten times a second. The times need a quiet machine, so the test only prints them.
 */
@Tag("alone")
@Tag("long")
class WorstInputsIT {
    private static final String TEAM = "orders";
    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain";
    private static final String OWN = "?application=orders&unknown=accept&timeout=60s";
    private static final int NAME_MAX = 255;
    private static final int VALUE_MAX = 64 << 10;
    private static final int OPERATIONS_MAX = 128;
    private static final int IMPORT_MAX = 8 << 20;
    private static final int SMALL_BODY_MAX = 64 << 10;
    private static final Map<String, Integer> BODY_MAX = Map.of("PUT /properties/{name}", 6 * VALUE_MAX + (16 << 10),
            "PATCH /properties", (6 << 20) + (16 << 10), "POST /transactions", (6 << 20) + (16 << 10), "POST /import",
            IMPORT_MAX,
            "POST /restore", 128 << 20);

    private final Cluster cluster = StoreMembers.asInImage(ThreeReplicas.directory(WorstInputsIT.class), 3,
            System.getProperty("inputs.heap", "512m"));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ConcurrentLinkedQueue<CompletableFuture<Duration>> writesOfOthers = new ConcurrentLinkedQueue<>();
    private final Map<String, Duration> timesOfQuickRequests = new TreeMap<>();
    private volatile @Nullable RawRequest inProgress;
    private final SoftAssertions softly = new SoftAssertions();
    private final Map<Integer, Integer> statuses = new TreeMap<>();

    @AfterEach
    void stopAll() {
        clock.shutdownNow();
        threads.shutdownNow();
        cluster.close();
    }

    @Test
    void noRequestEndsAMemberOrFailsAWriteOfAnotherTeam() throws IOException {
        // given a store to which another team writes
        start();

        // when all routes get their worst inputs
        sendEachRouteLongNamesAndBodies();
        sendWrites();
        sendFiles();
        sendManyAtOnce();
        leaveDuringUploads();
        readSlowly();
        readWhatExpands();

        // then all members run, none has logged an error, and each write of the other team has succeeded
        clock.shutdownNow();
        Percentiles times = new Percentiles(writesOfOthers.stream().map(CompletableFuture::join).toList());
        System.out.println("responses by status: " + statuses + "\nwrites of another team (aim: p99 below 1 s): " + times);
        System.out.println("requests that need little work (aim: each below 1 s):");
        timesOfQuickRequests.forEach((request, time) -> System.out.println(Percentiles.millis(time) + " for " + request));
        softly.assertAll();
        for (Replica member : cluster.replicas()) {
            assertThat(member.isAlive()).as(member.logTail(20)).isTrue();
            assertThat(Files.readAllLines(member.log()))
                    .noneMatch(line -> line.contains(" ERROR ") || line.contains("blocked"));
        }
        assertThat(writesOfOthers).as("writes of the other team").hasSizeGreaterThan(10);
    }

    private void start() {
        for (Replica member : cluster.replicas()) {
            member.set("quarkus.raft-config.rights.applications.own", "team-{application}");
            for (String team : List.of(TEAM, "billing")) {
                member.set("quarkus.security.users.embedded.users." + team, "of-" + team);
                member.set("quarkus.security.users.embedded.roles." + team, "team-" + team);
            }
        }
        cluster.start();
        var _ = clock.scheduleAtFixedRate(
                () -> writesOfOthers.add(CompletableFuture.supplyAsync(this::writeForAnotherTeam, threads)), 0, 100,
                TimeUnit.MILLISECONDS);
    }

    /** At the member that gets the bad inputs. */
    private Duration writeForAnotherTeam() {
        RawRequest beside = inProgress;
        long began = System.nanoTime();
        Reply reply = RawRequest
                .of("billing", "PUT", "/properties/limit?application=billing&unknown=accept&timeout=60s", TEXT, "1")
                .sendTo(member());
        assertThat(reply.isSuccess()).as(reply.body()).isTrue();
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        if (beside != null && took.toMillis() > 700) {
            System.out.println("a write has taken " + Percentiles.millis(took) + " beside " + beside);
        }
        return took;
    }

    private void sendEachRouteLongNamesAndBodies() {
        for (String operation : ApiDocument.read().operations()) {
            String method = operation.split(" ", 2)[0];
            String path = operation.split(" ", 2)[1];
            // Some reads ignore their parameters and their body.
            Integer[] rejected = method.equals("GET") ? new Integer[] { 200, 400, 404 } : new Integer[] { 400, 404, 413, 415 };
            for (int length : around(NAME_MAX)) {
                // An HTTP server accepts only 4,096 characters in the first line of a request, so one of them is encoded.
                String name = URLEncoder.encode("a[0]", StandardCharsets.UTF_8) + ".a".repeat((length - 4) / 2)
                        + "a".repeat(length % 2);
                String shortPath = path.replaceAll("\\{\\w+}", "x");
                // Their mistake keeps these requests from changing the cluster.
                Stream.of(path.replaceFirst("\\{\\w+}", name).replaceAll("\\{\\w+}", "x") + "?mistake=1",
                        shortPath + "?mistake=1&prefix=" + name, shortPath + "?mistake=1&application=" + name)
                        .forEach(target -> expect(RawRequest.of("admin", method, target, JSON, ""), rejected));
            }
            int max = BODY_MAX.getOrDefault(operation, SMALL_BODY_MAX);
            String target = path.replaceAll("\\{\\w+}", "x") + "?mistake=1";
            String type = method.equals("PATCH") ? "application/merge-patch+json" : JSON;
            for (String filling : List.of("{\"a\":", "{},", "\"" + "x".repeat(999))) {
                String body = "{\"a\":[" + filling.repeat((Math.min(max, IMPORT_MAX) - 6) / filling.length());
                expect(RawRequest.of("admin", method, target, type, body).paddedTo(max), rejected);
            }
            expect(RawRequest.of("admin", method, target, type, "{}").paddedTo(max + 1), 413);
            expect(RawRequest.of("admin", method, target, type, "{}").paddedTo(10L * max), 413);
        }
    }

    private void sendWrites() {
        for (int length : around(VALUE_MAX)) {
            expect(RawRequest.of(TEAM, "PUT", "/properties/a" + OWN, TEXT, "\1".repeat(length)),
                    length > VALUE_MAX ? 413 : 201);
        }
        for (int count : List.of(OPERATIONS_MAX, OPERATIONS_MAX + 1, 10 * OPERATIONS_MAX, 200_000)) {
            int status = count > OPERATIONS_MAX ? 413 : 200;
            String value = "\\u0001".repeat(count > OPERATIONS_MAX ? 0 : 8_000);
            expect(patch(count, value), status);
            expect(RawRequest.of(TEAM, "POST", "/transactions" + OWN, JSON,
                    "{\"success\":[" + join(count, ",", i -> "{\"name\":\"" + i + "\",\"value\":\"" + value + "\"}") + "]}"),
                    status);
        }
        expect(RawRequest.of("admin", "POST", "/restore", "application/octet-stream", "other").paddedTo(100_000_000), 400);
        expect(RawRequest.of("admin", "POST", "/restore", "application/octet-stream", "RAFTCFBK").paddedTo(60_000_000), 400,
                413);
    }

    private static RawRequest patch(int names, String value) {
        return RawRequest.of(TEAM, "PATCH", "/properties" + OWN, "application/merge-patch+json",
                "{" + join(names, ",", i -> "\"" + i + "\":\"" + value + "\"") + "}");
    }

    private void sendFiles() {
        for (FileKind kind : FileKind.values()) {
            expect(dryRun(kind.format, kind.write(new Shape(10_000, 1, 0, 1, 0))), 200, 413);
            expect(dryRun(kind.format, kind.write(new Shape(1, 1, 0, 1, 500_000))), 200);
            expect(dryRun(kind.format, kind.write(new Shape(130, 1, 0, 60_000, 0))), 200, 413);
            expect(dryRun(kind.format, kind.write(new Shape(1_000, 230, 0, 1, 0))), 200);
            expect(dryRun(kind.format, kind.write(new Shape(500, 1, 25, 1, 0))), 200);
            // Each of these exceeds a limit: that of the store, of the memory, of a name, of a value, and of the depth.
            for (Shape shape : List.of(new Shape(50_001, 1, 0, 1, 0), new Shape(500_000, 1, 0, 1, 0),
                    new Shape(51_000, 1, 25, 1, 0),
                    new Shape(1, NAME_MAX + 1, 0, 1, 0), new Shape(3_000, 10 * NAME_MAX, 0, 1, 0),
                    new Shape(1, 1, 0, VALUE_MAX + 1, 0), new Shape(12, 1, 0, 10 * VALUE_MAX, 0),
                    new Shape(1, 1, 20_000, 1, 0))) {
                expect(dryRun(kind.format, kind.write(shape)), 400, 413, 507);
            }
        }
        expectAtOnce(dryRun("properties", "a" + "[0]".repeat(20_000) + "=1"), 400);
        expectAtOnce(dryRun("properties", "banner:\n" + "# a comment\n".repeat(3_000)), 200);
        expectAtOnce(dryRun("yaml", "[".repeat(100_000)), 400);
        expectAtOnce(dryRun("yaml", join(7, "\n", i -> "a" + i + ": " + "x".repeat(1_000_000))), 413);
        expectAtOnce(dryRun("yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a.properties: &a |\n"
                + "    # a comment\n".repeat(40_000) + join(5_000, "\n", i -> "  a" + i + ".properties: *a")), 413);
        expectAtOnce(patch(400_000, ""), 413);
    }

    private void sendManyAtOnce() {
        String values = FileKind.PROPERTIES.write(new Shape(130, 1, 0, 60_000, 0));
        atOnce(30, dryRun("properties", values), 200);
        atOnce(30, dryRun("properties", FileKind.PROPERTIES.write(new Shape(10_000, 1, 0, 1, 0))), 200);
        atOnce(4, patch(400_000, ""), 413);
        atOnce(14, RawRequest.of(TEAM, "POST", "/import" + OWN, TEXT, values), 200);
        // A small file, but its response has all the old values.
        atOnce(100, dryRun("properties", FileKind.PROPERTIES.write(new Shape(130, 1, 0, 1, 0))), 200);
        for (String path : List.of("/export?format=yaml&", "/properties?limit=1000&", "/revisions?", "/diff?from=0&")) {
            atOnce(100, RawRequest.of(TEAM, "GET", path + "application=orders", JSON, ""), 200, 410);
        }
    }

    /** Some leave before their login is checked. The next large import shows that none has kept its memory. */
    private void leaveDuringUploads() throws IOException {
        for (int i = 0; i < 100; i++) {
            dryRun("properties", "a=1").leaveAfterBeginning(member(), IMPORT_MAX);
        }
        RawRequest large = dryRun("properties", FileKind.PROPERTIES.write(new Shape(130, 1, 0, 60_000, 0)));
        await().atMost(Duration.ofSeconds(20)).until(() -> large.sendTo(member()).isSuccess());
    }

    /** Small stored values can become a response of any size. */
    private void readWhatExpands() {
        store("gaps", join(2_000, "\n", i -> "a" + i + "[9]".repeat(78) + "=1"));
        expect(RawRequest.of("admin", "GET", "/export?application=gaps&format=yaml", JSON, ""), 413);
        store("flags", join(20_000, "\n", i -> "flags.f" + i + "=20%"));
        expect(RawRequest.of("admin", "GET", "/export?application=flags&format=flagd", JSON, "").accepting("application/yaml"),
                200,
                413);
        store("weak", join(60, "\n", i -> "list" + i + "=" + ",".repeat(60_000)));
        store("strong", join(60, "\n", i -> "list" + i + "[1]=x"));
        expect(RawRequest.of("admin", "GET", "/spring/a/weak,strong/list1,list2,list3,list4,list5", JSON, "")
                .accepting("application/vnd.spring-cloud.config-server.v2+json"), 413);
    }

    private void store(String application, String file) {
        RawRequest request = RawRequest.of("admin", "POST", "/import?unknown=accept&timeout=60s&application=" + application,
                TEXT, file);
        inProgress = request;
        // The memory of clients that have just left may still count.
        Reply reply = await().atMost(Duration.ofMinutes(2)).until(() -> request.sendTo(member()), it -> it.status() != 429);
        softly.assertThat(reply.status()).as("%s: %.500s", request, reply.body()).isIn(200, 413);
    }

    /** Clients open exports and watches, and read nothing of them. A backup still has room. */
    private void readSlowly() throws IOException {
        List<Socket> readers = new ArrayList<>();
        try {
            for (int i = 0; i < 100; i++) {
                readers.add(RawRequest.of(TEAM, "GET", "/watch?application=orders&prefix=n", JSON, "").open(member()));
            }
            expect(RawRequest.of(TEAM, "POST", "/import" + OWN, TEXT,
                    FileKind.PROPERTIES.write(new Shape(130, 1, 0, 59_000, 0))), 200);
            for (int i = 0; i < 100; i++) {
                readers.add(RawRequest.of(TEAM, "GET", "/export?application=orders", JSON, "").open(member()));
                assertThat(readers.getLast().getInputStream().read()).isEqualTo('H');
            }
            expect(RawRequest.of(TEAM, "GET", "/export?application=orders", JSON, ""), 429);
            expect(RawRequest.of("admin", "GET", "/backup", JSON, ""), 200);
        } finally {
            for (Socket reader : readers) {
                reader.close();
            }
        }
    }

    /** At least one of the requests is not rejected with 429. */
    private void atOnce(int count, RawRequest request, Integer... otherwise) {
        inProgress = request;
        List<Reply> replies = Stream.generate(() -> CompletableFuture.supplyAsync(() -> request.sendTo(member()), threads))
                .limit(count).toList().stream().map(CompletableFuture::join).toList();
        replies.forEach(it -> statuses.merge(it.status(), 1, Integer::sum));
        softly.assertThat(replies.stream().map(Reply::status).filter(it -> it != 429)).as("%d times %s", count, request)
                .isNotEmpty().isSubsetOf(otherwise);
    }

    private void expectAtOnce(RawRequest request, int status) {
        long began = System.nanoTime();
        expect(request, status);
        timesOfQuickRequests.put(request.toString(), Duration.ofNanos(System.nanoTime() - began));
    }

    private void expect(RawRequest request, Integer... expected) {
        inProgress = request;
        Reply reply = request.sendTo(member());
        statuses.merge(reply.status(), 1, Integer::sum);
        softly.assertThat(reply.status()).as("%s: %.500s", request, reply.body()).isIn(List.of(expected));
        if (!reply.isSuccess()) {
            softly.assertThat(reply.json().findValue("code")).as("%s: %.500s", request, reply.body()).isNotNull();
        }
    }

    private static RawRequest dryRun(String format, String file) {
        return RawRequest.of(TEAM, "POST", "/import" + OWN + "&dryRun=true&format=" + format, TEXT, file);
    }

    private static List<Integer> around(int limit) {
        return List.of(limit, limit + 1, 10 * limit);
    }

    private static String join(int count, String separator, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(separator));
    }

    private Replica member() {
        return cluster.replicas().getFirst();
    }
}
