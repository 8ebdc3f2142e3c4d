package io.quarkiverse.raftconfig.it.cluster.operations;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Requests.at;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.app;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.jar;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ClusterTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.http.Reply;

/** What can only go wrong in a native executable, or between executables and JVMs. */
@Tag("native")
@ClusterTest
class ExecutableIT {

    private static final String API = "/raft-config/v1/";
    private static final String SECRET = "quarkus.raft-config.peer.secret";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void aRollingUpdateToExecutablesAndBackLosesNoWrite(@TempDir Path directory) {
        try (Cluster jvms = Cluster.of(jar(), directory, Cluster.SMALL_JVM, 3)) {
            jvms.start();

            RollingRestart.of(jvms, List.of(it -> it.useApp(app()), it -> it.useApp(jar())));
        }
    }

    @Test
    void eachProcessHasItsOwnStorageId(Cluster cluster) {
        List<String> ids = cluster.replicas().getFirst().status().json().path("membership").findValuesAsText("storageId");

        assertThat(ids).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void anExecutableAnswersAsAJvmDoes(@TempDir Path directory) {
        try (Replica jvm = alone(jar(), directory.resolve("jvm"));
                Replica executable = alone(app(), directory.resolve("own"))) {
            // when both are asked what they declare
            Reply schema = jvm.get(API + "schema");

            // then it is the same
            assertThat(executable.get(API + "schema").json()).isEqualTo(schema.json());

            // and they accept and reject the same values for each name, with the same words
            List<String> rejected = new ArrayList<>();
            for (String declared : schema.json().path("declarations").valueStream().map(it -> it.path("name").asText())
                    .toList()) {
                String name = declared.replace("[*]", "%5B0%5D").replace("*", "key");
                for (String value : List.of("", "x y", "-1", "7", "101", "1.5", "3s", "99999999999", "a,b")) {
                    List<String> problems = problems(jvm, name, value);
                    assertThat(problems(executable, name, value)).as("%s=%s", name, value).isEqualTo(problems);
                    rejected.addAll(problems);
                }
            }
            assertThat(rejected).anyMatch(it -> it.contains("whole number"));
        }
    }

    private static List<String> problems(Replica replica, String name, String value) {
        Reply reply = replica.ask(PATIENCE, "PUT", API + "properties/" + name + "?dryRun=true", value);
        assertThat(reply.status()).as(reply.body()).isIn(200, 201, 422);
        return reply.json().path("violations").findValuesAsText("message");
    }

    @Test
    void itImportsAFileInAnyCharsetFromAClientThatWaitsForContinue(Cluster cluster) throws Exception {
        Replica replica = cluster.replicas().getFirst();
        HttpRequest request = HttpRequest.newBuilder(replica.uri().resolve(API + "import")).timeout(PATIENCE)
                .version(HttpClient.Version.HTTP_1_1).expectContinue(true)
                .headers("Content-Type", "application/yaml;charset=windows-1250", "If-Match", "*")
                .POST(HttpRequest.BodyPublishers.ofString("shop: {banner: Łódź}", Charset.forName("windows-1250"))).build();

        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());

        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(replica.api().readLinearizable("shop.banner")).isEqualTo("Łódź");
    }

    @Test
    void theConsoleKnowsTheSourceOfDeployedValues(Cluster cluster) {
        Replica replica = cluster.replicas().getFirst();

        List<String> sources = replica.get(API + "nodes/a/effective?prefix=seller.name").json().findValuesAsText("source");

        assertThat(sources).hasSize(1);
        at(replica).get("/raft-config/properties/member-uses.js").then().statusCode(200)
                .body(containsString("'" + sources.getFirst() + "'"));
    }

    @Test
    void aLogLevelFollows(Cluster cluster) {
        Replica replica = cluster.replicas().getFirst();

        replica.api().write("quarkus.log.level", "DEBUG");
        try {
            await().atMost(PATIENCE).until(() -> {
                replica.get("/shop/quote?item=none");
                return replica.logTail(200).contains(" DEBUG ");
            });
        } finally {
            at(replica).delete(Requests.property("quarkus.log.level")).then().statusCode(200);
        }
    }

    @Test
    void itCreatesATokenWithWhichAnExecutableFollowsAJvm(@TempDir Path directory) throws Exception {
        try (Cluster jvm = Cluster.of(jar(), directory, Cluster.SMALL_JVM, 1);
                Followers followers = new Followers(jvm, directory, Cluster.SMALL_JVM)) {
            jvm.start();
            Replica member = jvm.replicas().getFirst();
            Replica follower = followers.make("follower");
            follower.unset(SECRET);

            follower.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", tool(0, member, "token").strip());
            follower.start();
            follower.awaitReady(Cluster.START_TIMEOUT);
            member.api().write("shop.banner", "followed");

            await().atMost(PATIENCE).until(() -> Requests.injectedBanner(follower), "followed"::equals);
        }
    }

    @Test
    void itRecoversTheDataOfAJvm(@TempDir Path directory) throws Exception {
        try (Cluster jvms = Cluster.of(jar(), directory, Cluster.SMALL_JVM, 3)) {
            // given a JVM with a value, whose peers are lost
            jvms.start();
            Replica survivor = jvms.replicas().getFirst();
            String data = survivor.dataDirectory().toString();
            survivor.api().write("shop.banner", "what is left");
            tool(3, survivor, "verify", data);
            jvms.replicas().forEach(Replica::kill);

            // when the executable checks and recovers its directory
            assertThat(tool(0, survivor, "verify", data)).contains("Intact");
            assertThat(tool(4, survivor, "recover", data, "--node-id", "a")).contains("Nothing was changed");
            tool(0, survivor, "recover", data, "--node-id", "a", "--yes");

            // then it leads alone, with that value
            survivor.useApp(app());
            survivor.start();
            survivor.awaitReady(Cluster.START_TIMEOUT);
            at(survivor).get(API + "status").then().body("membership.voters.size()", is(1));
            assertThat(survivor.api().readLinearizable("shop.banner")).isEqualTo("what is left");
        }
    }

    @Test
    void collectionsOfAFullStoreCauseNoElection(@TempDir Path directory) {
        // given the heap of k8s/native, and nearly as much state as the default limits allow
        try (Cluster full = Cluster.of(app(), directory, List.of("-Xmx256m", "-XX:+PrintGC"), 3)) {
            full.start();
            Replica leader = full.awaitLeader(Cluster.START_TIMEOUT);
            long term = leader.status().json().get("term").asLong();

            // when all of it is written five times
            for (int round = 0; round < 5; round++) {
                String value = String.valueOf(round).repeat(1_600);
                for (int hundred = 0; hundred < 99; hundred++) {
                    Map<String, String> values = IntStream.range(100 * hundred, 100 * hundred + 100).boxed()
                            .collect(Collectors.toMap(it -> "full." + it, it -> value));
                    at(leader).contentType("application/merge-patch+json").header("If-Match", "*").body(values)
                            .patch(API + "properties").then().statusCode(200);
                }
            }

            // then each node has collected its whole heap, and the term is the same
            for (Replica replica : full.replicas()) {
                assertThat(replica.log()).content().contains("Full GC");
                assertThat(replica.status().json().get("term").asLong()).isEqualTo(term);
            }
        }
    }

    private static Replica alone(Path app, Path directory) {
        Replica replica = new Replica("a", Ports.free(), directory, app, Cluster.SMALL_JVM, Map.of());
        replica.start();
        replica.awaitReady(Cluster.START_TIMEOUT);
        return replica;
    }

    /** Runs it with the secret of {@code node}, and returns what it prints. */
    private static String tool(int exitCode, Replica node, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                Stream.concat(Stream.of(app().toString(), "raft-config-tool"), Stream.of(arguments)).toList());
        command.environment().put("QUARKUS_RAFT_CONFIG_PEER_SECRET", node.setting(SECRET));
        Process tool = Orphans.watch(command.redirectErrorStream(true).start());
        String printed = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(tool.waitFor()).as(printed).isEqualTo(exitCode);
        return printed;
    }
}
