package io.quarkiverse.raftconfig.it.cluster.store;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** "On your laptop" of {@code docs/how-to/store.md}, with the shop as the service. */
@Tag("processes")
class StoreRunIT {
    private final List<Process> stores = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        stores.forEach(it -> it.destroyForcibly().onExit().join());
    }

    @Test
    void theJarsOfTheStoreIncludeNoGuava() {
        assertThat(StorePage.ROOT.resolve("store/target/quarkus-app/lib/main"))
                .isDirectoryContaining("glob:**mapdb.mapdb*").isDirectoryNotContaining("glob:**{guava,forkjoin}*");
    }

    @Test
    void aServiceFollowsWithItsTokenAndItsValuesArePromoted() throws IOException {
        // given the lines that two stores have printed
        List<String> local = start("local", "store/run --no-build");
        List<String> production = start("production", StorePage.blocks("Start a second store").getFirst());
        String exports = String.join("\n", local.subList(0, 3)) + "\n" + String.join("\n", production.subList(0, 3)) + "\n";
        Shell shell = new Shell(directory);

        try (Replica service = new Replica("service", Ports.free(), directory.resolve("service"), ThreeReplicas.app(),
                LongLimits.JVM, Map.of())) {
            // when a service starts with those of the first one, and stores its values
            shell.run(String.join("\n", local) + "\nprintenv | grep ^QUARKUS_RAFT_CONFIG_FOLLOW").success().lines()
                    .map(it -> it.split("=", 2)).forEach(it -> service.set(it[0], it[1]));
            service.start();
            service.awaitReady(Cluster.START_TIMEOUT);
            Files.createSymbolicLink(directory.resolve("src"), StorePage.ROOT.resolve("integration-tests/app/src"));
            List<String> blocks = StorePage.blocks("how-to/files.md", "Import the file of a service");
            List<String> printed = StorePage.forApplication(blocks.getFirst() + "raft-config set shop.banner Hello", "orders")
                    .lines()
                    .map(it -> shell.runChecked(exports + "echo y | " + it).success()).toList();

            // then it uses them
            assertThat(printed.getFirst()).contains("+ shop.banner: \"Welcome\"", "Keep these in the file:");
            soon().until(() -> Requests.injectedBanner(service), "Hello"::equals);

            // and a setting of Quarkus needs only its name
            String tune = exports + "raft-config set quarkus.http.idle-timeout 5M --dry-run";
            assertThat(shell.run(tune).failure(1)).contains("Add --app.").doesNotContain("raft-config.open");
            assertThat(shell.run(tune + " --app orders").success()).contains("after a restart");
        }

        // when they are promoted, then the second store has them
        assertThat(shell.run(exports + """
                raft-config diff local production --app orders
                echo y | raft-config promote local production --app orders --accept unchecked""").success())
                .contains("From local to production: ", "+ shop.banner: \"Hello\"");
        assertThat(shell.run(exports + "raft-config diff local production --app orders").success()).contains("no differences");

        // and it knows its name
        assertThat(shell.run(exports + "raft-config status --json --store production").json().at("/node/storeName").asText())
                .isEqualTo("production");

        // and a new store has a key for secrets
        assertThat(shell.run(exports + "raft-config status --json").json().at("/node/secrets/key").isTextual()).isTrue();
    }

    /** Returns the lines that begin with {@code export}. Later options replace the ports of the page. */
    private List<String> start(String name, String command) throws IOException {
        List<Integer> ports = Ports.free(2);
        Path output = directory.resolve(name + ".txt");
        List<String> arguments = new ArrayList<>(List.of(command.strip().split(" ")));
        arguments.set(0, StorePage.ROOT.resolve(arguments.getFirst()).toString());
        arguments.addAll(List.of("--port", ports.get(0).toString(), "--followers-port", ports.get(1).toString(), "--directory",
                directory.resolve("the " + name).toString()));
        ProcessBuilder builder = new ProcessBuilder(arguments);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        LongLimits.passTo(builder);
        Process store = Orphans.watch(builder.redirectErrorStream(true).redirectOutput(output.toFile()).start());
        stores.add(store);
        soon().atMost(Cluster.START_TIMEOUT).until(() -> !store.isAlive() || Files.readString(output).contains("Listening on"));
        String address = "http://127.0.0.1:" + ports.get(0);
        assertThat(output).content().contains(address + "/raft-config/", "Listening on: " + address)
                .doesNotContain("CLUSTER OF ONE");
        return Files.readAllLines(output).stream().filter(it -> it.startsWith("export ")).toList();
    }
}
