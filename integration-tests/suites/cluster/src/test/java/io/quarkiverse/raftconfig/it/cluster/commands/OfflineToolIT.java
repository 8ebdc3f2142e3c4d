package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Requests.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ClusterTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** The offline command line as an operator has it: out of the packaged application, with the commands of the guide. */
@Tag("processes")
@ClusterTest
class OfflineToolIT {
    private static final Path GUIDE = Path.of("..", "..", "..", "docs", "how-to/operations.md");
    private static final String DIRECTORY = "data/raft-config";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private record Ran(int code, String printed) {
    }

    @Test
    void oneReplicaOfThreeBecomesAClusterOfItsOwn(Cluster cluster) throws Exception {
        // given three replicas with a value, all of them killed, of which two are lost
        Replica survivor = cluster.replicas().getFirst();
        Replica leader = cluster.awaitLeader(PATIENCE);
        // A follower is killed first, so that the write commits only after the survivor has stored it.
        cluster.allBut(survivor).stream().filter(it -> it != leader).findFirst().orElseThrow().kill();
        survivor.api().write("shop.banner", "what is left");
        cluster.replicas().forEach(Replica::kill);
        Path data = ThreeReplicas.directory(OfflineToolIT.class).resolve(survivor.id()).resolve("data");
        String verify = command("verify", data, survivor);
        String recover = command("recover", data, survivor);

        // when a directory is named that is not there, then that is said
        Ran mistaken = run(command("verify", data.resolveSibling("nothing"), survivor));
        assertThat(mistaken.code()).as(mistaken.printed()).isEqualTo(3);
        assertThat(mistaken.printed()).contains("RAFTCFG02003", "nothing");

        // when that of the replica is, then it is sound, and shows no value
        Ran looked = run(verify);
        assertThat(looked.code()).as(looked.printed()).isZero();
        assertThat(looked.printed()).contains("Intact", "node id       a").doesNotContain("what is left");

        // and the application itself runs the same tool, in place of a node
        Ran itself = run("java -jar '" + ThreeReplicas.jar() + "' raft-config-tool verify '" + data.toAbsolutePath() + "'");
        assertThat(itself).isEqualTo(looked);

        // when a dry run of a recovery is requested, then it prints the steps, and changes nothing
        Ran asked = run(recover);
        assertThat(asked.code()).as(asked.printed()).isEqualTo(4);
        assertThat(asked.printed()).contains("What may be lost:", "members b, c are not part of the new cluster",
                "Nothing was changed");

        // when it is confirmed, then it is done
        Ran done = run(recover + " --yes");
        assertThat(done.code()).as(done.printed()).isZero();
        assertThat(run(verify).code()).isZero();

        // and the replica leads, alone, with all that it had
        survivor.start();
        survivor.awaitReady(Cluster.START_TIMEOUT);
        at(survivor).get("/raft-config/v1/status").then().body("role", is("LEADER")).body("membership.voters.size()", is(1));
        assertThat(survivor.api().readLinearizable("shop.banner")).isEqualTo("what is left");
        survivor.api().write("shop.banner", "and more");
    }

    /** The line of the guide, with the directory and the name of {@code replica}. */
    private static String command(String name, Path directory, Replica replica) throws IOException {
        String guide = Files.readString(GUIDE).replaceAll("\\\\\n\\s*", "");
        String line = guide.lines().map(String::trim)
                .filter(it -> it.startsWith("java -cp ") && it.contains(" " + name + " " + DIRECTORY)).findFirst()
                .orElseThrow(() -> new AssertionError("no " + name + " in " + GUIDE.toAbsolutePath().normalize()));
        return line.replace(DIRECTORY, "'" + directory.toAbsolutePath() + "'").replace("shop-1", replica.id());
    }

    /** Where the application was built, as the guide says. */
    private static Ran run(String command) throws IOException, InterruptedException {
        Path module = ThreeReplicas.jar().toAbsolutePath().normalize();
        while (!Files.exists(module.resolve("pom.xml"))) {
            module = Objects.requireNonNull(module.getParent());
        }
        Path printed = Files.createTempFile(ThreeReplicas.directory(OfflineToolIT.class), "tool-", ".log");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true)
                .redirectOutput(printed.toFile()).directory(module.toFile());
        shell.environment().merge("PATH", System.getProperty("java.home") + File.separator + "bin",
                (path, java) -> java + File.pathSeparator + path);
        Process tool = shell.start();
        try {
            assertThat(tool.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)).as(command + " ends").isTrue();
            return new Ran(tool.exitValue(), Files.readString(printed, StandardCharsets.UTF_8));
        } finally {
            tool.destroyForcibly();
        }
    }
}
