package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;

import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.node.VirtualCluster;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.Shutdown;
import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.SmallRyeConfigBuilder;

/** The deadline of a stop cuts no wait short that somebody has configured. {@code BlockedStopTest} has real processes. */
class StopDeadlineTest {
    private static final Shutdown SETTINGS = new Settings(Duration.ofSeconds(3), Duration.ofMinutes(5));

    private final VirtualCluster cluster = VirtualCluster.running(3, 1);

    private record Settings(Duration timeout, Duration majorityTimeout) implements Shutdown {
    }

    @Test
    void comesThirtySecondsAfterTheWaitsOfTheNodeAndOfQuarkus() {
        Map<String, String> waits = Map.of("quarkus.shutdown.delay", "10s", "quarkus.shutdown.timeout", "20",
                "quarkus.thread-pool.shutdown-timeout", "2M", "quarkus.virtual-threads.shutdown-timeout", "1M");

        assertThat(seconds(waits)).isEqualTo(3 + 10 + 20 + 120 + 60 + 30);
    }

    @Test
    void waitsUpToTheMajorityTimeoutForAMissingVoter() {
        cluster.crash(cluster.follower());

        assertThat(seconds(Map.of())).isEqualTo(3 + 300 + 30);
    }

    @Test
    void waitsOnlyUntilThatVoterIsBack() {
        // given a voter that returns after 100 seconds
        NodeId missing = cluster.follower();
        cluster.crash(missing);
        cluster.time().schedule(100_000_000, () -> cluster.start(missing));

        // when, then
        assertThat(seconds(Map.of())).isBetween(3 + 98 + 30L, 3 + 102 + 30L);
    }

    private long seconds(Map<String, String> properties) {
        Config config = new SmallRyeConfigBuilder().withConverter(Duration.class, 200, new DurationConverter())
                .withDefaultValues(properties).build();
        return new StopDeadline(SETTINGS, config, cluster.node(cluster.leader())::status)
                .await(() -> cluster.time().passMillis(1_000));
    }
}
