package io.quarkiverse.raftconfig.it.cluster.applications;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.rejected;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SharedStore;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** A follower that has opened nothing takes the settings that tune it from its own properties. */
@Tag("processes")
class TunedFollowerIT {

    private static final String SETTING = SharedStore.SETTING;
    private static final String BODY_LIMIT = "quarkus.http.limits.max-body-size";
    private static final String ACCESS_LOG = "quarkus.http.access-log.enabled";
    private static final String LOGGED_REQUEST = "\"GET /shop";

    @Test
    void eachApplicationGetsOnlyItsOwnSettings() throws IOException {
        Path directory = ThreeReplicas.directory(TunedFollowerIT.class);
        try (Cluster cluster = Cluster.of(ThreeReplicas.app(), directory, LongLimits.JVM, 1);
                Followers followers = new Followers(cluster, directory, LongLimits.JVM)) {
            // given a member and a follower of the same build
            Replica member = cluster.replicas().getFirst();
            member.set(SETTING + "application", "shop");
            member.set(SETTING + "followers.settings", "true");
            cluster.start();
            Operator operator = new Operator(member);
            Replica orders = followers.make("orders");
            orders.useApp(ThreeReplicas.app());
            orders.set(SETTING + "application", "orders");
            start(orders);
            soon().until(() -> operator.verdict("%orders." + BODY_LIMIT + "=1K").isSuccess());

            // then the follower checks its settings, and names the way for the others
            assertThat(rejected(operator.verdict("%orders." + BODY_LIMIT + "=large"))).contains("must be");
            assertThat(rejected(operator.verdict("%orders.quarkus.http.port=1"))).contains("quarkus.raft-config.open");
            assertThat(rejected(operator.verdict("%orders.quarkus.http.root-path=/a"))).contains("is fixed by the build");
            assertThat(rejected(operator.verdict("%orders.quarkus.http.auth.form.timeout=1s"))).contains("can't be opened");

            // and the member takes no limit that could reject its own undo
            assertThat(rejected(operator.verdict("%shop." + BODY_LIMIT + "=1"))).contains("quarkus.raft-config.open");

            // when the follower starts with a limit of its own, and with a switch of the member
            operator.write("%orders." + BODY_LIMIT + "=1K", "%shop." + ACCESS_LOG + "=true");
            assertThat(statusOfLargeRequest(orders)).isNotEqualTo(413);
            orders.stop();
            start(orders);

            // then it uses only its limit
            assertThat(statusOfLargeRequest(orders)).isEqualTo(413);
            assertThat(statusOfLargeRequest(member)).isNotEqualTo(413);

            // and only the member uses the switch, from its next start on
            orders.get("/shop/quote");
            member.stop();
            start(member);
            member.get("/shop/quote");
            soon().until(() -> member.logTail(100).contains(LOGGED_REQUEST));
            assertThat(orders.logTail(100)).doesNotContain(LOGGED_REQUEST);
        }
    }

    private static void start(Replica instance) {
        instance.start();
        instance.awaitReady(Cluster.START_TIMEOUT);
    }

    private static int statusOfLargeRequest(Replica instance) {
        return instance.ask(Cluster.START_TIMEOUT, "PUT", Operator.API + "properties/shop.banner?dryRun=true", "x".repeat(2000))
                .status();
    }
}
