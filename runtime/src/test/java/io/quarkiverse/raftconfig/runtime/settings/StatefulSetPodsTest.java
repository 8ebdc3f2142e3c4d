package io.quarkiverse.raftconfig.runtime.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.raft.NodeId;

/** What a pod knows about the others of its StatefulSet. */
class StatefulSetPodsTest {
    @Test
    void theFirstPodsFoundTheCluster() {
        StatefulSetPods pods = Objects.requireNonNull(StatefulSetPods.of("shop-1", "shop-peers", 7420, 3));
        assertThat(pods.members()).isEqualTo(Map.of(new NodeId("shop-0"), "shop-0.shop-peers:7420",
                new NodeId("shop-1"), "shop-1.shop-peers:7420", new NodeId("shop-2"), "shop-2.shop-peers:7420"));
        assertThat(pods.join()).containsExactly("shop-0.shop-peers:7420", "shop-2.shop-peers:7420");
        assertThat(pods.ownAddress()).isEqualTo("shop-1.shop-peers:7420");
    }

    @Test
    void aLaterPodAsksAllOfThemToAddIt() {
        StatefulSetPods pods = Objects.requireNonNull(StatefulSetPods.of("my-shop-10", "peers.prod.svc", 1, 1));
        assertThat(pods.join()).containsExactly("my-shop-0.peers.prod.svc:1");
        assertThat(pods.ownAddress()).isEqualTo("my-shop-10.peers.prod.svc:1");
    }

    @ParameterizedTest
    @CsvSource({ "peers, shop-0.peers-green.prod.svc.cluster.local, peers-green",
            "peers, shop-0.green-peers.prod.svc.cluster.local, green-peers",
            "peers, shop-0.other.prod.svc.cluster.local, peers",
            "peers, shop-0, peers", "peers, shop-0.peers-green.example.org, peers",
            "peers.example.org, shop-0.peers-green.prod.svc.cluster.local, peers.example.org" })
    void onlyAServiceWithAPrefixOrSuffixReplacesTheSetting(String setting, String fullName, String expected) {
        StatefulSetPods pods = Objects.requireNonNull(StatefulSetPods.of("shop-0", setting, 7420, 3));

        assertThat(pods.withServiceIn(fullName).service()).isEqualTo(expected);
    }

    @Test
    void otherNamesAreNotThoseOfPods() {
        for (String name : new String[] { "shop", "shop-", "-1", "shop-01", "shop-1x", "" }) {
            assertThat(StatefulSetPods.of(name, "peers", 1, 3)).as(name).isNull();
        }
    }
}
