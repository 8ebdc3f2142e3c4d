package io.quarkiverse.raftconfig.it.cluster.operations;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.restassured.http.ContentType;

/** A new store gets its backup before any application reads a value. */
@Tag("processes")
class StartupRestoreIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(StartupRestoreIT.class);
    private static final Path FILES = DIRECTORY.resolve("files");
    private static final Path BACKUP = FILES.resolve("shop.backup");
    private static final String SETTING = "QUARKUS_RAFT_CONFIG_STARTUP_BACKUP";
    private static final String KEY = "QUARKUS_RAFT_CONFIG_SECRETS_KEY";
    private static final String OLD_KEY = Cluster.secret();

    /**
     * The backup has several parts, and two temporary values that have ended since. The old store begins with an empty
     * directory, as of a Secret that does not exist.
     */
    @BeforeAll
    static void takeABackup() throws IOException {
        Cluster.delete(DIRECTORY);
        Files.createDirectories(FILES.resolve("..data"));
        try (Replica old = alone("old", FILES)) {
            old.unset(SETTING);
            old.set(SETTING + "_IF_PRESENT", FILES.toString());
            old.start();
            old.awaitReady(Cluster.START_TIMEOUT);
            old.api().write("seller.currency", "CHF");
            old.api().write("bank.password", "of the bank");
            IntStream.range(0, 10).forEach(it -> old.api().write("text." + it, "x".repeat(60_000)));
            Map.of("seller.currency", "USD", "bank.password", "for a moment")
                    .forEach((name, value) -> Requests.at(old).queryParam("until", "10s").header("If-Match", "*")
                            .contentType(ContentType.TEXT).body(value).put(Requests.property(name)).then().statusCode(200));
            Files.write(BACKUP, Requests.at(old).get("/raft-config/v1/backup").then().statusCode(200).extract().asByteArray());
            soon().until(() -> old.api().readLinearizable("seller.currency").equals("CHF"));
        }
    }

    private static Replica alone(String name, Path backup) {
        return new Replica(name, Ports.free(), DIRECTORY.resolve(name), ThreeReplicas.app(), LongLimits.JVM,
                Map.of(SETTING, backup.toString(), KEY, OLD_KEY));
    }

    @Test
    void allMembersStartWithItsValuesAndNeverRestoreItOverData() {
        try (Cluster cluster = Cluster.of(ThreeReplicas.app(), DIRECTORY.resolve("three"), LongLimits.JVM, 3)) {
            // when two members have the backup, and the third waits for a file that never comes
            cluster.replicas().forEach(it -> it.set(KEY, OLD_KEY));
            cluster.replicas().get(0).set(SETTING, DIRECTORY.resolve("missing.backup").toString());
            cluster.replicas().get(1).set(SETTING, BACKUP.toString());
            Replica last = cluster.replicas().get(2);
            last.set(SETTING, FILES.toString());
            cluster.start();

            // then each has read the value at its start
            assertThat(cluster.replicas()).allSatisfy(it -> {
                assertThat(it.get("/shop/config").body()).contains("CHF");
                assertThat(it.status().json().path("restartPending").asInt()).isZero();
            });
            assertThat(cluster.logTails(200)).containsOnlyOnce("RAFTCFG01265").doesNotContain("RAFTCFG01272");
            assertThat(last.get("/raft-config/v1/plans").body()).doesNotContain("bank.password");

            // when a member starts again after a write, then that write stays
            last.api().write("seller.currency", "GBP");
            last.stop();
            cluster.start();
            assertThat(last.get("/shop/config").body()).contains("GBP");
            assertThat(last.log()).content().contains("RAFTCFG01266");
        }
    }

    @Test
    void noApplicationStartsUntilTheBackupCanBeRestored() throws IOException {
        Path file = DIRECTORY.resolve("late.backup");
        byte[] bytes = Files.readAllBytes(BACKUP);
        try (Replica replica = alone("late", file)) {
            // when the file comes late, and is cut off
            replica.start();
            soon().until(() -> replica.logTail(50).contains("waits for the restore of " + file));
            Files.move(Files.write(DIRECTORY.resolve("cut"), Arrays.copyOf(bytes, bytes.length - 1)), file);
            assertThat(failure(replica)).contains("can't be restored: the backup is damaged");

            // when the key is another one
            Files.write(file, bytes);
            replica.set(KEY, Cluster.secret());
            replica.start();
            assertThat(failure(replica)).contains("its secrets need the key");

            // then the store is founded but still empty, so the next start restores it
            replica.set(KEY, OLD_KEY);
            replica.start();
            replica.awaitReady(Cluster.START_TIMEOUT);
            assertThat(replica.get("/shop/config").body()).contains("CHF");
        }
    }

    @Test
    void itDoesNotGuessWhichOfSeveralBackupsIsMeant() throws IOException {
        Path several = Files.createDirectories(DIRECTORY.resolve("backups"));
        Files.copy(BACKUP, several.resolve("raft-config-9.backup"));
        Files.copy(BACKUP, several.resolve("raft-config-10.backup"));
        try (Replica replica = alone("several", several)) {
            replica.start();

            assertThat(failure(replica)).contains("it has 2 files. Name one of them");
        }
    }

    @Test
    void itRejectsAnotherFileThatIsLargerThanTheHeap() throws IOException {
        Path file = DIRECTORY.resolve("disk.img");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw"); Replica replica = alone("large", file)) {
            sparse.setLength(1L << 31);
            replica.start();

            assertThat(failure(replica)).contains("can't be restored: this file is not a backup");
        } finally {
            Files.delete(file);
        }
    }

    private static String failure(Replica replica) {
        soon().until(() -> !replica.isAlive());
        String log = replica.logTail(200);
        assertThat(log).doesNotContain("Listening on");
        return log;
    }
}
