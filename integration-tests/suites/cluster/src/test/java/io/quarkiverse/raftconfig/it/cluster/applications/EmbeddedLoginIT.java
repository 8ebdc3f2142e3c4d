package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** The password of {@code admin} in a service with only {@code quarkus-raft-config-embedded}. */
@Tag("processes")
class EmbeddedLoginIT {
    private static final String VARIABLE = "QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD";
    private static final String CONSOLE = "/raft-config/";

    @TempDir
    private Path directory;

    @Test
    void logsOrCountsEachWrongPasswordAtTheConsole() throws IOException {
        try (Replica shop = shop()) {
            shop.set(VARIABLE, "of-admin");
            start(shop);

            for (int i = 0; i < 30; i++) {
                assertThat(status(shop, i % 2 == 0 ? CONSOLE : CONSOLE + "?admin", "guess-" + i)).isEqualTo(401);
            }
            shop.stop();

            long attempts = 0;
            for (String line : Files.readAllLines(shop.log())) {
                if (line.contains("RAFTCFG05314")) {
                    attempts++;
                } else if (line.contains("RAFTCFG05315")) {
                    attempts += Long.parseLong(line.replaceAll(".*RAFTCFG05315: (\\d+) .*", "$1"));
                }
            }
            assertThat(attempts).isEqualTo(30);
            assertThat(shop.log()).content().doesNotContain("guess-");
        }
    }

    @ParameterizedTest
    @CsvSource({ VARIABLE + ", Tr0ub$$dor", VARIABLE + ", Tr0ub${canary::x}\\$${", "OURS, Tr0ub${canary::x}${" })
    void aPasswordFromAVariableIsLiteral(String variable, String password) {
        try (Replica shop = shop()) {
            shop.writeFile("config/application.properties", "quarkus.raft-config.admin-password=${OURS}");
            shop.set(variable, password);
            start(shop);

            assertThat(status(shop, CONSOLE + "v1/status", password)).isEqualTo(200);
            assertThat(status(shop, CONSOLE, "Tr0ub$dor")).isEqualTo(401);
            assertThat(shop.log()).content().doesNotContain("admin-password", "Tr0ub", "canary");
        }
    }

    /** A JVM with {@code LC_ALL=C} reads a variable with six Cyrillic letters like this. */
    @Test
    void aPasswordThatJavaCouldNotDecodeOpensNothing() {
        try (Replica shop = shop()) {
            shop.writeFile("config/application.properties", "quarkus.raft-config.admin-password=" + "\\uFFFD".repeat(12));
            start(shop);

            assertThat(status(shop, CONSOLE + "v1/status", "\uFFFD".repeat(12))).isEqualTo(401);
            assertThat(shop.log()).content().contains("Nobody can log in with quarkus.raft-config.admin-password", "LC_ALL");
        }
    }

    private static int status(Replica shop, String path, String password) {
        String login = Base64.getEncoder().encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
        return shop.ask(Duration.ofMinutes(1), "GET", path, null, "Authorization", "Basic " + login).status();
    }

    private Replica shop() {
        return new Replica("shop", Ports.free(), directory, Path.of(ThreeReplicas.required("cluster.embedded")),
                LongLimits.JVM, Map.of());
    }

    private static void start(Replica shop) {
        shop.start();
        shop.awaitReady(Cluster.START_TIMEOUT);
    }
}
