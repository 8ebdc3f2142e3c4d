package io.quarkiverse.raftconfig.it.cluster.applications;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.app;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.directory;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;

/** Applications that follow three members: real processes without a data directory, as a Deployment runs them. */
@Tag("processes")
class FollowersIT {
    private static final int MEMBERS = 3;

    private final Cluster cluster = Cluster.of(app(), directory(FollowersIT.class), LongLimits.JVM_WITH_EXPIRING_LIMITS,
            MEMBERS);
    private final Followers followers = new Followers(cluster, directory(FollowersIT.class),
            LongLimits.JVM_WITH_EXPIRING_LIMITS);

    @BeforeEach
    void startMembers() {
        cluster.replicas().forEach(it -> it.set("quarkus.raft-config.followers.write", "shop."));
        cluster.start();
        cluster.awaitLeader(Cluster.START_TIMEOUT);
    }

    @AfterEach
    void stopAll() {
        followers.close();
        cluster.close();
    }

    @Test
    void followersGetEachChangeWhileMembersAndSourcesAreKilled() throws IOException {
        Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
        leader.api().write("shop.banner", "for all");
        leader.api().write("%orders.shop.banner", "7");

        // given a follower that serves others, one that knows only this one, and one of another application
        Replica serving = followers.make("serving");
        Followers.serve(serving);
        Replica second = followers.make("second", List.of(serving));
        Replica orders = followers.make("orders");
        orders.set("QUARKUS_PROFILE", "prod,orders");
        orders.useApp(followers.withNumberAsBanner());
        List.of(serving, second, orders).forEach(Replica::start);
        List.of(serving, second, orders).forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));

        // then each application reads its own value, or else the one for all
        assertThat(Requests.injectedBanner(second)).isEqualTo("for all");
        assertThat(Requests.injectedBanner(orders)).isEqualTo("7");

        // and a write waits for all of them, through any node
        for (Replica receiver : List.of(leader, cluster.replicas().get(1), cluster.replicas().get(2), second)) {
            Awaitility.await().atMost(Duration.ofSeconds(60))
                    .until(() -> followersAwaited(receiver, "shop.banner", "for all") == followers.count());
        }

        // and no member accepts a value that one of the applications can't use
        for (Replica receiver : cluster.replicas()) {
            Awaitility.await().atMost(Duration.ofSeconds(60))
                    .until(() -> receiver.api().put("%orders.shop.banner", "for nobody").status() == 422);
        }

        // when that application hangs, then writes go on, and report that it has not checked them
        orders.pause();
        assertThat(leader.api().put("shop.banner", "for all").expect(200).json().path("unchecked")).map(JsonNode::asText)
                .containsExactly("shop");
        orders.resume();

        // when the leader is killed, then the health of each follower names the next one
        List<Replica> all = List.of(serving, second, orders);
        awaitNamedLeader(all, leader.id());
        long killedAtNanos = System.nanoTime();
        leader.kill();
        Replica next = cluster.awaitLeader(Cluster.START_TIMEOUT);
        awaitNamedLeader(all, next.id());
        // LeaderOfFollowersTest asserts the time, on a virtual clock.
        System.out.printf("all followers name the next leader %s after the kill%n",
                Percentiles.millis(Duration.ofNanos(System.nanoTime() - killedAtNanos)));
        assertThat(health(second).path("term").asLong()).isEqualTo(health(next).path("term").asLong());
        assertThat(health(second).path("voters").asInt()).isEqualTo(MEMBERS);

        // and they get the next change
        long revision = next.api().write("shop.banner", "after the kill");
        for (Replica follower : all) {
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> follower.api().revision() == revision);
        }
        assertThat(Requests.injectedBanner(second)).isEqualTo("after the kill");

        // when there is no majority, then they name no leader
        next.kill();
        awaitNamedLeader(all, "");

        // when all members are gone, then the followers keep the last values
        cluster.replicas().forEach(Replica::kill);
        assertThat(Requests.injectedBanner(second)).isEqualTo("after the kill");
        assertThat(Requests.injectedBanner(orders)).isEqualTo("7");
    }

    private static void awaitNamedLeader(List<Replica> followers, String id) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(followers).extracting(it -> health(it).path("leader").asText("missing"))
                        .containsOnly(id));
    }

    private static JsonNode health(Replica node) {
        return node.get("/q/health/group/raft-config").json().path("checks").path(0).path("data");
    }

    /** Writes, and returns how many followers had the write then. */
    private static long followersAwaited(Replica replica, String name, String value) {
        JsonNode followers = replica.api().put(name, "?await=applied", value).expect(200).json().path("followers");
        return followers.path("count").longValue() - followers.path("behind").longValue();
    }
}
