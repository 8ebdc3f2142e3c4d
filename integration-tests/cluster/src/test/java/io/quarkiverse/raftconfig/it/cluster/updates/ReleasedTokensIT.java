package io.quarkiverse.raftconfig.it.cluster.updates;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.API;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.accepted;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.Reply;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Api;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * A rolling update from a version that has only the shared token, such as da901edd, in the order that
 * {@code docs/how-to/upgrades.md}
 * recommends.
 *
 * <pre>
 * a ← billing (released)
 * b ← region (released, serves) ← stock
 *                               ← town (serves) ← orders
 * c
 * </pre>
 */
@Tag("alone")
@Tag("all-updates")
class ReleasedTokensIT {

    private static final String SETTING = "quarkus.raft-config.";
    private static final String TOKEN = "QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN";

    private final Path directory = ThreeReplicas.directory(ReleasedTokensIT.class);
    private final Cluster cluster = Cluster.of(ReleasedApp.jar(), directory, Cluster.SMALL_JVM, 3);
    private final Followers followers = new Followers(cluster, directory, Cluster.SMALL_JVM);
    private final List<Replica> members = cluster.replicas();
    private final List<Replica> applications = new ArrayList<>();
    private final Operator first = new Operator(members.get(0));
    private int banner;

    @AfterEach
    void stopAll() {
        followers.close();
        cluster.close();
    }

    @Test
    void servicesOfBothVersionsGetTheirValuesAtEachStep() throws IOException {
        // given members of the released version, and followers of both
        // The first release has no TLS, and would not start without this.
        members.forEach(it -> it.set(SETTING + "peer.insecure", "true"));
        cluster.start();
        // From their update on, because the oldest releases don't know this setting.
        members.forEach(it -> it.set(SETTING + "followers.settings", "true"));
        assumeTrue(first.member().get(API + "applications").status() == 200, "This version has no list of applications.");
        assumeTrue(first.member().get(API + "applications/orders/tokens").status() == 404, "This version has tokens.");
        Replica region = serving("region", ReleasedApp.jar(), members.get(1));
        Replica town = serving("town", ThreeReplicas.app(), region);
        Replica billing = withSharedToken("billing", ReleasedApp.jar(), members.get(0));
        Replica stock = withSharedToken("stock", ThreeReplicas.app(), region);
        Replica orders = withSharedToken("orders", ThreeReplicas.app(), town);
        applications.forEach(Replica::start);
        applications.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        assertValuesArrive();

        // when the members are updated, then there are no tokens before the last one
        update(members.get(0));
        update(members.get(1));
        assertThat(createToken("orders").status()).isEqualTo(409);
        update(members.get(2));

        // when a service gets its own token, then it loses the properties of others, also behind a released follower
        orders.set(TOKEN, accepted(soon().until(() -> createToken("orders"), Reply::isSuccess)).path("token").asText());
        update(orders);
        assertThat(orders.get(API + "properties").body()).contains("%orders.").doesNotContain("%billing.");
        assertThat(billing.get(API + "properties").body()).contains("%orders.");

        // when the other followers are updated, then the members know who still has the shared token
        update(region);
        update(billing);
        soon().untilAsserted(() -> assertThat(first.get("applications").path("applications").valueStream()
                .filter(it -> it.path("sharedToken").asInt() > 0).map(it -> it.path("name").asText()))
                .containsExactly("billing", "stock"));

        // and no node has closed a link because of what another one has sent
        for (Replica node : Stream.concat(members.stream(), Stream.of(region, town, billing, stock, orders)).toList()) {
            assertThat(Files.readAllLines(node.log())).as(node.id())
                    .noneMatch(it -> it.matches("(?i).*(can't be read|malformed).*"));
        }
    }

    private Reply createToken(String application) {
        return first.member().ask(Cluster.START_TIMEOUT, "POST", API + "applications/" + application + "/tokens?timeout=30s",
                null);
    }

    private Replica serving(String application, Path app, Replica source) {
        Replica follower = follower(application, app, source);
        Followers.serve(follower);
        return follower;
    }

    private Replica withSharedToken(String application, Path app, Replica source) throws IOException {
        Replica follower = follower(application, app, source);
        ProcessBuilder tool = new ProcessBuilder("java", "-jar", ThreeReplicas.jar().toString(), "raft-config-tool", "token");
        tool.environment().put("QUARKUS_RAFT_CONFIG_PEER_SECRET", follower.setting(SETTING + "peer.secret"));
        follower.set(TOKEN, new String(tool.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        follower.unset(SETTING + "peer.secret");
        return follower;
    }

    private Replica follower(String application, Path app, Replica source) {
        Replica follower = followers.make(application, List.of(source));
        follower.useApp(app);
        follower.set(SETTING + "application", application);
        List.of(follower, source)
                .forEach(it -> it.set("quarkus.log.category.\"io.quarkiverse.raftconfig.node.feed\".level", "DEBUG"));
        applications.add(follower);
        return follower;
    }

    /** Restarts {@code node} with this version while writes go on. No node loses one of them. */
    private void update(Replica node) {
        try (SteadyWrites writes = SteadyWrites.through(cluster.allBut(node))) {
            writes.awaitMore(20);
            node.stop();
            node.useApp(ThreeReplicas.app());
            node.start();
            node.awaitReady(Cluster.START_TIMEOUT);
            writes.goThrough(members);
            writes.awaitMore(20);
            writes.stop();
            writes.report(node + " is updated");
            writes.assertNoErrors();
            assertValuesArrive();
            Stream.concat(members.stream(), applications.stream()).forEach(writes::assertNothingLostAt);
        }
    }

    private void assertValuesArrive() {
        for (Replica application : applications) {
            String value = String.valueOf(++banner);
            first.write("%" + application + ".shop.banner=" + value);
            soon().until(() -> Api.injectedBanner(application), value::equals);
        }
    }
}
