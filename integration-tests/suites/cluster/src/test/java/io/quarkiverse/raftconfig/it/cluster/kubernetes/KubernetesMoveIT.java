package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.manifests.Manifests;

/** A service that already runs in Kubernetes gets the dependency. docs/how-to/move-from-a-deployment.md has the commands. */
@Tag("kubernetes")
class KubernetesMoveIT {
    private static final Path PAGE = Manifests.DIRECTORY.resolveSibling("docs/how-to/move-from-a-deployment.md");
    private static final Path BEFORE = Path.of("../../applications/before-move/target").toAbsolutePath().normalize();
    private static final Path AFTER = Path.of("../../applications/after-move/target").toAbsolutePath().normalize();
    private static final String BANNER = "/banner";
    private static final String DEPLOYED = "Welcome in eu";
    private static final String STORED = "Open in eu";
    private static final Duration AFTERWARDS = Duration.ofSeconds(5);

    private static Kubernetes kubernetes;

    @BeforeAll
    static void start() {
        kubernetes = Kubernetes.start(Path.of(ThreeReplicas.required("kubernetes.directory")).toAbsolutePath());
        kubernetes.images("after", AFTER.resolve("quarkus-app"));
    }

    @AfterAll
    static void stop() {
        if (kubernetes != null) {
            kubernetes.close();
        }
    }

    @Test
    void aDeploymentMovesIsReleasedScaledAndMovedBack() throws IOException {
        // given a service without the extension, with a fragment, its own probes and an autoscaler
        assertThat(AFTER.resolveSibling("src/main/kubernetes/kubernetes.yml"))
                .hasSameTextualContentAs(BEFORE.resolveSibling("src/main/kubernetes/kubernetes.yml"));
        kubernetes.images("before", BEFORE.resolve("quarkus-app"));
        KubernetesShop shop = new KubernetesShop(kubernetes, "move");
        shop.kubectl("delete", "secret", "shop-peers");
        shop.kubectl("apply", "-f", kubernetes.generated(BEFORE, "before:1").toString());
        shop.kubectl("rollout", "status", "deployment/shop", "--timeout=300s");

        try (ServiceReads reads = new ServiceReads(kubernetes, shop.service("shop"), BANNER)) {
            // when it follows the guide
            Map<String, Integer> first = reads.answers();
            build(AFTER, "after:1");
            commands(PAGE, "## Move").forEach(shop::shell);
            shop.logInBySecret();
            shop.awaitPods(3);
            shop.put("shop.banner", "Open");

            try (ServiceWrites writes = shop.writes()) {
                // and has two releases, and its autoscaler scales it to five and to one
                writes.during("release 2", () -> release(shop, "second", "after:2"));
                writes.during("release 3", () -> release(shop, "third", "after:1"));
                writes.during("to five", () -> autoscale(shop, 5));
                assertThat(writes.failures()).isEmpty();
                reads.during(AFTERWARDS, () -> autoscale(shop, 1));

                // then no request has failed
                assertThat(reads.answersSince(first)).containsOnlyKeys(DEPLOYED, STORED);

                // when the last pod is replaced, then it serves the stored value again, and a write names the cause
                reads.during(AFTERWARDS, () -> shop.replaced("shop-0", () -> shop.kubectl("delete", "pod", "shop-0")));
                assertThat(shop.curl("http://" + shop.service("shop") + BANNER)).isEqualTo(STORED);
                assertThat(shop.tryToPut("shop.banner", "Closed")).contains("lacks its majority", "needs 2 of its 3");
                Map<String, Integer> replaced = reads.answersAfter(AFTERWARDS);

                // when it is scaled to three again, then writes succeed, and none is lost
                autoscale(shop, 3);
                writes.awaitMore(40);
                writes.assertNothingLost(shop::written);
                assertThat(reads.answersSince(replaced)).containsOnlyKeys(STORED);
            }

            // when it takes the way back, then no request fails either
            Map<String, Integer> embedded = reads.answers();
            build(BEFORE.resolve("back"), "before:2");
            commands(PAGE, "## The way back").forEach(shop::shell);
            reads.answersAfter(AFTERWARDS);
            System.out.println("all answers: " + reads.answers());
            assertThat(reads.answersSince(embedded)).containsOnlyKeys(DEPLOYED, STORED);
        } finally {
            shop.kubectl("delete", "deployment,statefulset", "--all", "--cascade=foreground");
        }
    }

    @Test
    void oneReplicaGrowsToThreeBelowAnOverlay() throws IOException {
        // given one replica with a value, which an overlay has renamed
        KubernetesShop shop = new KubernetesShop(kubernetes, "grow", "shop-green");
        shop.addSecretsKeyAndAdminPassword();
        shop.apply(kubernetes.withSuffix(kubernetes.generated(AFTER.resolve("alone"), "after:1"), "-green"));
        shop.put("shop.banner", "Open");
        ServicePods pods = new ServicePods(kubernetes, "grow", "shop", 3);

        // when it is scaled, then the new pods have the value
        shop.scale(3);
        pods.awaitReady();
        assertThat(pods.answers(BANNER)).containsOnly(STORED);
        shop.awaitMembers(1, 2);

        // when a release has three replicas, then all of them vote
        shop.apply(kubernetes.withSuffix(kubernetes.generated(AFTER, "after:2"), "-green"));
        shop.awaitMembers(3, 0);
        assertThat(pods.answers(BANNER)).containsOnly(STORED);
        shop.stop();
    }

    @Test
    void aStoreThatHasLostAllItsVolumesIsFoundedFromItsBackup() throws IOException {
        // given a generated StatefulSet with a value, and a backup
        KubernetesShop shop = new KubernetesShop(kubernetes, "restore");
        shop.addSecretsKeyAndAdminPassword();
        shop.apply(kubernetes.generated(AFTER, "after:1"));
        shop.put("shop.banner", "Open");
        shop.curl("-o", kubernetes.directory().resolve("shop.backup").toString(),
                "http://" + shop.service("shop") + "/raft-config/v1/backup");

        try (ServiceReads reads = new ServiceReads(kubernetes, shop.service("shop"), BANNER)) {
            // when it follows the guide
            commands(PAGE.resolveSibling("operations.md"), "### Restore on Kubernetes").forEach(shop::shell);

            // then a new store has the value, and no pod has ever answered with that of its file
            assertThat(shop.kubectl("logs", "--selector=app.kubernetes.io/name=shop", "--tail=-1")).contains("RAFTCFG01265");
            assertThat(new ServicePods(kubernetes, "restore", "shop", 3).answers(BANNER)).containsOnly(STORED);

            // and so has a store whose backup is copied into a pod
            shop.shell("""
                    kubectl scale statefulset shop --replicas=0
                    kubectl wait --for=delete pod -l app.kubernetes.io/name=shop --timeout=10m
                    kubectl delete pvc data-shop-0 data-shop-1 data-shop-2
                    """);
            commands(PAGE.resolveSibling("../reference/kubernetes.md"), "### Restore a large backup").forEach(shop::shell);
            shop.kubectl("rollout", "status", "statefulset/shop", "--timeout=10m");
            assertThat(new ServicePods(kubernetes, "restore", "shop", 3).answers(BANNER)).containsOnly(STORED);
            assertThat(reads.answersAfter(AFTERWARDS)).containsKey(STORED).doesNotContainKey(DEPLOYED);
        }
        shop.stop();
    }

    /** Puts the manifest of a build where the guide expects it. */
    private static void build(Path target, String image) throws IOException {
        Path directory = Files.createDirectories(kubernetes.directory().resolve("target/kubernetes"));
        Files.copy(kubernetes.generated(target, image), directory.resolve("kubernetes.yml"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    private static void release(KubernetesShop shop, String build, String image) {
        try {
            shop.apply(kubernetes.generated(AFTER.resolve(build), image));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** The cluster has no metrics, but an autoscaler obeys its limits. */
    private static void autoscale(KubernetesShop shop, int replicas) {
        shop.kubectl("patch", "hpa", "shop", "-p",
                "{\"spec\": {\"minReplicas\": %s, \"maxReplicas\": %1$s}}".formatted(replicas));
        shop.awaitPods(replicas);
    }

    private static List<String> commands(Path page, String heading) throws IOException {
        String section = Files.readString(page).split("\n" + heading + "\n", -1)[1].split("\n" + heading.split(" ", 2)[0] + " ",
                -1)[0];
        return Pattern.compile("```shell\n(.*?)```", Pattern.DOTALL).matcher(section).results().map(it -> it.group(1)).toList();
    }
}
