package io.quarkiverse.raftconfig.it.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.http.Reply;

/** What autoscalers and overlays do to the generated StatefulSet. Real processes take the place of pods. */
@Tag("processes")
class ScaledPodsIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String BANNER = "shop.banner";

    @TempDir
    private Path directory;

    @Test
    void theLastPodServesWithoutAMajorityButOnlyIfTheOthersWereScaledAway() throws IOException {
        try (ShopPods pods = new ShopPods(directory, 3, Cluster.SMALL_JVM)) {
            // given a pod with a value, which has restarted while the Service lists the others
            List<Replica> three = ready(pods.scale(0, 3));
            Replica first = three.get(0);
            put(first, "Open");
            three.get(1).kill();
            three.get(2).kill();
            first.stop();
            first.start();
            first.awaitServing(Cluster.START_TIMEOUT);

            // then it is not ready, so that an update would stop
            assertNotReadyAfterAFailedWrite(first);

            // when the Service lists only this pod, then the same, because the DNS may have cached that answer
            pods.list(1, ShopPods.SERVICE);
            assertNotReadyAfterAFailedWrite(first);

            // when that lasts, then it serves its last known value
            first.awaitReady(SOON);
            assertThat(first.get("/shop/config/banner").body()).isEqualTo("Open");
            assertThat(first.get("/q/health/ready").body()).contains("scaled away").doesNotContain("has caught up");
            assertThat(first.get("/q/health/group/raft-config").status()).isEqualTo(503);
            assertThat(first.log()).content().contains("RAFTCFG01251");

            // when the set is scaled up, then it stays ready until the others are back, and writes succeed
            pods.list(3, ShopPods.SERVICE);
            assertWriteFails(first);
            assertThat(first.get("/q/health/ready").status()).isEqualTo(200);
            ready(pods.scale(1, 3));
            put(first, "Back");
        }
    }

    private static void assertNotReadyAfterAFailedWrite(Replica pod) {
        assertWriteFails(pod);
        assertThat(pod.get("/q/health/ready").status()).isEqualTo(503);
    }

    private static void assertWriteFails(Replica pod) {
        Reply reply = pod.putWithin(Duration.ofSeconds(5), BANNER, "Closed");
        assertThat(reply.body()).contains("no-leader", "lacks its majority", "needs 2 of its 3");
    }

    @Test
    void oneReplicaGrowsByScalingAndByARelease() throws IOException {
        try (ShopPods pods = new ShopPods(directory, 3, Cluster.SMALL_JVM)) {
            // given a store of one
            Replica first = ready(pods.with("QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS", "1").scale(0, 1)).getFirst();
            put(first, "Open");

            // when it is scaled to two, and a release with three voters adds a pod, then both get the value
            Replica second = ready(pods.scale(1, 2)).getFirst();
            Replica third = ready(pods.with("QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS", "3").scale(2, 3)).getFirst();
            assertThat(List.of(second, third)).extracting(it -> it.get("/shop/config/banner").body()).containsOnly("Open");

            // when the release reaches the first pod, then all vote
            first.stop();
            first.set("QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS", "3");
            first.start();
            first.awaitReady(Cluster.START_TIMEOUT);
            await().atMost(SOON).until(() -> first.get("/q/health/ready").json().findValue("voters").asInt() == 3);
        }
    }

    @Test
    void aPodThatWasRemovedStartsWithTheCurrentValues() throws IOException {
        try (ShopPods pods = new ShopPods(directory, 2, Cluster.SMALL_JVM)) {
            // given a pod that was scaled away and removed, and a later value of a plain field
            pods.with("QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS", "1").with("quarkus.raft-config.remove-gone-after", "2s");
            Replica first = ready(pods.scale(0, 1)).getFirst();
            Replica second = ready(pods.scale(1, 2)).getFirst();
            second.stop();
            await().atMost(SOON).until(() -> !first.get("/raft-config/v1/members").body().contains("shop-1"));
            long revision = put(first, "Later");

            // when it comes back with its volume, then its application starts with that revision
            ready(pods.scale(1, 2));
            assertThat(second.logTail(1_000).lines().filter(it -> it.contains("RAFTCFG01201"))).last().asString()
                    .contains("Revision: " + revision + ".");
        }
    }

    @Test
    void thePodsFindAServiceThatAnOverlayHasRenamed() throws IOException {
        try (ShopPods pods = new ShopPods(directory, 2, Cluster.SMALL_JVM)) {
            // given a Service with a suffix, which the variable of the manifest lacks
            pods.list(2, ShopPods.SERVICE + "-green");
            pods.with("QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS", "2").with("KUBERNETES_SERVICE_HOST", "127.0.0.1");

            // when one pod starts, then it names the address and the setting while it waits
            Replica first = pods.scale(0, 1).getFirst();
            await().atMost(Cluster.START_TIMEOUT).untilAsserted(() -> assertThat(first.log()).content()
                    .contains("shop-1.shop-peers-green:", "quarkus.raft-config.discovery.service"));

            // when the other one starts, then they form a store
            ready(pods.scale(1, 2));
            first.awaitReady(Cluster.START_TIMEOUT);
            put(first, "Open");
        }
    }

    private static List<Replica> ready(List<Replica> pods) {
        pods.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        return pods;
    }

    /** Returns the revision. */
    private static long put(Replica pod, String banner) {
        return await().atMost(SOON).until(() -> pod.put(BANNER, banner), Reply::isSuccess).json().required("revision").asLong();
    }
}
