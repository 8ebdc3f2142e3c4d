package io.quarkiverse.raftconfig.it.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ClusterTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.http.Reply;

/** Secrets stay encrypted and readable while their key is changed. */
@Tag("processes")
@ClusterTest
class SecretsIT {
    private static final String OLD = "old-0123456789-abcdefghijklmnopqrs";
    private static final String NEW = "new-0123456789-abcdefghijklmnopqrs";
    private static final String NAME = "shop.api-token";

    @BeforeAll
    static void encryptFromTheStart(Cluster cluster) {
        cluster.replicas().forEach(it -> setKeys(it, OLD, ""));
    }

    private static void setKeys(Replica replica, String key, String previous) {
        replica.writeFile(".env", "QUARKUS_RAFT_CONFIG_SECRETS_KEY=" + key + "\n"
                + (previous.isEmpty() ? "" : "QUARKUS_RAFT_CONFIG_SECRETS_PREVIOUS_KEYS=" + previous + "\n"));
    }

    @Test
    void applicationsReadEverySecretWhileTheKeyIsChanged(Cluster cluster) throws InterruptedException {
        // given a client that writes a secret all the time
        AtomicBoolean ended = new AtomicBoolean();
        AtomicInteger written = new AtomicInteger();
        Thread client = new Thread(() -> {
            while (!ended.get()) {
                write(cluster, written);
            }
        }, "writer of secrets");
        client.start();
        await().atMost(ONE_MINUTE).until(() -> written.get() > 20);
        String firstKey = key(cluster.replicas().getFirst());

        // when all replicas get another key, one by one, and what is stored is encrypted with it, and the old one is taken away
        for (Replica replica : cluster.replicas()) {
            restart(replica, NEW, OLD);
        }
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(cluster.replicas()).allSatisfy(
                it -> assertThat(it.status().json().path("secrets").path("problem").isNull()).isTrue()));
        Requests.at(cluster.replicas().getFirst()).contentType("application/json").body("{}")
                .post("/raft-config/v1/secrets/encrypt")
                .then()
                .statusCode(200);
        // One shows what a second round of restarts would.
        restart(cluster.replicas().getFirst(), NEW, "");
        ended.set(true);
        client.join();

        // then each application reads the last value, and no file has any of them
        for (Replica replica : cluster.replicas()) {
            assertThat(key(replica)).isNotEqualTo(firstKey);
            await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(read(replica)).isEqualTo("canary-" + written.get()));
            assertThat(filesWithAValue(replica)).isEmpty();
        }
        System.out.printf("%d secrets written while the key was changed%n", written.get());
    }

    private static void restart(Replica replica, String key, String previous) {
        replica.stop();
        setKeys(replica, key, previous);
        replica.start();
        replica.awaitReady(Cluster.START_TIMEOUT);
        // It has the state of before at least, and never shows ciphertext.
        assertThat(read(replica)).startsWith("canary-");
    }

    private static void write(Cluster cluster, AtomicInteger written) {
        int next = written.get() + 1;
        for (Replica replica : cluster.alive()) {
            try {
                Reply reply = replica.put(NAME, "canary-" + next, "Idempotency-Key", "secret-" + next, "If-Match", "*");
                if (reply.status() == 412) {
                    reply = replica.put(NAME, "canary-" + next, "Idempotency-Key", "first-secret");
                }
                if (reply.isSuccess()) {
                    written.set(next);
                    return;
                }
            } catch (UncheckedIOException e) {
                // It is being restarted: the next one is asked for the same write.
            }
        }
    }

    private static String read(Replica replica) {
        return replica.get("/shop/config/api-token").body();
    }

    private static String key(Replica replica) {
        return replica.status().json().path("secrets").path("key").asText();
    }

    private static List<String> filesWithAValue(Replica replica) {
        try (Stream<Path> files = Files.walk(replica.dataDirectory())) {
            return files.filter(Files::isRegularFile).filter(SecretsIT::hasAValue).map(Path::toString).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasAValue(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains("canary-");
        } catch (IOException e) {
            // A snapshot that was removed in the meantime.
            return false;
        }
    }
}
