package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.network.Network;
import io.quarkiverse.raftconfig.it.cluster.network.RelayedReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/** Applications without this extension, with the code and the settings of {@code docs/how-to/other-applications.md}. */
@Tag("other-applications")
@ExtendWith(RelayedReplicas.class)
class OtherApplicationsIT {
    private static final Path PAGE = Path.of("..", "..", "..", "docs", "how-to/other-applications.md");
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SPRING = "/raft-config/v1/spring-strict";

    private static Followers followers;

    private final List<Replica> applications = new ArrayList<>();
    private final List<Process> scripts = new ArrayList<>();

    @BeforeAll
    static void serveFollowers(Cluster cluster) {
        followers = new Followers(cluster, directory(), LongLimits.JVM);
    }

    @BeforeEach
    void removeAll(Cluster cluster) throws IOException {
        Map<String, @Nullable String> none = new HashMap<>();
        cluster.replicas().getFirst().get("/raft-config/v1/properties?limit=1000").json().path("properties")
                .forEach(it -> none.put(it.path("name").textValue(), null));
        write(cluster, none);
    }

    @AfterEach
    void stopAll() {
        applications.forEach(Replica::close);
        scripts.forEach(Process::destroyForcibly);
    }

    @Test
    void springBootAndQuarkusReadWhatIsStored(Cluster cluster) throws IOException {
        // given texts with dollars, quotes, line breaks and umlauts, a map, a list, and a value for a profile
        Map<String, String> texts = texts();
        Map<String, String> stored = new LinkedHashMap<>();
        texts.forEach((name, text) -> stored.put("orders.texts." + name, text));
        stored.putAll(Map.of("orders.fees.\"a.b/c\"", "1", "orders.fees.Card_1", "2", "%prod.orders.fees.Card_1", "3",
                "orders.tags", "old,older"));
        write(cluster, stored);
        write(cluster, Map.of("orders.tags[0]", "a, b", "orders.tags[1]", "ü"));

        // when Spring Boot and Quarkus start, then both read the same as is stored
        JsonNode expected = JSON.valueToTree(
                Map.of("texts", texts, "fees", Map.of("a.b/c", 1, "Card_1", 3), "tags", List.of("a, b", "ü")));
        awaitRead(startSpring(cluster, Map.of("spring.cloud.config.headers.Prefer", "expressions=allow")), expected);
        awaitRead(startQuarkus(cluster.replicas().get(1)), expected);
    }

    @Test
    void springBootGetsChangesWhileAReplicaIsDown(Cluster cluster) throws IOException {
        // given Spring Boot with three addresses
        write(cluster, Map.of("orders.texts.state", "first"));
        Replica spring = startSpring(cluster);
        awaitState(spring, "first");

        // when the replica is killed that it has asked, then it gets the next change, without a restart and after one
        cluster.replicas().get(0).kill();
        cluster.awaitLeader(Cluster.START_TIMEOUT).api().write("orders.texts.state", "second");
        awaitState(spring, "second");
        spring.stop();
        spring.start();
        awaitState(spring, "second");

        // when only one is left, then it starts with the last known values
        cluster.replicas().get(1).kill();
        spring.stop();
        spring.start();
        awaitState(spring, "second");
    }

    @Test
    void springBootStartsWithListsThatHaveGapsAndWithSeveralLabels(Cluster cluster) throws IOException {
        // given a list without its second element, and properties below two prefixes
        write(cluster, Map.of("orders.tags[0]", "a", "orders.tags[2]", "c", "orders.tags[3]", "d", "orders.fees.card", "1"));

        // when Spring Boot starts with both as labels, then it has both
        Replica spring = startSpring(cluster,
                Map.of("spring.cloud.config.label", "orders.tags,orders.fees.", "spring.cloud.config.send-all-labels", "true"));
        awaitRead(spring,
                JSON.valueToTree(Map.of("texts", Map.of(), "fees", Map.of("card", 1), "tags", List.of("a", "c", "d"))));

        // when its profile has one element, then it starts with the whole list
        spring.stop();
        write(cluster, Map.of("%prod.orders.tags[2]", "x"));
        spring.start();
        awaitRead(spring,
                JSON.valueToTree(Map.of("texts", Map.of(), "fees", Map.of("card", 1), "tags", List.of("a", "x", "d"))));
    }

    @Test
    void springBootDoesNotStartWithABranchAsItsLabel(Cluster cluster) throws IOException {
        write(cluster, Map.of("orders.texts.state", "first"));

        Replica spring = startSpring(cluster, Map.of("spring.cloud.config.label", "main"));

        Awaitility.await().atMost(SOON).until(() -> !spring.isAlive());
        assertThat(spring.logTail(100)).contains("None of labels [main] found");
    }

    @Test
    void springBootGetsTheCurrentValuesThoughTheFirstReplicaIsCutOffOrFrozen(Cluster cluster, Network network)
            throws IOException {
        // given a first replica that is cut off, and has an old value
        Replica first = cluster.replicas().getFirst();
        write(cluster, Map.of("orders.texts.state", "old"));
        network.isolate(first, cluster.allBut(first));
        writeThroughSecond(cluster, "current");
        assertThat(first.get("/raft-config/v1/spring/orders/prod").body()).contains("\"old\"");

        // when Spring Boot starts, then the first value that it has is the current one, and it gets the next
        Replica spring = startSpring(cluster);
        assertThat(firstState(spring)).isEqualTo("current");
        writeThroughSecond(cluster, "next");
        awaitState(spring, "next");

        // when the replica is frozen, then the same holds, long before Spring's own timeout
        spring.stop();
        first.pause();
        try {
            spring.start();
            assertThat(firstState(spring)).isEqualTo("next");
            writeThroughSecond(cluster, "last");
            awaitState(spring, "last");
        } finally {
            first.resume();
        }
    }

    /** The other replicas may have to elect a leader first. */
    private static void writeThroughSecond(Cluster cluster, String state) {
        Awaitility.await().atMost(SOON).until(() -> cluster.replicas().get(1).put("orders.texts.state", state).isSuccess());
    }

    /** The value that it has started with, before any refresh. */
    private static String firstState(Replica spring) {
        return Awaitility.await().atMost(SOON).ignoreException(UncheckedIOException.class)
                .until(() -> spring.get("/at-start").body(), it -> !it.isEmpty());
    }

    @Test
    void nodeJsGetsChangesWhileAReplicaIsDown(Cluster cluster) throws IOException {
        followsChanges(cluster, "js", "setInterval(() => process.stdout.write(JSON.stringify(config) + '\\n'), 100);\n",
                "node", "--input-type=module", "--eval");
    }

    @Test
    void pythonGetsChangesWhileAReplicaIsDown(Cluster cluster) throws IOException {
        followsChanges(cluster, "python", """
                import json, threading, time, urllib.request
                def show():
                    while True:
                        print(json.dumps(globals().get('config')), flush=True)
                        time.sleep(0.1)
                threading.Thread(target=show, daemon=True).start()
                """, "python3", "-c");
    }

    @Test
    void aScriptWaitsForAValue(Cluster cluster) throws IOException, InterruptedException {
        write(cluster, Map.of("%orders.shop.gift-wrap", "false"));
        Process script = run("script", code(cluster, "## Read a value in a script", "shell"), "sh", "-c");
        write(cluster, Map.of("%orders.shop.gift-wrap", "true"));
        awaitSuccess(script, "script");
    }

    @Test
    void nodeJsGivesEachCustomerTheSameFlagAsJava(Cluster cluster) throws IOException, InterruptedException {
        // given a flag for half of the customers, and a service in Java that starts with it
        write(cluster, Map.of("%orders.flags.new-checkout", "50%"));
        Replica orders = followers.make("orders");
        applications.add(orders);
        orders.useApp(Path.of(ThreeReplicas.required("cluster.orders")));
        orders.set("quarkus.raft-config.application", "orders");
        cluster.replicas().forEach(it -> it.api().readLinearizable("%orders.flags.new-checkout"));
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);
        BitSet inJava = BitSet
                .valueOf(Base64.getDecoder().decode(orders.ask(SOON, "GET", "/flags/new-checkout/users", null).body()));

        // when the program of the page is asked for a thousand customers
        String heading = "### Evaluate feature flags";
        // Without this file, npm would install into a parent directory that has one.
        Files.writeString(directory().resolve("package.json"), "{}");
        awaitSuccess(run("npm", code(cluster, heading, "shell"), "sh", "-c"), "npm");
        Files.writeString(directory().resolve("flags.mjs"), code(cluster, heading, "js"));
        awaitSuccess(run("flags", "node flags.mjs $(seq -f user-%g 0 999)", "sh", "-c"), "flags");

        // then it agrees with Java on each of them
        assertThat(inJava.get(0, 1000).cardinality()).isBetween(400, 600);
        assertThat(Files.readAllLines(log("flags"))).containsExactlyElementsOf(IntStream.range(0, 1000)
                .mapToObj(i -> "user-" + i + " gets the " + (inJava.get(i) ? "new" : "old") + " checkout.").toList());
    }

    private static void awaitSuccess(Process script, String name) throws IOException, InterruptedException {
        assertThat(script.waitFor(Cluster.START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(script.exitValue()).as(Files.readString(log(name))).isZero();
    }

    /** The page shows the class without its imports, and in fewer lines. */
    @Test
    void thePageShowsTheClassOfSpringBoot(Cluster cluster) throws IOException {
        String source = Files.readString(
                Path.of("../../applications/spring-boot",
                        "src/main/java/io/quarkiverse/raftconfig/it/spring/ConfigRefresh.java"));
        assertThat(source.substring(source.indexOf("@Component"))).isEqualToIgnoringWhitespace(code(cluster, "java"));
    }

    private Replica startSpring(Cluster cluster) throws IOException {
        return startSpring(cluster, Map.of());
    }

    /** With the settings of the page as its {@code application.properties}. */
    private Replica startSpring(Cluster cluster, Map<String, String> others) throws IOException {
        Path directory = Files.createDirectories(directory().resolve("spring"));
        Files.writeString(directory.resolve("application.properties"), code(cluster, "properties"));
        Map<String, String> settings = new HashMap<>(others);
        settings.put("spring.profiles.active", "prod");
        return start("spring", "cluster.spring-boot", settings);
    }

    private Replica startQuarkus(Replica replica) {
        return start("quarkus", "cluster.plain-quarkus", Map.of("quarkus.spring-cloud-config.url", replica.uri() + SPRING));
    }

    private Replica start(String name, String jar, Map<String, String> settings) {
        int port = Ports.free();
        Replica application = new Replica(name, port, directory().resolve(name),
                Path.of(ThreeReplicas.required(jar)), Cluster.SMALL_JVM, settings);
        application.set("server.port", String.valueOf(port));
        applications.add(application);
        application.start();
        return application;
    }

    private static void awaitRead(Replica application, JsonNode expected) {
        Awaitility.await().atMost(Cluster.START_TIMEOUT).ignoreException(UncheckedIOException.class)
                .untilAsserted(() -> assertThat(application.get("/").json()).isEqualTo(expected));
    }

    private static void awaitState(Replica application, String state) {
        Awaitility.await().atMost(Cluster.START_TIMEOUT).ignoreException(UncheckedIOException.class)
                .until(() -> application.get("/").json().path("texts").path("state").asText().equals(state));
    }

    private void followsChanges(Cluster cluster, String language, String show, String... command) throws IOException {
        assumeThat(isInstalled(command[0])).as(command[0] + " is not installed").isTrue();

        // given a process that follows the first replica
        write(cluster, Map.of("%orders.fees.\"a.b\"", "\"$$ü\"\n", "%orders.state", "first"));
        run(language, show + code(cluster, language), command);
        Path log = log(language);
        awaitLine(log, "first");

        // when this replica is killed, then it gets the next change
        cluster.replicas().getFirst().kill();
        cluster.awaitLeader(Cluster.START_TIMEOUT).api().write("%orders.state", "second");
        JsonNode read = awaitLine(log, "second");
        assertThat(read.path("fees.\"a.b\"").textValue()).isEqualTo("\"$$ü\"\n");
    }

    private static JsonNode awaitLine(Path log, String state) {
        return Awaitility.await().atMost(SOON).until(() -> {
            String text = Files.readString(log);
            String lines = text.substring(0, text.lastIndexOf('\n') + 1).stripTrailing();
            // The other lines report members that are down.
            return JSON.readTree(lines.lines().filter(it -> it.startsWith("{")).reduce("", (earlier, later) -> later));
        }, read -> state.equals(read.path("state").textValue()));
    }

    private static boolean isInstalled(String command) {
        try {
            return new ProcessBuilder(command, "--version").start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Process run(String name, String code, String... command) throws IOException {
        List<String> line = new ArrayList<>(List.of(command));
        line.add(code);
        ProcessBuilder builder = new ProcessBuilder(line).directory(directory().toFile()).redirectErrorStream(true)
                .redirectOutput(log(name).toFile());
        builder.environment().put("STORE_LOGIN", "any:login");
        Process process = Orphans.watch(builder.start());
        scripts.add(process);
        return process;
    }

    private static Path directory() {
        return ThreeReplicas.directory(OtherApplicationsIT.class);
    }

    private static Path log(String name) {
        return directory().resolve(name + ".log");
    }

    /** The first block of the page in this language, with the addresses of the replicas. */
    private static String code(Cluster cluster, String language) throws IOException {
        return code(cluster, "# ", language);
    }

    private static String code(Cluster cluster, String heading, String language) throws IOException {
        String text = Files.readString(PAGE);
        int begin = text.indexOf("```" + language + "\n", text.indexOf(heading)) + language.length() + 4;
        String code = text.substring(begin, text.indexOf("```", begin))
                .replace("['http://localhost:8090']",
                        "['http://localhost:8091', 'http://localhost:8092', 'http://localhost:8093']")
                .replace(":8090", ":8091");
        for (int i = 0; i < cluster.replicas().size(); i++) {
            code = code.replace("http://localhost:809" + (i + 1), cluster.replicas().get(i).uri().toString());
        }
        return code;
    }

    private static void write(Cluster cluster, Map<String, ? extends @Nullable String> values) throws IOException {
        Reply reply = cluster.replicas().getFirst().ask(SOON, "PATCH", "/raft-config/v1/properties",
                JSON.writeValueAsString(values),
                "Content-Type", "application/merge-patch+json");
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    }

    /** Some that people write, and random ones that look like expressions. */
    private static Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        List.of("^\\$\\d+$", "$$", "{user.home}", "\"Grüße\"\n'𝄞'\t\\n", "a,b\\,c", "#{1 + 1}", "5 $")
                .forEach(it -> texts.put("known-" + texts.size(), it));
        List<String> pieces = List.of("$", "$ ", "{", "}", "\\", "a", ":");
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            texts.put("random-" + i, IntStream.rangeClosed(0, random.nextInt(8))
                    .mapToObj(it -> pieces.get(random.nextInt(pieces.size()))).collect(Collectors.joining()));
        }
        // The store accepts no expressions.
        texts.values().removeIf(it -> it.contains("${"));
        return texts;
    }
}
