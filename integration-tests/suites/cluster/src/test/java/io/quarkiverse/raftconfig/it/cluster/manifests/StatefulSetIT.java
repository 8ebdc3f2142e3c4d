package io.quarkiverse.raftconfig.it.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Fleet;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;

/**
 * The membership follows the pods of a StatefulSet, without a request. The manifest is the one that {@code quarkus-kubernetes}
 * has generated for the shop; real processes take the place of pods.
 */
@Tag("processes")
@Tag("long")
class StatefulSetIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int MOST = Integer.getInteger("cluster.pods", 5);

    @TempDir
    private Path directory;

    @Test
    void membersFollowThePodsWhileWritesGoOn() throws IOException {
        try (ShopPods pods = new ShopPods(directory, MOST, LongLimits.JVM)) {
            // given a set of three, which finds itself by the names that Kubernetes gives
            pods.with("quarkus.raft-config.remove-gone-after", "5s").with("quarkus.raft-config.replace-lost-after", "2s");
            List<Replica> three = pods.scale(0, 3);
            three.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
            try (SteadyWrites writes = SteadyWrites.through(three)) {
                awaitMembers(three, 3, 0);

                // when it is scaled up, then the others learn
                List<Replica> others = pods.scale(3, MOST);
                others.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
                awaitMembers(three, 3, MOST - 3);

                // when it is scaled to three, then they are removed after a while
                others.forEach(Replica::stop);
                awaitMembers(three, 3, 0);

                // when it is scaled to five, then two come back on their volumes
                List<Replica> more = pods.scale(3, 5);
                more.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
                awaitMembers(three, 3, 2);

                // when a pod never comes back, and an update stops another voter
                Replica gone = three.get(1);
                Replica updated = three.get(2);
                writes.goThrough(List.of(three.get(0)));
                gone.kill();
                awaitDisconnected(updated, gone);
                updated.handle().destroy();

                // then a learner first votes in the place of the lost pod: without the other voter, there would be no majority
                awaitMembers(List.of(three.get(0)), 3, 1);
                assertThat(Fleet.voters(three.get(0))).doesNotContain(gone.id());
                assertThat(updated.handle().onExit()).succeedsWithin(SOON);

                // when that one has lost its volume, then it votes again with a new one
                Cluster.delete(updated.dataDirectory());
                updated.start();
                updated.awaitReady(Cluster.START_TIMEOUT);
                Awaitility.await().atMost(SOON)
                        .untilAsserted(() -> assertThat(Fleet.voters(three.get(0))).contains(updated.id()));
                awaitMembers(List.of(three.get(0)), 3, 1);
                writes.awaitMore(50);
                writes.stop();

                // and no write is lost
                writes.assertNoErrors();
                more.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
                more.forEach(writes::assertNothingLostAt);
            }
        }
    }

    private static void awaitDisconnected(Replica replica, Replica peer) {
        Awaitility.await().atMost(SOON).until(() -> replica.status().json().path("peers").valueStream()
                .noneMatch(it -> it.path("id").asText().equals(peer.id()) && it.required("connected").asBoolean()));
    }

    private static void awaitMembers(List<Replica> at, int voters, int learners) {
        Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(50)).untilAsserted(() -> {
            for (Replica replica : at) {
                var members = Requests.at(replica).get("/raft-config/v1/members").jsonPath();
                assertThat(members.getList("committed.members.findAll { it.voter }")).hasSize(voters);
                assertThat(members.getList("committed.members.findAll { !it.voter }")).hasSize(learners);
            }
        });
    }
}
