package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.fasterxml.jackson.databind.ObjectMapper;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.manifests.Manifests;

/** The manifests on a real Kubernetes: those of {@code k8s/}, and the one that {@code quarkus-kubernetes} generates. */
@Tag("kubernetes")
class KubernetesIT {
    private static final Path MEMBERS_PAGE = Manifests.DIRECTORY.resolveSibling("docs/reference/members.md");
    private static final Duration STOP_MAX = Duration.ofSeconds(20);
    private static final Duration OUTAGE = Duration.ofMinutes(2);
    private static final String FLYWAY_JOB = "job/shop-flyway-init";
    private static final int STOPS = Integer.getInteger("kubernetes.stops", 1);

    private static Kubernetes kubernetes;
    /** From the manifests of {@code k8s/}. Each test leaves it as a cluster of three. */
    private static KubernetesShop shop;

    @BeforeAll
    static void start() throws IOException {
        kubernetes = Kubernetes.start(Path.of(ThreeReplicas.required("kubernetes.directory")).toAbsolutePath());
        kubernetes.images("shop", ThreeReplicas.jar().toAbsolutePath().resolveSibling(""));
        shop = new KubernetesShop(kubernetes, "written");
        shop.apply(manifests());
    }

    @AfterEach
    void allowNewPods() {
        shop.kubectl("uncordon", "test");
    }

    @AfterAll
    static void stop() {
        if (kubernetes != null) {
            kubernetes.close();
        }
    }

    @Test
    void noWriteIsLostWhenPodsAreKilledRestartedAndEvicted() {
        try (ServiceWrites writes = shop.writes()) {
            // when the leader is lost in two ways, and the pods are replaced in three
            String leader = shop.leader();
            writes.during("forced delete of the leader", () -> shop.replaced(leader, () -> shop.deleteByForce(leader)));
            String next = shop.leader();
            writes.during("kill -9 of the leader", () -> shop.replaced(next, () -> shop.killProcess(next)));
            writes.during("restart", shop::restart);
            writes.during("new image", () -> {
                shop.kubectl("set", "image", "statefulset/shop", "shop=shop:2");
                shop.awaitReady();
            });
            shop.kubectl("wait", "--for=jsonpath={.status.disruptionsAllowed}=1", "poddisruptionbudget/shop", "--timeout=60s");
            writes.during("eviction", () -> shop.replaced("shop-0", () -> {
                kubernetes.evict("written", "shop-0");
                assertThatThrownBy(() -> kubernetes.evict("written", "shop-1")).as("one at a time")
                        .hasMessageContaining("disruption budget");
            }));

            // then all that was acknowledged is there
            writes.assertNothingLost(shop::written);
        }
    }

    @Test
    void theMembersFollowThePodsAndTheirVolumes() {
        // given a set that does not wait long before it changes its members
        shop.kubectl("set", "env", "statefulset/shop", "QUARKUS_RAFT_CONFIG_REMOVE_GONE_AFTER=20s",
                "QUARKUS_RAFT_CONFIG_REPLACE_LOST_AFTER=10s");
        shop.awaitReady();

        try (ServiceWrites writes = shop.writes()) {
            // when it is scaled, and a pod loses its volume, then the members follow
            writes.during("from 3 to 5 pods and back", () -> {
                shop.scale(5);
                shop.awaitMembers(3, 2);
                shop.scale(3);
                shop.awaitMembers(3, 0);
            });
            writes.during("a lost volume", () -> {
                shop.replaced("shop-2", () -> {
                    shop.kubectl("delete", "persistentvolumeclaim", "data-shop-2", "--wait=false");
                    shop.kubectl("delete", "pod", "shop-2");
                });
                shop.awaitMembers(3, 0);
            });
            writes.assertNothingLost(shop::written);
        }
    }

    @Test
    void allPodsStopAtOnceAlsoIfOneIsMissing() {
        for (int i = 0; i < STOPS; i++) {
            for (int running : List.of(3, 2)) {
                // given three pods or two of them, and writes until they stop
                shop.scale(running);
                shop.awaitPods(running);
                try (ServiceWrites writes = shop.writes()) {
                    writes.awaitMore(40);

                    // when the set is scaled to 0, then no pod waits for another
                    assertThat(shop.stop()).isLessThan(STOP_MAX);

                    // and when it is scaled back, then nothing is lost
                    shop.scale(3);
                    shop.awaitReady();
                    writes.assertNothingLost(shop::written);
                }
            }
        }
    }

    @Test
    void aBackupAndOneVolumeAreEnoughToGoOn() throws IOException {
        // given a backup of the nightly job
        ServiceWrites writes = shop.writes();
        writes.awaitMore(40);
        writes.close();
        shop.kubectl("create", "job", "backup", "--from=cronjob/shop-backup");
        shop.kubectl("wait", "--for=condition=complete", "job/backup", "--timeout=60s");

        // when all volumes are lost, and it is restored into a new cluster
        shop.stop();
        shop.deleteVolumes("shop-0", "shop-1", "shop-2");
        shop.scale(3);
        shop.awaitReady();
        shop.restore(newestFile(shop.volume("shop-backups")));

        // then nothing is lost
        writes.assertNothingLost(shop::written);

        // when two volumes are lost, and the third is recovered by the pod of the documentation
        shop.stop();
        shop.deleteVolumes("shop-0", "shop-2");
        String verify = Manifests.documentedPod(MEMBERS_PAGE).replace("registry.example.com/shop:latest", "shop:2");
        assertThat(shop.runToEnd("shop-recover", verify)).contains("shop-1");
        String recover = verify.replaceAll("args: .*# then: (.*)", "args: $1");
        assertThat(recover).contains("--yes");
        shop.runToEnd("shop-recover", recover);

        // then it is the first member of a new cluster, which the others join
        shop.scale(3);
        shop.awaitReady();
        shop.awaitMembers(3, 0);
        writes.assertNothingLost(shop::written);
    }

    /** The table "What works during an outage" of docs/reference/kubernetes.md. */
    @Test
    void servicesOutlastTheStore() {
        // given followers of three kinds
        KubernetesFollowers.allow(shop);
        KubernetesFollowers plain = new KubernetesFollowers(kubernetes, shop, "plain").create();
        KubernetesFollowers kept = new KubernetesFollowers(kubernetes, shop, "kept")
                .create("QUARKUS_RAFT_CONFIG_DATA_DIR=/data/node");
        KubernetesFollowers eager = new KubernetesFollowers(kubernetes, shop, "eager")
                .create("QUARKUS_RAFT_CONFIG_STARTUP_MODE=best-effort", "QUARKUS_RAFT_CONFIG_STARTUP_TIMEOUT=15s");

        // when one member is down, then everything works
        shop.kubectl("cordon", "test");
        shop.deleteByForce("shop-2");
        shop.put("shop.banner", "Open");
        List.of(plain.scale(2), kept.scale(1), eager.scale(1)).forEach(KubernetesFollowers::awaitReady);
        assertThat(Stream.of(plain, kept, eager).map(KubernetesFollowers::banner)).containsOnly("Open");
        List.of(kept, eager).forEach(KubernetesFollowers::stop);

        try (ServiceReads ofFollowers = plain.reads()) {
            // when two are down, then the third answers, and followers start with its values
            try (ServiceReads ofShop = shop.reads()) {
                shop.deleteByForce("shop-1");
                ofShop.during(OUTAGE, () -> {
                    shop.awaitDownWithoutLeader("shop-0", "group/raft-config");
                    assertThat(shop.tryToPut("shop.banner", "Closed")).contains("no-leader");
                    // Later, followers don't take the state of the member for a confirmed one any more.
                    ofShop.during(Duration.ofSeconds(10), plain::awaitReady);
                    plain.scale(3).restart().awaitReady();
                });
                System.out.println("two members down, the shop: " + ofShop.answers());
                assertThat(ofShop.answers()).containsOnlyKeys("Open");
            }

            // when the third restarts, then it serves again, and followers still get its values
            shop.replaced("shop-0", () -> shop.killProcess("shop-0"));
            List.of(kept.scale(1), eager.scale(1)).forEach(KubernetesFollowers::awaitReady);
            assertThat(List.of(kept.banner(), eager.banner())).containsOnly("Open");
            List.of(kept, eager).forEach(KubernetesFollowers::stop);

            // when all are down, then new followers start with kept or deployed values, and the others wait
            shop.deleteByForce("shop-0");
            ofFollowers.during(OUTAGE, () -> {
                List.of(kept.scale(1), eager.scale(1)).forEach(KubernetesFollowers::awaitReady);
                eager.scale(2).restart().awaitReady();
                assertThat(kept.banner()).isEqualTo("Open");
                assertThat(eager.banner()).isEqualTo("Welcome");
                plain.scale(4).restart();
                await().atMost(OUTAGE).pollInterval(Duration.ofSeconds(2))
                        .until(() -> plain.logs().contains("The start failed after"));
            });
            assertThat(plain.status("readyReplicas")).isEqualTo("3");

            // when the members are back, then all follow again, and no request has failed
            shop.kubectl("uncordon", "test");
            shop.awaitPods(3);
            plain.awaitReady();
            shop.put("shop.banner", "Back");
            await().atMost(OUTAGE).until(() -> Stream.of(plain, kept, eager).allMatch(it -> it.banner().equals("Back")));
            System.out.println("all the time, the followers: " + ofFollowers.answers());
            assertThat(ofFollowers.answers().keySet()).isSubsetOf("Open", "Back");
        } finally {
            List.of(plain, kept, eager).forEach(KubernetesFollowers::delete);
        }
    }

    @Test
    void onlyThePodsWithOldValuesAreRestarted() {
        // given a new value that needs a restart, and a member that is down
        ServicePods pods = new ServicePods(kubernetes, "written", "shop", 3);
        shop.put("seller.name", "Mugs");
        shop.kubectl("cordon", "test");
        shop.deleteByForce("shop-1");

        // when a restart is asked for, then it is rejected: the majority would be lost
        assertThat(shop.command("restart --yes")).contains("shop-1").doesNotEndWith("exit code 0");

        // when that member has started with the new value, and it is asked for again
        shop.kubectl("uncordon", "test");
        shop.awaitPods(3);
        shop.replaced("shop-1", () -> shop.kubectl("delete", "pod", "shop-1"));
        shop.awaitConnected("shop-0", "shop-1", "shop-2");
        Map<String, Integer> before = pods.restarts();
        assertThat(shop.command("restart --yes")).endsWith("exit code 0");

        // then just the others have restarted
        pods.awaitReady();
        assertThat(pods.restartsSince(before)).containsExactlyInAnyOrder(0, 1, 1);
        assertThat(shop.pod("shop-1", ".status.containerStatuses[0].restartCount")).isEqualTo("0");
    }

    @Test
    void thePodsAndTheBackupWorkBelowAnOverlayThatRenamesThem() throws IOException {
        KubernetesShop green = new KubernetesShop(kubernetes, "green", "shop-green");

        green.apply(kubernetes.withSuffix(manifests(), "-green"));

        green.kubectl("create", "job", "backup", "--from=cronjob/shop-backup-green");
        green.kubectl("wait", "--for=condition=complete", "job/backup", "--timeout=60s");
        assertThat(newestFile(green.volume("shop-backups-green"))).isNotEmptyFile();
        green.stop();
    }

    @Test
    void anUpdateWithAWrongSecretStopsAtTheFirstPod() {
        List<String> others = Stream.of("shop-0", "shop-1").map(it -> shop.pod(it, ".metadata.uid")).toList();
        try (ServiceWrites writes = shop.writes()) {
            // when the set gets another secret, and its first pod has run with it for half a minute
            shop.kubectl("set", "env", "statefulset/shop", "QUARKUS_RAFT_CONFIG_PEER_SECRET=" + Cluster.secret());
            shop.awaitDownWithoutLeader("shop-2", "ready");
            writes.during("a wrong secret", () -> writes.awaitMore(600));

            // then that pod is still not ready, and the others were left alone
            shop.awaitDownWithoutLeader("shop-2", "ready");
            assertThat(Stream.of("shop-0", "shop-1").map(it -> shop.pod(it, ".metadata.uid}{.metadata.deletionTimestamp")))
                    .isEqualTo(others);

            // and the update can be undone
            shop.kubectl("rollout", "undo", "statefulset/shop");
            shop.awaitReady();
            writes.assertNothingLost(shop::written);
        }
    }

    @Test
    void anApplicationWithFlywayStartsFromItsGeneratedManifest() throws IOException {
        // given the manifest of an application that has members of another environment in its properties
        Path ledger = Path.of(ThreeReplicas.required("cluster.ledger"));
        kubernetes.images("ledger", ledger.resolve("quarkus-app"));
        Path manifest = kubernetes.generated(ledger, "ledger:1");
        KubernetesShop deployed = new KubernetesShop(kubernetes, "ledger");

        // when it is deployed for the first time, then the Job uses the deployed values, and the pods start after it
        deployed.apply(manifest);
        assertThat(deployed.kubectl("logs", FLYWAY_JOB)).contains("RAFTCFG01241", "deployed_history");

        // when it is deployed again, then the Job reads the values of the cluster, without joining it
        deployed.put("ledger.history", "replicated_history");
        deployed.kubectl("delete", FLYWAY_JOB);
        deployed.apply(manifest);
        deployed.kubectl("wait", "--for=condition=complete", FLYWAY_JOB, "--timeout=120s");
        assertThat(deployed.kubectl("logs", FLYWAY_JOB)).contains("replicated_history").doesNotContain("RAFTCFG01241");
        deployed.awaitMembers(3, 0);
        deployed.stop();
    }

    @ParameterizedTest
    @CsvSource({ "., 3", "alone, 1" })
    void aManifestWithTheApplicationsOwnPartsStartsAndCanBeEvicted(String build, int replicas) throws IOException {
        // given an application with its own budget, volumes, security context and peer port
        Path ledger = Path.of(ThreeReplicas.required("cluster.ledger")).resolve(build);
        String namespace = "own-" + replicas;
        kubernetes.images(namespace, ledger.resolve("quarkus-app"));
        KubernetesShop own = new KubernetesShop(kubernetes, namespace);
        own.apply(kubernetes.generated(ledger, namespace + ":1"));
        own.awaitMembers(replicas, 0);
        own.put("load.1", "kept");

        // when a pod is evicted
        own.kubectl("wait", "--for=jsonpath={.status.disruptionsAllowed}=1", "poddisruptionbudget/ledger", "--timeout=60s");
        own.replaced("shop-0", () -> kubernetes.evict(namespace, "shop-0"));

        // then it comes back with its data
        assertThat(own.written()).containsEntry("load.1", "kept");
        assertThat(own.volume("raft-config-data-shop-0").resolve("node")).isNotEmptyDirectory();
        own.stop();
    }

    @Test
    void thePodsRunWithTheUserThatOpenShiftChooses() throws IOException {
        // given the manifests with the component for OpenShift, which name no user
        Path directory = manifests();
        Path kustomization = directory.resolve("kustomization.yaml");
        Files.writeString(kustomization, Files.readString(kustomization).replaceFirst("# components:", "components:"));
        String manifest = shop.kubectl("kustomize", directory.toString());
        assertThat(manifest).doesNotContain("runAsUser", "runAsGroup", "fsGroup:");

        // when the pods get a user as from OpenShift
        KubernetesShop openshift = new KubernetesShop(kubernetes, "openshift");
        openshift.apply(kubernetes.file("openshift.yaml",
                manifest.replaceAll("( +)runAsNonRoot: true", "$0\n$1runAsUser: 1000680000\n$1fsGroup: 1000680000")));

        // then the cluster and its backup work
        openshift.put("shop.banner", "Open");
        openshift.kubectl("create", "job", "backup", "--from=cronjob/shop-backup");
        openshift.kubectl("wait", "--for=condition=complete", "job/backup", "--timeout=60s");
        openshift.stop();
    }

    /** The machines exist only for the scheduler. It would prefer the large ones. */
    @ParameterizedTest
    @CsvSource({ "zones, 'a,a,a,b,c', 'large-[123],small-4,small-5'", "no-zones, ',,', 'large-1,small-2,small-3'" })
    void votersAreSpread(String namespace, String zones, String expected) throws IOException {
        // given machines, of which those in the first zone are large
        KubernetesShop deployed = new KubernetesShop(kubernetes, namespace);
        List<String> all = List.of(zones.split(",", -1));
        for (int i = 0; i < all.size(); i++) {
            boolean isLarge = i == 0 || all.get(i).equals("a");
            String name = (isLarge ? "large-" : "small-") + (i + 1);
            String size = isLarge ? "cpu: 64, memory: 256Gi" : "cpu: 1, memory: 1Gi";
            String zone = all.get(i).isEmpty() ? "" : ", topology.kubernetes.io/zone: " + all.get(i);
            deployed.kubectl("create", "-f", kubernetes.file("node.yaml", """
                    apiVersion: v1
                    kind: Node
                    metadata: {name: %s, labels: {pool: %s, kubernetes.io/hostname: %s%s}}
                    spec: {taints: [{key: pool, effect: NoSchedule}]}
                    status: {allocatable: {pods: 9, %s}}
                    """.formatted(name, namespace, name, zone, size)).toString());
        }

        // when the scheduler places the pods of k8s/, without their volumes
        StatefulSet set = Manifests.one(StatefulSet.class, "shop");
        set.getSpec().setVolumeClaimTemplates(List.of());
        PodSpec pod = set.getSpec().getTemplate().getSpec();
        pod.getContainers().getFirst().setVolumeMounts(List.of());
        pod.setNodeSelector(Map.of("pool", namespace));
        pod.setTolerations(List.of(new TolerationBuilder().withOperator("Exists").build()));
        deployed.kubectl("create", "-f", kubernetes.file("set.json", new ObjectMapper().writeValueAsString(set)).toString());

        // then each is in another zone, or on another machine
        await().atMost(OUTAGE).untilAsserted(() -> assertThat(Stream.of("shop-0", "shop-1", "shop-2")
                .map(it -> deployed.pod(it, ".spec.nodeName")).sorted().collect(Collectors.joining(","))).matches(expected));
        deployed.kubectl("delete", "statefulset", "shop");
        deployed.kubectl("delete", "nodes", "--selector=pool=" + namespace);
    }

    /** At three in the morning, the schedule adds a backup of its own. */
    private static Path newestFile(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.max(Path::compareTo).orElseThrow();
        }
    }

    @Test
    void theGeneratedManifestWorksToo() throws IOException {
        // given the generated manifest, with the name of an image
        Path generated = kubernetes.generated(ThreeReplicas.jar().resolveSibling(".."), "shop:1");
        KubernetesShop deployed = new KubernetesShop(kubernetes, "generated");
        deployed.apply(generated);

        try (ServiceWrites writes = deployed.writes()) {
            // when the leader's pod is deleted by force, and the set is restarted
            String leader = deployed.leader();
            writes.during("generated: forced delete of the leader",
                    () -> deployed.replaced(leader, () -> deployed.deleteByForce(leader)));
            writes.during("generated: restart", deployed::restart);

            // then no write is lost
            writes.assertNothingLost(deployed::written);
        }
        deployed.stop();
    }

    @Test
    void aServiceWithOnlyTheEmbeddedArtifactSurvivesARollingUpdate() throws IOException {
        // given its generated manifest, and the one Secret
        Path packaged = Path.of(ThreeReplicas.required("cluster.embedded")).toAbsolutePath().resolveSibling("");
        kubernetes.images("embedded", packaged);
        KubernetesShop deployed = new KubernetesShop(kubernetes, "embedded");
        deployed.addSecretsKeyAndAdminPassword();
        deployed.apply(kubernetes.generated(packaged.resolveSibling(""), "embedded:1"));
        deployed.awaitMembers(3, 0);
        deployed.put("shop.discount-percent", "20");

        try (ServiceWrites writes = deployed.writes()) {
            // when it gets a new image under writes
            writes.during("embedded: new image", () -> {
                deployed.kubectl("set", "image", "statefulset/shop", "shop=embedded:2");
                deployed.awaitReady();
            });

            // then no write is lost, and the new pods use the stored value
            writes.assertNothingLost(deployed::written);
        }
        String service = "http://" + deployed.service("shop");
        assertThat(deployed.curl(service + "/price")).isEqualTo("160 EUR");
        assertThat(kubernetes.run("curl", "-s", service + "/raft-config/v1/status")).contains("unauthorized");
        deployed.stop();
    }

    private static Path manifests() throws IOException {
        Path copy = kubernetes.directory().resolve("k8s");
        Cluster.delete(copy);
        Files.createDirectories(copy.resolve("openshift"));
        for (String file : Stream.concat(Manifests.files().stream(), Stream.of("openshift/kustomization.yaml")).toList()) {
            Files.writeString(copy.resolve(file),
                    Files.readString(Manifests.DIRECTORY.resolve(file)).replace("newTag: latest", "newTag: \"1\"")
                            .replace("newName: registry.example.com/shop", "newName: shop"));
        }
        return copy;
    }
}
