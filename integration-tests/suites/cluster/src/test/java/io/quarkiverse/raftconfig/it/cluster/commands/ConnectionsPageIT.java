package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * The settings and commands of {@code docs/how-to/connections.md}, with a real PostgreSQL, the ready-made store, and a service
 * that has a JDBC pool and a reactive pool. The page's users take turns, and the one that is not in use is locked.
 */
@Tag("tutorials")
class ConnectionsPageIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(ConnectionsPageIT.class);
    private static final String PREPARE = "Prepare the service";
    private static final String SWITCH = "Switch to another user";
    private static final String TRY = "A wrong password is rejected";
    private static final String BACK = "Go back to the earlier user";
    private static final List<String> POOLS = List.of("/jdbc", "/reactive");
    /** All passwords begin with this. */
    private static final String CANARY = "canary";

    private final Shell shell = new Shell(DIRECTORY);
    /** For the output of commands, so that one run shows all differences from the page. */
    private final SoftAssertions softly = new SoftAssertions();

    @AfterEach
    void reportDifferences() {
        softly.assertAll();
    }

    @Test
    void noRequestFailsWhileALoginIsRotatedUndoneAndRolledBack() throws IOException {
        Cluster.delete(DIRECTORY);
        Files.createDirectories(DIRECTORY);
        try (PostgreSql database = new PostgreSql(DIRECTORY.resolve("postgresql.log"));
                Cluster store = StoreMembers.of(DIRECTORY.resolve("store"), 1);
                Replica unprepared = orders("unprepared", store, database);
                Replica prepared = orders("prepared", store, database)) {
            // given a running service, without the settings of the page
            for (String user : List.of("orders_a", "orders_b", "orders_c")) {
                database.execute("create role " + user + " login password '" + passwordOf(user) + "'");
            }
            store.start();
            String token = logIn(store).run("raft-config token create --app orders --json").json().path("token").asText();
            List.of(unprepared, prepared).forEach(it -> it.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", token));
            block(PREPARE, 0).lines().forEach(it -> unprepared.set(it.replaceFirst("=.*", ""), ""));
            unprepared.start();

            // when it is replaced by one that was built with them, then that one uses the deployed login too
            assertThat(StorePage.ROOT
                    .resolve("integration-tests/applications/postgresql/src/main/resources/application.properties"))
                    .content().contains(block(PREPARE, 0));
            prepared.start();
            for (Replica instance : List.of(unprepared, prepared)) {
                instance.awaitReady(Cluster.START_TIMEOUT);
                POOLS.forEach(pool -> assertThat(instance.get(pool).body()).isEqualTo("orders_a"));
            }
            unprepared.stop();
            soon().untilAsserted(() -> assertThat(shell.run("raft-config list --app orders --effective").output())
                    .containsPattern("db.password +\\(not set\\) +text +live\n")
                    .containsPattern("db.user +\\(not set\\) +text +live\n").doesNotContain(CANARY));

            rejectsWhatWouldBreakTheLogin();
            try (Requests requests = new Requests(prepared, database)) {
                rotatesAndGoesBack(requests, database);
            }
            assertThat(prepared.log()).content().doesNotContain(CANARY, "RAFTCFG0543");
            assertThat(run("raft-config history --app orders --json")).contains("db.password");

            // and with nothing stored, a service without a deployed password does not start
            prepared.stop();
            prepared.unset("QUARKUS_DATASOURCE_PASSWORD");
            prepared.start();
            soon().atMost(Cluster.START_TIMEOUT).until(() -> !prepared.isAlive());
            assertThat(prepared.logTail(100)).contains(block(PREPARE, 1).strip());
        }
    }

    private void rejectsWhatWouldBreakTheLogin() throws IOException {
        Files.writeString(DIRECTORY.resolve("password.txt"), CANARY + "-with-a-typo\n");

        assertShown(shell.runChecked(block(TRY, 0)).failure(1), block(TRY, 1));
        softly.assertThat(shell.runChecked("raft-config set db.user orders_b --app orders").failure(1))
                .contains("needs both db.user and db.password");
    }

    private void rotatesAndGoesBack(Requests requests, PostgreSql database) throws IOException {
        requests.awaitOnly("orders_a");

        // when the other user is stored, then both pools move to it, and the first one can be locked
        Files.writeString(DIRECTORY.resolve("password.txt"), passwordOf("orders_b") + "\n");
        String rotated = run(block(SWITCH, 0));
        assertShown(rotated, block(SWITCH, 1));
        long rotation = revisionIn(rotated);
        database.execute(block(SWITCH, 2));
        requests.awaitOnly("orders_b");

        // when that is undone, then the deployed login applies again
        database.execute(block(BACK, 0));
        assertShown(run(withRevision(block(BACK, 1), rotation)), block(BACK, 2));
        database.execute("alter role orders_b nologin");
        requests.awaitOnly("orders_a");

        // when a rollback brings the stored login back, then it has its password
        database.execute("alter role orders_b login");
        run(withRevision(block(BACK, 3), rotation));
        database.execute(block(SWITCH, 2));
        requests.awaitOnly("orders_b");
        softly.assertThat(run("raft-config unset db.user --and db.password --app orders --dry-run"))
                .contains("2 changes", "- db.user: \"orders_b\"");

        // when a second rotation overwrites the secret after a trial, then its undo restores that secret
        Files.writeString(DIRECTORY.resolve("password.txt"), passwordOf("orders_c") + "\n");
        String tried = run(block(TRY, 0).strip().replace("orders_b", "orders_c") + " --trial=10s");
        softly.assertThat(tried).contains("~ db.user: \"orders_b\" -> \"orders_c\"", "1 new JDBC connection");
        requests.awaitOnly("orders_c");
        run(withRevision(block(BACK, 1), revisionIn(tried)));
        database.execute("alter role orders_c nologin");
        requests.awaitOnly("orders_b");

        // when all of it is rolled back, then the deployed login applies again
        database.execute(block(BACK, 0));
        run(withRevision(block(BACK, 3), rotation - 1));
        database.execute("alter role orders_b nologin");
        requests.awaitOnly("orders_a");
    }

    private static Replica orders(String id, Cluster store, PostgreSql database) {
        Replica instance = new Replica(id, Ports.free(), DIRECTORY.resolve(id),
                Path.of(ThreeReplicas.required("cluster.postgresql")), LongLimits.JVM,
                Map.of("quarkus.raft-config.follow", StoreMembers.followed(store),
                        "QUARKUS_DATASOURCE_USERNAME", "orders_a", "QUARKUS_DATASOURCE_PASSWORD", passwordOf("orders_a"),
                        "quarkus.datasource.jdbc.url", "jdbc:" + database.url(),
                        "quarkus.datasource.reactive.url", database.url(),
                        // So each login is used for new connections again and again.
                        "quarkus.datasource.jdbc.max-lifetime", "3s", "quarkus.datasource.reactive.max-lifetime", "3s",
                        "quarkus.datasource.jdbc.acquisition-timeout", "50s"));
        instance.set("quarkus.raft-config.data-dir", "");
        return instance;
    }

    private static String passwordOf(String user) {
        return CANARY + " \\\"#:=" + user;
    }

    private Shell logIn(Cluster store) {
        shell.set("RAFT_CONFIG_STORE", StoreMembers.urls(store.replicas()));
        shell.set("RAFT_CONFIG_USER", "admin");
        shell.set("RAFT_CONFIG_PASSWORD", "of-admin");
        return shell;
    }

    /** Answers yes to a question. */
    private String run(String command) {
        String output = shell.runChecked("echo y | " + command).success();
        assertThat(output).doesNotContain(CANARY, "Not in use yet");
        return output;
    }

    private static String block(String heading, int index) {
        return StorePage.forApplication(StorePage.blocks("how-to/connections.md", heading).get(index).stripIndent(), "orders");
    }

    private static String withRevision(String command, long revision) {
        return command.replaceFirst("\\d+", String.valueOf(revision));
    }

    private static long revisionIn(String output) {
        return Long.parseLong(output.replaceFirst("(?s).*Revision (\\d+):.*", "$1"));
    }

    /** The page leaves out the progress of a trial, and the question of an undo. It has other revisions and ids. */
    private void assertShown(String output, String shown) {
        String varying = "(?<=[Rr]evision )\\d+|node-\\w+|(?<= )prepared";
        softly.assertThat(output.replaceAll(varying, "*")).doesNotContain(CANARY).endsWith(shown.replaceAll(varying, "*"));
    }

    /** Steady requests through both pools. */
    private static final class Requests implements AutoCloseable {
        private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(POOLS.size());
        private final Map<String, String> lastUsers = new ConcurrentHashMap<>();
        private final Queue<String> failures = new ConcurrentLinkedQueue<>();
        private final PostgreSql database;

        Requests(Replica service, PostgreSql database) {
            this.database = database;
            for (String pool : POOLS) {
                var _ = threads.scheduleWithFixedDelay(() -> ask(service, pool), 0, 50, TimeUnit.MILLISECONDS);
            }
        }

        private void ask(Replica service, String pool) {
            try {
                Reply reply = service.get(pool);
                if (reply.status() == 200) {
                    lastUsers.put(pool, reply.body());
                } else {
                    failures.add(pool + ": " + reply.status() + " " + reply.body());
                }
            } catch (UncheckedIOException e) {
                failures.add(pool + ": " + e);
            }
        }

        /** Waits until both pools answer as {@code user}, and PostgreSQL has no connection of another one. */
        void awaitOnly(String user) {
            lastUsers.clear();
            soon().pollInterval(Duration.ofMillis(500)).failFast(() -> assertThat(failures).isEmpty()).untilAsserted(() -> {
                assertThat(POOLS).map(lastUsers::get).containsOnly(user);
                assertThat(database.connectedUsers()).containsExactly(user);
            });
        }

        @Override
        public void close() {
            threads.shutdown();
            soon().until(threads::isTerminated);
            assertThat(failures).isEmpty();
        }
    }
}
