package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.node.VirtualCluster;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.StatefulSetPods;

/** A pod takes itself for the last one only if the DNS says so for longer than it caches an answer. */
class ScaleDownWatchTest {
    private static final StatefulSetPods PODS = new StatefulSetPods("shop-0", "shop", "shop-peers", 7430, 3);
    private static final List<InetAddress> ADDRESSES = Stream.of("127.0.0.1", "127.0.0.2", "127.0.0.3")
            .map(InetAddress::ofLiteral).toList();
    private static final long CACHE_MILLIS = 30_000;

    private final VirtualCluster cluster = VirtualCluster.running(3, 1);
    private int listed;
    private boolean isScaledDown;

    @BeforeEach
    void startOneOfThreeAgain() {
        NodeId first = cluster.leader();
        cluster.time().passMillis(1_000);
        List.copyOf(cluster.running()).forEach(cluster::crash);
        RaftNode node = cluster.start(first);
        new ScaleDownWatch(PODS, node, cluster.loop(first), this::resolve, () -> isScaledDown = true).start();
    }

    @Test
    void theFirstPodOfAStartIsNotTheLastOne() {
        // given an answer from before the others had addresses, which the DNS repeats
        list(1, CACHE_MILLIS + 1_000);

        // when the DNS lists the others, which are still starting
        list(3, 120_000);

        // then
        assertThat(isScaledDown).isFalse();
    }

    @Test
    void theLastPodServesSoonAfterTheCacheHasExpired() {
        list(1, CACHE_MILLIS + 7_000);

        assertThat(isScaledDown).isTrue();
    }

    @Test
    void anAnswerWithAMajorityBeginsTheWaitAgain() {
        list(1, CACHE_MILLIS);
        list(2, 1_000);
        list(1, CACHE_MILLIS);

        assertThat(isScaledDown).isFalse();
    }

    @Test
    void aNameThatDoesNotResolveNeitherCountsNorBeginsTheWaitAgain() {
        list(1, CACHE_MILLIS);
        list(0, 120_000);
        assertThat(isScaledDown).isFalse();

        list(1, 7_000);
        assertThat(isScaledDown).isTrue();
    }

    private void list(int pods, long millis) {
        listed = pods;
        cluster.time().passMillis(millis);
    }

    private CompletionStage<List<InetAddress>> resolve(String name) {
        return CompletableFuture.completedFuture(ADDRESSES.subList(0, name.equals(PODS.service()) ? listed : 1));
    }
}
