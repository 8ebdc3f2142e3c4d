package io.quarkiverse.raftconfig.runtime.boot;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.telemetry.NodeMetrics;
import io.quarkus.micrometer.runtime.MicrometerMetricsFactory;
import io.quarkus.micrometer.runtime.config.MicrometerConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** The metrics of peers, in the registry of an application. */
@Tag("slow")
class MetricsOfPeersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void disappearWithTheMember(@TempDir Path parent) throws Exception {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        Metrics.addRegistry(registry);
        try (LocalNodes nodes = new LocalNodes(parent)) {
            // given the metrics of a member with two peers
            nodes.found();
            new NodeMetrics(nodes.node("a"), new ValueCounts(() -> 0, () -> 0, () -> 0),
                    new MicrometerMetricsFactory(config(), Metrics.globalRegistry))
                    .register();
            await().atMost(PATIENCE).until(() -> peers(registry).equals(List.of("b", "c")));

            // when one is removed
            SortedMap<NodeId, WantedMember> rest = new TreeMap<>();
            Stream.of("a", "b").forEach(it -> rest.put(new NodeId(it), new WantedMember(null, true)));
            nodes.changeMembers("a", rest);

            // then its metrics disappear
            await().atMost(PATIENCE).until(() -> peers(registry).equals(List.of("b")));
        } finally {
            Metrics.removeRegistry(registry);
            Metrics.globalRegistry.clear();
        }
    }

    private static MicrometerConfig config() {
        return new SmallRyeConfigBuilder().withMapping(MicrometerConfig.class).build().getConfigMapping(MicrometerConfig.class);
    }

    /** Those with metrics. */
    private static List<String> peers(SimpleMeterRegistry registry) {
        return registry.getMeters().stream().map(it -> it.getId().getTag("peer")).filter(Objects::nonNull).distinct().sorted()
                .toList();
    }
}
