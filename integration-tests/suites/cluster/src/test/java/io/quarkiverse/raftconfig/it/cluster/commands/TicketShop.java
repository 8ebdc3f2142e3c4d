package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;

/**
 * The service of the guides to a release and to the way out: a project, its builds, and three replicas that a client watches.
 */
final class TicketShop implements AutoCloseable {
    static final List<Integer> ALL = List.of(1, 2, 3);

    private static final String YAML = """
            <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-config-yaml</artifactId></dependency>""";
    private static final String IMPORTS = """
            package tix;
            import io.smallrye.config.ConfigMapping;
            import jakarta.validation.constraints.Max;
            import java.time.Duration;
            import java.util.List;
            """;
    /** No replica may ever answer with one of these. The file has the names of both versions that must have a value. */
    private static final String FILE = """
            tix:
              countries: [DE, FR, NL]
              max-per-order: 6
              hold: 60
            """;

    private final Path directory;
    private final Terminal terminal;
    private final List<Integer> httpPorts = Ports.free(3);
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Set<String> answers = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();

    /** @param terminal in {@code directory} */
    TicketShop(Path directory, Terminal terminal) throws IOException {
        this.directory = directory;
        this.terminal = terminal;
        String members = ALL.stream().map(it -> "tix-" + it + "=127.0.0.1:" + Ports.free()).collect(Collectors.joining(","));
        terminal.run("""
                export QUARKUS_RAFT_CONFIG_MEMBERS=%s QUARKUS_RAFT_CONFIG_STARTUP_TIMEOUT=3m RAFT_CONFIG_STORE=%s
                export QUARKUS_RAFT_CONFIG_PEER_SECRET=%s QUARKUS_RAFT_CONFIG_SECRETS_KEY=%s
                export QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD=of-admin RAFT_CONFIG_USER=admin RAFT_CONFIG_PASSWORD=of-admin
                """.formatted(members, address(1), Cluster.secret(), Cluster.secret())).success();
        NewProject.write(directory.resolve("src/main/resources/application.properties"), "");
        useDependencies(Tutorial.read("README.md").excerpts().getFirst());
    }

    void useDependencies(String dependencies) throws IOException {
        // The sample has Quarkus REST already, and Maven rejects a duplicate.
        String others = dependencies
                .replaceAll("<dependency>\\s*\\S+\\s*<artifactId>quarkus-rest</artifactId>\\s*</dependency>", "");
        NewProject.writeBuild(directory, "tix", others + YAML);
    }

    /**
     * @param inFile its values besides those of both versions
     * @param terms an expression for its other values
     */
    void write(String mapping, String inFile, String terms) throws IOException {
        NewProject.write(directory.resolve("src/main/java/tix/Tickets.java"), IMPORTS + mapping);
        NewProject.write(directory.resolve("src/main/java/tix/TermsResource.java"), resource(terms));
        NewProject.write(directory.resolve("src/main/resources/application.yaml"), FILE + inFile.indent(2));
    }

    /** @param version such as {@code v2}, for the version 2.0.0 */
    void build(String version) throws IOException {
        terminal.run("rm -rf target && ./mvnw -q package -Dquarkus.application.version=" + version.substring(1)
                + ".0.0 && cp -r target/quarkus-app " + version).success();
    }

    /** With the variables that the terminal has now. */
    void launch(int replica, String version) throws IOException {
        terminal.run("""
                java -Xmx128m -Dquarkus.raft-config.node-id=tix-%1$s -Dquarkus.raft-config.data-dir=data/tix-%1$s \\
                    -Dquarkus.http.port=%2$s -jar %3$s/quarkus-run.jar > tix-%1$s.log 2>&1 &
                echo $! > tix-%1$s.pid
                """.formatted(replica, httpPorts.get(replica - 1), version)).success();
    }

    void startAll(String version) throws IOException {
        for (int replica : ALL) {
            launch(replica, version);
        }
        ALL.forEach(this::awaitReady);
    }

    void stop(int replica) throws IOException {
        terminal.run("kill $(cat tix-" + replica + ".pid)");
        terminal.run("wait $(cat tix-" + replica + ".pid)");
    }

    void stopAll() throws IOException {
        for (int replica : ALL) {
            stop(replica);
        }
    }

    /** Replaces one replica at a time. */
    void rollOut(String version) throws IOException {
        for (int replica : List.of(3, 2, 1)) {
            stop(replica);
            launch(replica, version);
            awaitReady(replica);
        }
    }

    private void awaitReady(int replica) {
        soon().atMost(Cluster.START_TIMEOUT).until(() -> get(replica, "/q/health/ready").startsWith("200"));
    }

    /** From now on, a client asks each replica as soon as its port is open. */
    void watch() {
        var _ = client.scheduleWithFixedDelay(
                () -> ALL.stream().map(it -> get(it, "/terms")).filter(it -> !it.isEmpty()).forEach(answers::add), 0, 100,
                TimeUnit.MILLISECONDS);
    }

    /** All different answers with the status 200 since {@link #watch}. */
    List<String> answers() {
        return answers.stream().filter(it -> it.startsWith("200 ")).map(it -> it.substring(4)).toList();
    }

    void assertAllAnswer(String terms) {
        assertThat(ALL.stream().map(it -> get(it, "/terms"))).containsOnly("200 " + terms);
    }

    private String address(int replica) {
        return "http://127.0.0.1:" + httpPorts.get(replica - 1);
    }

    /** The status and the body; empty if the replica is down. */
    private String get(int replica, String path) {
        try {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create(address(replica) + path)).timeout(Duration.ofSeconds(30)).build(),
                    HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /** The terminal ends the replicas. */
    @Override
    public void close() {
        client.shutdownNow();
    }

    private static String resource(String terms) {
        return """
                package tix;
                @jakarta.ws.rs.Path("/terms")
                public class TermsResource {
                    @jakarta.inject.Inject
                    Tickets tix;

                    @jakarta.ws.rs.GET
                    public String terms() {
                        return tix.countries() + " " + tix.apiKey() + " " + %s;
                    }
                }
                """.formatted(terms);
    }
}
