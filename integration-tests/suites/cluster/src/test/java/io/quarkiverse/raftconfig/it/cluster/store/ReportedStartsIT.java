package io.quarkiverse.raftconfig.it.cluster.store;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.API;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.accepted;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/** The ready-made store learns how the starts of the shop end, which follows it as {@code orders} with a token of its own. */
@Tag("processes")
class ReportedStartsIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(ReportedStartsIT.class);

    @AutoClose
    private final Cluster store = StoreMembers.of(DIRECTORY.resolve("store"), 1);
    @AutoClose
    private final Replica old = orders("old");
    @AutoClose
    private final Replica next = orders("next");
    private final Shell shell = new Shell(DIRECTORY);

    @Test
    void failedStartsAreReportedUntilTheOfferedRollbackLetsOneSucceed() {
        // given a running instance, and a user who may read only its own properties
        Replica member = store.replicas().getFirst();
        member.set("quarkus.security.users.embedded.roles.ben", "orders");
        member.set("quarkus.raft-config.rights.prefixes.\"%orders.\".read", "orders");
        store.start();
        shell.set("RAFT_CONFIG_STORE", member.uri().toString());
        shell.set("RAFT_CONFIG_USER", "admin");
        shell.set("RAFT_CONFIG_PASSWORD", "of-admin");
        JsonNode token = accepted(ask("admin", "POST", API + "applications/orders/tokens", null));
        List.of(old, next).forEach(it -> it.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", token.path("token").asText()));
        start(old);

        // when a job only runs the tasks before a start, as for Flyway
        next.set("QUARKUS_INIT_AND_EXIT", "true");
        runUntilItEnds();
        next.unset("QUARKUS_INIT_AND_EXIT");

        // then that is no failure
        assertThat(next.logTail(200)).doesNotContain("RAFTCFG01226");
        assertThat(failedStarts("admin")).isEmpty();

        // when another one is stopped in order just after its start, and then does not start with a stored value
        start(next);
        next.stop();
        put("%25billing.size", "1");
        put("bank.password", "canary");
        put("%25orders.quarkus.datasource.jdbc.url", "jdbc:postgresql://127.0.0.1/typo");
        put("%25orders.opening.fails-by", "exception");
        runUntilItEnds();

        // then its log is short, and right for a follower
        assertThat(next.logTail(200).lines().filter(it -> it.contains("RAFTCFG01226"))).singleElement().asString()
                .contains("correct it in the store").doesNotContain("another replica", "bank.password")
                .hasSizeLessThan(600);

        // and the store lists only what it uses
        soon().untilAsserted(() -> assertThat(failedStarts("admin").at("/0/lastGood/changes").findValuesAsText("name"))
                .containsExactly("%orders.opening.fails-by"));

        // when it ends by itself after its start, in both ways, and when it is killed
        for (String method : List.of("Quarkus.asyncExit", "System.exit")) {
            put("%25orders.opening.fails-by", method);
            runUntilItEnds();
            assertThat(next.logTail(10)).contains("Listening on");
        }
        put("%25orders.opening.fails-by", "nothing");
        start(next);
        next.kill();

        // then the store knows each of these, and the revision of the good start
        soon().untilAsserted(() -> {
            assertThat(failedStarts("admin").findValuesAsText("outcome")).containsExactly("lost", "exited", "exited", "failed");
            assertThat(failedStarts("admin").at("/0/lastGood/revision")).isEqualTo(token.path("revision"));
        });
        assertThat(ask("admin", "GET", "/q/metrics", null).body()).contains("raft_config_starts_failed 4.0");
        String status = shell.run("raft-config status").success();
        assertThat(status).contains("4 starts of orders have failed", "%orders.opening.fails-by", "bank.password")
                .contains("%orders.quarkus.datasource.jdbc.url")
                .containsPattern("\nbilling +none")
                .doesNotContain("needs a restart", "%billing", "canary");

        // and the user sees that there are other changes, but neither their names nor a rollback
        JsonNode limited = failedStarts("ben").at("/0/lastGood");
        assertThat(limited.findValuesAsText("name")).containsExactly("%orders.opening.fails-by",
                "%orders.quarkus.datasource.jdbc.url");
        assertThat(limited.path("complete").asBoolean()).isFalse();
        assertThat(limited.path("rollbackPrefixes")).isEmpty();

        // when the offered rollbacks are made, then they leave the other application and the shared secret alone
        status.lines().filter(it -> it.contains(": raft-config rollback "))
                .forEach(it -> shell.runChecked(it.substring(it.indexOf("raft-config rollback ")) + " --yes").success());
        assertThat(accepted(ask("admin", "GET", API + "properties", null)).findValuesAsText("name"))
                .containsExactly("%billing.size", "bank.password");
        assertThat(failedStarts("admin").at("/0/changedSinceFailure").asBoolean()).isTrue();

        // and a good start ends the warning
        start(next);
        soon().until(() -> failedStarts("admin").isEmpty());
    }

    private Replica orders(String id) {
        Cluster.delete(DIRECTORY.resolve(id));
        Replica instance = new Replica(id, Ports.free(), DIRECTORY.resolve(id), ThreeReplicas.app(), LongLimits.JVM,
                Map.of("quarkus.raft-config.follow", StoreMembers.followed(store)));
        instance.set("quarkus.raft-config.data-dir", "");
        return instance;
    }

    private static void start(Replica instance) {
        instance.start();
        instance.awaitReady(Cluster.START_TIMEOUT);
    }

    private void runUntilItEnds() {
        next.start();
        soon().until(() -> !next.isAlive());
    }

    private void put(String name, String value) {
        accepted(ask("admin", "PUT", API + "properties/" + name + "?unchecked=accept&unknown=accept", value));
    }

    private JsonNode failedStarts(String user) {
        return accepted(ask(user, "GET", API + "applications", null)).path("failedStarts");
    }

    private Reply ask(String user, String method, String path, @Nullable String body) {
        String credentials = Base64.getEncoder().encodeToString((user + ":of-" + user).getBytes(StandardCharsets.UTF_8));
        return store.replicas().getFirst().ask(Cluster.START_TIMEOUT, method, path, body, "Authorization",
                "Basic " + credentials);
    }
}
