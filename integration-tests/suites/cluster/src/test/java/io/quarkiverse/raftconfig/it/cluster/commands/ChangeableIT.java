package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** {@code list --effective} shows what can be changed: in a service that embeds the store, and in one that follows it. */
@Tag("processes")
class ChangeableIT {

    private static final String HOST = "";
    private static final String FOLLOWER = " --app orders";

    private static final Path DIRECTORY = ThreeReplicas.directory(ChangeableIT.class);
    private static final Cluster CLUSTER = Cluster.of(Path.of(ThreeReplicas.required("cluster.live")), DIRECTORY,
            LongLimits.JVM, 1);
    private static final Followers FOLLOWERS = new Followers(CLUSTER, DIRECTORY, LongLimits.JVM);
    private static final Replica MEMBER = CLUSTER.replicas().getFirst();
    private static final Replica ORDERS = FOLLOWERS.make("orders-1");
    private static final Shell SHELL = new Shell(DIRECTORY.resolve("home"));

    @BeforeAll
    static void start() throws IOException {
        Files.createDirectories(DIRECTORY.resolve("home"));
        Path mounted = Files.writeString(DIRECTORY.resolve("mounted.properties"),
                "config_ordinal=260\nquarkus.log.console.level=INFO\nnotice.lines=4711\n");
        ORDERS.useApp(Path.of(ThreeReplicas.required("cluster.live")));
        ORDERS.set("quarkus.raft-config.application", "orders");
        List.of(MEMBER, ORDERS).forEach(it -> it.set("quarkus.config.locations", mounted.toUri().toString()));
        MEMBER.set("quarkus.raft-config.followers.settings", "true");
        CLUSTER.start();
        ORDERS.start();
        ORDERS.awaitReady(Cluster.START_TIMEOUT);
        SHELL.set("RAFT_CONFIG_STORE", MEMBER.uri().toString());
        soon().until(() -> SHELL.run("raft-config list --effective" + FOLLOWER).exitCode() == 0);
    }

    @AfterAll
    static void stop() {
        FOLLOWERS.close();
        CLUSTER.close();
    }

    @ParameterizedTest
    @ValueSource(strings = { HOST, FOLLOWER })
    void listsTheOwnPropertiesAndThenTheSettings(String app) {
        String printed = run("list --effective" + app);

        String[] tables = printed.split("\n\nSETTING OF QUARKUS ", -1);
        assertThat(tables).as(printed).hasSize(2);
        assertThat(rows(tables[0])).contains("stock.patience (not set) text live").noneMatch(it -> it.startsWith("quarkus."));
        assertThat(rows(tables[1])).contains("quarkus.datasource.jdbc.max-size 4 integer live application.properties",
                "quarkus.datasource.jdbc.min-size 0 integer live a default",
                "quarkus.datasource.jdbc.idle-removal-interval 5M duration restart a default",
                "quarkus.datasource.\"archive\".jdbc.idle-removal-interval 5M duration restart a default",
                "quarkus.log.level INFO log level live a default");
        assertThat(rows(tables[1])).filteredOn(it -> it.matches("(?i).*stock\"?\\.connection-ttl .*"))
                .containsExactly("quarkus.rest-client.stock.connection-ttl (not set) integer restart");
        assertThat(printed).doesNotContain("quarkus.raft-config.", "quarkus.http.port");
    }

    @ParameterizedTest
    @ValueSource(strings = { HOST, FOLLOWER })
    void listsWhatCodeReadsWithConfig(String app) {
        // when no code has run yet, then the names in the code are known, and a value outside of the package stays hidden
        assertThat(rows(run("list notice. --effective" + app))).contains(
                "notice.lines (hidden) integer restart config/mounted.properties",
                "notice.shown-for 5s duration restart application.properties");

        // when the code computes names, then only one that is in its files is listed, because the others may come from users
        Replica instance = app.isEmpty() ? MEMBER : ORDERS;
        assertThat(instance.get("/notices/en").body()).isEqualTo("Closed");
        instance.get("/notices/canary");
        assertThat(rows(run("list notice. --effective" + app)))
                .contains("notice.text.en Closed unknown restart application.properties");
        assertThat(run("list --effective --json" + app)).doesNotContain("canary", "4711");
    }

    @ParameterizedTest
    @ValueSource(strings = { HOST, FOLLOWER })
    void aWriteOfEachListedNameHasTheListedEffect(String app) {
        JsonNode list = SHELL.runChecked("raft-config list --effective --json" + app).json();
        List<JsonNode> rows = Stream.of("properties", "notSet").flatMap(it -> list.path(it).valueStream())
                .filter(it -> !it.path("name").asText().contains("*")).toList();

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            String name = (app.isEmpty() ? "" : "%orders.") + row.path("name").asText();
            JsonNode written = Stream.of(row.path("value").asText(), "1", "true", "http://localhost")
                    .map(value -> MEMBER.ask(Cluster.START_TIMEOUT, "PUT", "/raft-config/v1/properties/"
                            + URLEncoder.encode(name, StandardCharsets.UTF_8) + "?dryRun=true", value, "Content-Type",
                            "text/plain"))
                    .filter(it -> it.isSuccess() || it.body().contains("protected")).findFirst().map(it -> it.json())
                    .orElse(null);
            // The values above don't fit each type.
            if (written != null) {
                assertThat(written.path("effect").asText()).as("%s: %s", name, written).isEqualTo(row.path("effect").asText());
            }
        });
    }

    @Test
    void thePrintedCommandMakesAHandlerShowANewLogLevel() {
        // given a level that the console's handler drops
        String printed = run("set quarkus.log.category.quiet.level DEBUG --for 1h" + FOLLOWER);
        String command = printed.lines().filter(it -> it.startsWith("  raft-config set")).findFirst().orElse("");
        assertThat(command).as(printed).startsWith("  raft-config set quarkus.log.console.level DEBUG --until ")
                .endsWith(FOLLOWER);

        // when the user runs the printed command, then the level applies
        assertThat(SHELL.runChecked(command + " --await").success()).contains("(live");
        assertThat(rows(run("list quarkus.log.category.quiet --effective" + FOLLOWER)))
                .contains("quarkus.log.category.quiet.level DEBUG log level live its own stored value");
    }

    /** With one space between their cells. */
    private static List<String> rows(String table) {
        return table.lines().map(line -> line.replaceAll(" +", " ")).toList();
    }

    private static String run(String command) {
        return SHELL.runChecked("raft-config " + command).success();
    }
}
