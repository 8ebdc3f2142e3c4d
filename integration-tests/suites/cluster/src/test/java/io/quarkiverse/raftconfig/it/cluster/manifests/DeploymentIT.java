package io.quarkiverse.raftconfig.it.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Fleet;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * Two applications with one configuration, as {@code docs/reference/followers.md} describes it: the shop is a StatefulSet of
 * three, and
 * the orders are a Deployment that is scaled. Real processes take the place of pods.
 */
@Tag("long")
class DeploymentIT {
    private static final Path DOCS = Path.of("..", "..", "..", "docs");
    private static final String PORT = "7431";
    private static final int FEW = 2;
    private static final int MANY = 20;
    private static final Duration SOON = Duration.ofSeconds(60);
    /** All at once, on few cores. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    private Path directory;
    private final String port = String.valueOf(Ports.free());
    private final List<Replica> orders = new ArrayList<>();
    private int started;

    @Test
    void aDeploymentIsScaledAndEachPodReadsTheSharedValueAndItsOwn() throws Exception {
        try (ShopPods pods = new ShopPods(directory, 3, Cluster.SMALL_JVM)) {
            // given the shop with a port for followers, a banner for each application, and a discount for both
            pods.with("QUARKUS_RAFT_CONFIG_FOLLOWERS_PORT", port);
            List<Replica> shop = pods.scale(0, 3);
            shop.forEach(it -> it.awaitReady(START_TIMEOUT));
            shop.get(0).api().write("shop.banner", "Welcome");
            shop.get(0).api().write("%orders.shop.banner", "Your orders");
            shop.get(0).api().write("shop.discount-percent", "10");

            // when two pods of the orders are started with a token, then they are ready, and read both
            Map<String, String> environment = Manifests.documented(DOCS.resolve("reference/followers.md"),
                    token(pods.secret()));
            environment.replaceAll((name, value) -> value.replace(PORT, port));
            scale(FEW, environment, pods.jvmOptions());
            awaitAll(shop, "Your orders, 10 % off");
            assertThat(Requests.injectedBanner(shop.get(0))).isEqualTo("Welcome");

            // when a value changes that they keep in a field, then the members count them until they have restarted
            shop.get(0).api().write("orders.title", "My orders");
            awaitOldTitles(shop, 2);
            orders.getFirst().stop();
            orders.getFirst().start();
            awaitAll(shop, "Your orders, 10 % off");
            awaitOldTitles(shop, 1);
            assertThat(orders).extracting(it -> it.get("/orders/title").body()).containsExactly("My orders", "Orders");

            // when there are twenty, then they read both too, and a change reaches all
            scale(MANY, environment, pods.jvmOptions());
            awaitAll(shop, "Your orders, 10 % off");
            shop.get(1).api().write("shop.discount-percent", "20");
            awaitAll(shop, "Your orders, 20 % off");
            awaitOldTitles(shop, 1);

            // when there are two again, then the others leave nothing behind
            scale(FEW, environment, pods.jvmOptions());
            shop.get(2).api().write("%orders.shop.banner", "All your orders");
            awaitAll(shop, "All your orders, 20 % off");
            for (Replica member : shop) {
                assertThat(Fleet.voters(member)).containsExactly("shop-0", "shop-1", "shop-2");
                assertThat(Requests.at(member).get(Fleet.MEMBERS).jsonPath().getList("committed.members")).hasSize(3);
            }
            try (Stream<Path> left = Files.walk(directory)) {
                assertThat(left.filter(it -> it.toString().contains("orders-")).filter(Files::isRegularFile))
                        .allSatisfy(file -> assertThat(file).hasFileName("replica.log"));
            }
        } finally {
            orders.forEach(Replica::close);
        }
    }

    /** With the command of the documentation, where the shop was built. */
    private static String token(String secret) throws IOException, InterruptedException {
        String command = Files.readString(DOCS.resolve("reference/security.md")).lines()
                .filter(it -> it.startsWith("java -cp ") && it.endsWith(" token")).findFirst().orElseThrow();
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).redirectError(ProcessBuilder.Redirect.INHERIT)
                .directory(ThreeReplicas.jar().resolve("../..").toAbsolutePath().normalize().toFile());
        shell.environment().put("QUARKUS_RAFT_CONFIG_PEER_SECRET", secret);
        shell.environment().merge("PATH", System.getProperty("java.home") + File.separator + "bin",
                (path, java) -> java + File.pathSeparator + path);
        Process tool = Orphans.watch(shell.start());
        String printed = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(tool.waitFor()).isZero();
        return printed.strip();
    }

    /** As Kubernetes does: new pods have new names, and none has a volume. */
    private void scale(int count, Map<String, String> environment, List<String> jvmOptions) {
        while (orders.size() > count) {
            orders.removeLast().stop();
        }
        while (orders.size() < count) {
            String name = "orders-" + started++;
            Replica pod = new Replica(name, Ports.free(), directory.resolve(name),
                    Path.of(ThreeReplicas.required("cluster.orders")), jvmOptions, environment);
            pod.unset("quarkus.raft-config.node-id");
            pod.unset("quarkus.raft-config.data-dir");
            pod.set("HOSTNAME", name);
            pod.set("quarkus.raft-config.startup.timeout", START_TIMEOUT.toSeconds() + "s");
            orders.add(pod);
            pod.start();
        }
    }

    private void awaitAll(List<Replica> shop, String read) {
        orders.forEach(it -> it.awaitReady(START_TIMEOUT));
        Awaitility.await().atMost(SOON).untilAsserted(() -> {
            assertThat(orders).allSatisfy(it -> assertThat(it.get("/orders").body()).isEqualTo(read));
            assertThat(shop.stream().mapToInt(DeploymentIT::followers).sum()).isEqualTo(orders.size());
        });
    }

    /** Until the status of the members, and their effective values, show so many followers with the old title. */
    private static void awaitOldTitles(List<Replica> shop, int count) {
        Awaitility.await().atMost(SOON).untilAsserted(() -> {
            assertThat(shop.stream().mapToInt(it -> it.status().json().at("/followers/restartPending").asInt()).sum())
                    .isEqualTo(count);
            assertThat(shop.stream().map(it -> it.get("/raft-config/v1/nodes/" + it.id() + "/effective?prefix=orders.title"))
                    .mapToInt(it -> it.json().at("/restartPending/0/followers").asInt()).sum()).isEqualTo(count);
        });
    }

    private static int followers(Replica member) {
        return member.status().json().path("followers").path("count").asInt();
    }
}
