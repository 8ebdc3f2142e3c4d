package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** The application orders is packaged without MapDB, as a jar or with {@code -Dnative} as an executable. */
class WithoutMapDbIT {
    private static final Path APP = Path.of(ThreeReplicas.required("cluster.orders"));

    private final Path directory = ThreeReplicas.directory(WithoutMapDbIT.class);

    @Test
    void itFollowsAChange() {
        if (!Replica.isExecutable(APP)) {
            assertThat(APP.resolveSibling("lib/main")).isDirectoryContaining("glob:**raft-config-core*")
                    .isDirectoryNotContaining("glob:**{mapdb.mapdb,eclipse-collections,kotlin-stdlib,guava.guava,lz4}*");
        }
        try (Cluster cluster = Cluster.of(ThreeReplicas.app(), directory, LongLimits.JVM, 1);
                Followers followers = new Followers(cluster, directory, LongLimits.JVM)) {
            cluster.start();
            Replica follower = followers.make("orders");
            follower.useApp(APP);
            follower.set("quarkus.raft-config.data-dir", follower.dataDirectory().toString());
            follower.start();
            follower.awaitReady(Cluster.START_TIMEOUT);

            cluster.replicas().getFirst().put("flags.sale", "true");

            await().atMost(Cluster.START_TIMEOUT).until(() -> follower.get("/flags/sale").body().equals("true"));
        }
    }

    @Test
    void asAMemberItSaysWhatIsMissing() {
        try (Cluster cluster = Cluster.of(APP, directory, LongLimits.JVM, 1)) {
            Replica member = cluster.replicas().getFirst();

            member.start();

            await().atMost(Cluster.START_TIMEOUT).until(() -> !member.isAlive());
            assertThat(member.log()).content().contains("built without MapDB", "quarkus.raft-config.follow");
        }
    }
}
