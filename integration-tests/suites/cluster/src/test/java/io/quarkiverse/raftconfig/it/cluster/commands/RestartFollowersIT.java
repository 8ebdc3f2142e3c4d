package io.quarkiverse.raftconfig.it.cluster.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.BalancedRequests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * The command restarts followers of the ready-made store. The two instances of {@code shop} have a token, run in a loop of the
 * shell, and get a new name at each start. Nothing would start the one of {@code orders} again.
 */
@Tag("processes")
class RestartFollowersIT {

    private static final String SETTING = "quarkus.raft-config.";
    private static final Path DIRECTORY = ThreeReplicas.directory(RestartFollowersIT.class);
    private static final Cluster STORE = StoreMembers.of(DIRECTORY, 1);
    private static final Replica MEMBER = STORE.replicas().getFirst();
    private static final List<Replica> SHOPS = List.of(follower("shop-1", ThreeReplicas.app()),
            follower("shop-2", ThreeReplicas.app()));
    private static final Replica ORDERS = follower("orders", Path.of(ThreeReplicas.required("cluster.orders")));

    private final Shell shell;

    RestartFollowersIT(@TempDir Path home) {
        shell = shellIn(home);
    }

    private static Replica follower(String id, Path app) {
        Replica follower = new Replica(id, Ports.free(), DIRECTORY.resolve(id), app, LongLimits.JVM,
                Map.of(SETTING + "follow", StoreMembers.followed(STORE)));
        follower.unset(SETTING + "data-dir");
        return follower;
    }

    private static Shell shellIn(Path home) {
        Shell shell = new Shell(home);
        Map.of("RAFT_CONFIG_STORE", StoreMembers.urls(STORE.replicas()), "RAFT_CONFIG_USER", "admin", "RAFT_CONFIG_PASSWORD",
                "of-admin").forEach(shell::set);
        return shell;
    }

    @BeforeAll
    static void start() {
        MEMBER.set(SETTING + "rights.applications.write", "team-{application}");
        MEMBER.set("quarkus.security.users.embedded.users.olga", "of-olga");
        MEMBER.set("quarkus.security.users.embedded.roles.olga", "team-shop");
        MEMBER.set(SETTING + "names.approval", "seller.name");
        STORE.start();
        String token = shellIn(DIRECTORY).run("raft-config token create --app shop").success().strip();
        for (Replica shop : SHOPS) {
            shop.supervise();
            shop.unset(SETTING + "node-id");
            shop.set("HOSTNAME", "");
            shop.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", token);
            shop.start();
        }
        ORDERS.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN",
                shellIn(DIRECTORY).run("raft-config token create --app orders").success().strip());
        ORDERS.start();
        ORDERS.awaitReady(Cluster.START_TIMEOUT);
    }

    @BeforeEach
    void awaitShops() {
        SHOPS.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
    }

    @AfterAll
    static void stop() {
        SHOPS.forEach(Replica::close);
        ORDERS.close();
        STORE.close();
    }

    @Test
    void aTeamRestartsItsOwnApplicationAndNoOther() {
        String asTeam = "export RAFT_CONFIG_USER=olga RAFT_CONFIG_PASSWORD=of-olga\n";
        try (var requests = new BalancedRequests(SHOPS, "/shop/quote")) {
            // when the value is even a temporary one
            String printed = shell.runChecked(asTeam + "raft-config set seller.currency CHF --for 1h --app shop --restart")
                    .success();

            // then
            assertThat(printed).contains("All 2 instances use revision");
            requests.assertNoneFailed();
        }
        assertThat(SHOPS).allMatch(it -> it.get("/shop/config").json().path("currency").asText().equals("CHF"));
        assertThat(MEMBER.logTail(1_000)).containsPattern("olga.*restart node-\\w+ of shop for revision");
        assertThat(step("olga", "orders").status()).isEqualTo(403);
        assertThat(step("admin", null).status()).isEqualTo(400);
        String store = ownApplication();
        assertThat(step("ann", store).status()).isEqualTo(403);
        assertThat(step("admin", store).json().path("state").asText()).isEqualTo("done");
    }

    @Test
    void anApprovedValueWaitsUntilSomebodyAsksForTheRestart() {
        // given a proposal, which restarts nothing
        String proposed = shell.runChecked("raft-config set seller.name Mugs --app shop --restart").output();
        assertThat(proposed).contains("raft-config restart");
        String proposal = Pattern.compile("Proposal (\\d+)").matcher(proposed).results().findFirst().orElseThrow().group(1);
        shell.runChecked("RAFT_CONFIG_USER=ann RAFT_CONFIG_PASSWORD=of-ann raft-config approve --yes " + proposal).success();
        shell.run("raft-config restart --app shop").failure(1);
        assertThat(SHOPS).noneMatch(it -> it.get("/shop/config").json().path("seller").asText().equals("Mugs"));

        // when two operators ask at once
        try (var requests = new BalancedRequests(SHOPS, "/shop/quote")) {
            shell.run("raft-config restart --app shop --yes & other=$!\nraft-config restart --app shop --yes\nwait $other")
                    .success();
            requests.assertNoneFailed();
        }

        // then
        assertThat(SHOPS).allMatch(it -> it.get("/shop/config").json().path("seller").asText().equals("Mugs"));
    }

    @Test
    void aSecretThatStopsTheStartIsNotUndone() {
        // when
        String printed = shell.runChecked("printf exception | raft-config set opening.fails-by --secret --app shop --restart")
                .failure(8);

        // then the command prints the undo, which brings the instance back
        assertThat(printed).contains("opening.fails-by").doesNotContain("exception");
        assertThat(shell.run("raft-config list --app shop").success()).contains("opening.fails-by");
        String undo = Pattern.compile("raft-config undo .*").matcher(printed).results().findFirst().orElseThrow().group();
        shell.runChecked(undo + " --yes").success();
        awaitShops();
    }

    @Test
    void anInstanceThatNothingWouldStartAgainKeepsRunning() {
        // given a bean that has read its value
        assertThat(ORDERS.get("/orders/title").body()).isEqualTo("Orders");

        String printed = shell.runChecked("raft-config set orders.title New --app orders --restart --accept downtime")
                .failure(8);

        assertThat(printed).contains("orders", "quarkus.raft-config.restart.supervised", "by hand");
        assertThat(ORDERS.get("/orders/title").body()).isEqualTo("Orders");
    }

    private String ownApplication() {
        return shell.run("raft-config status --json").json().findValue("application").path("name").asText();
    }

    private static Reply step(String user, @Nullable String application) {
        String login = Base64.getEncoder().encodeToString((user + ":of-" + user).getBytes(StandardCharsets.UTF_8));
        return MEMBER.ask(Cluster.START_TIMEOUT, "POST",
                "/raft-config/v1/restarts" + (application == null ? "" : "?application=" + application), "{}", "Content-Type",
                "application/json", "Authorization", "Basic " + login);
    }
}
