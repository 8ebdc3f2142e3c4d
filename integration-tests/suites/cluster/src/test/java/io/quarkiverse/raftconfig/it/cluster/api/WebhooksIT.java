package io.quarkiverse.raftconfig.it.cluster.api;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;
import com.standardwebhooks.Webhook;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.fixtures.WebhookReceiver;
import io.quarkiverse.raftconfig.it.cluster.fixtures.WebhookReceiver.Received;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.restassured.path.json.JsonPath;

/** The ready-made store sends webhooks over HTTP. The part {@code long} sends 1,000 events, and kills the leader ten times. */
@Tag("processes")
@Tag("long")
class WebhooksIT {

    private static final int KILLS = Integer.getInteger("cluster.webhook-kills", 1);
    private static final int EVENTS_PER_KILL = 100;
    private static final String PAGE = "how-to/webhooks.md";
    private static final String[] AS_ADMIN = { "Authorization",
            "Basic " + Base64.getEncoder().encodeToString("admin:of-admin".getBytes(StandardCharsets.UTF_8)) };

    private final Path directory = ThreeReplicas.directory(WebhooksIT.class);
    private final Shell shell = new Shell(directory);

    @AutoClose
    private final WebhookReceiver receiver = new WebhookReceiver(exchange -> WebhookReceiver.respond(exchange, 204));
    @AutoClose
    private final WebhookReceiver hanging = new WebhookReceiver(exchange -> {
    });
    @AutoClose
    private final WebhookReceiver redirecting = new WebhookReceiver(exchange -> {
        exchange.getResponseHeaders().add("Location", receiver.origin() + "/redirected");
        WebhookReceiver.respond(exchange, 307);
    });

    @Test
    void noEventIsMissingOrOutOfOrderWhileLeadersAreKilled() throws Exception {
        try (Cluster store = start(3)) {
            // given three webhooks of orders
            receiver.verifyWith(new Webhook(add(receiver.origin() + "/events").path("signingKey").asText()));
            add(hanging.origin() + "/events");
            add(redirecting.origin() + "/events");

            // when orders and billing write, and the leader is killed in the middle of each hundred
            List<Long> revisions = new ArrayList<>();
            for (int i = 0; i < KILLS * EVENTS_PER_KILL; i++) {
                revisions.add(put(store, "orders", i));
                if (i % 10 == 0) {
                    put(store, "billing", i);
                }
                if (i % EVENTS_PER_KILL == EVENTS_PER_KILL / 2) {
                    store.start();
                    leader(store).kill();
                }
            }

            // then each event has arrived, after all earlier ones, and a repeated one is the same event
            soon().atMost(Cluster.START_TIMEOUT).until(() -> ids().size() >= revisions.size());
            List<Received> events = receiver.requests("/events");
            Map<String, String> firstBodies = new LinkedHashMap<>();
            for (Received event : events) {
                assertThat(event.signatureError()).isNull();
                assertThat(firstBodies.computeIfAbsent(event.id(), id -> event.body())).isEqualTo(event.body());
            }
            assertThat(firstBodies.values()).extracting(it -> JsonPath.from(it).getLong("data.revision")).isEqualTo(revisions);
            assertThat(firstBodies.values()).noneMatch(it -> it.contains("billing") || it.contains("canary"));
            Received last = events.getLast();
            assertThat(receiver.signatureError(last.body() + " ", last.headers())).contains("No matching signature");
            System.out.printf("%d events, %d repeated, %d kills%n", revisions.size(), events.size() - revisions.size(), KILLS);

            // and the other two have never got past their first event, and no redirect was followed
            assertThat(hanging.requests("/events").stream().map(Received::id).distinct()).hasSize(1);
            assertThat(redirecting.requests("/events").stream().map(Received::id).distinct()).hasSize(1);
            assertThat(receiver.requests("/redirected")).isEmpty();

            // and their results are shown, and are a metric
            soon().atMost(Cluster.START_TIMEOUT).untilAsserted(() -> {
                assertThat(shell.run("raft-config webhook list --app orders").success()).containsPattern("active +204")
                        .containsPattern("failing +timeout").containsPattern("failing +307");
                assertThat(leader(store).get("/q/metrics").body().lines()
                        .filter(it -> it.startsWith("raft_config_webhook_failing{application=\"orders\"")))
                        .extracting(it -> it.substring(it.indexOf(' ') + 1)).containsExactlyInAnyOrder("0.0", "1.0", "1.0");
            });
            assertThat(store.logTails(1000)).contains("RAFTCFG05401").doesNotContain("/events", "whsec_", "RAFTCFG05403");
        }
    }

    @Test
    void aTeamConnectsItsChatAsOnThePage() {
        try (Cluster store = start(1)) {
            // when it adds a webhook, tests it, and changes a value
            String added = shell.run("echo " + receiver.origin() + "/chat | " + command("Add a webhook")).success();
            String id = added.replaceFirst("(?s)Added the webhook (\\w+) .*", "$1");
            String tested = shell.run(block("Add a webhook", 2).replace("3fa9c1d2e07b55aa", id)).success();
            shell.run(command("See a change in the chat").strip() + " --accept unchecked").success();

            // then
            soon().until(() -> receiver.requests("/chat").size() == 2);
            System.out.println(added + tested + shell.run(command("Find out why no event arrives")).success()
                    + receiver.requests("/chat"));
            assertThat(tested).isEqualTo(block("Add a webhook", 3).replace("200", "204"));
            assertThat(receiver.requests("/chat").get(1).json().getString("text")).isEqualTo("""
                    `orders` in `production`: `admin` has changed `shop.discount-percent` in revision %s.
                    Comment: `Winter sale`
                    <https://config.example.com/raft-config/#/applications/orders/history|Open the console>"""
                    .formatted(receiver.requests("/chat").get(1).id().replaceFirst(".*_", "")));

            // when a host is not listed, or no longer is, then it is not called
            assertThat(shell.run("raft-config webhook add http://127.0.0.1:1/canary --app orders").failure(1))
                    .contains("can add http://127.0.0.1:1 to quarkus.raft-config.webhooks.hosts").doesNotContain("canary");
            store.replicas().getFirst().stop();
            store.replicas().getFirst().unset("quarkus.raft-config.webhooks.hosts");
            int before = receiver.requests("/chat").size();
            store.start();
            assertThat(shell.run("raft-config webhook test " + id).failure(1)).contains("webhooks.hosts");
            assertThat(receiver.requests("/chat")).hasSize(before);
            assertThat(shell.run("raft-config webhook remove " + id).success()).contains("is removed");
        }
    }

    @Test
    void aWebhookOutlastsAChangeOfTheKey() {
        try (Cluster store = start(1)) {
            // given
            String id = add(receiver.origin() + "/events").path("id").asText();
            Replica member = store.replicas().getFirst();

            // when the store gets a new key, encrypts its secrets with it, and loses the old one
            member.stop();
            member.set("quarkus.raft-config.secrets.previous-keys", member.setting("quarkus.raft-config.secrets.key"));
            member.set("quarkus.raft-config.secrets.key", Cluster.secret());
            store.start();
            assertThat(
                    member.ask(Cluster.START_TIMEOUT, "POST", "/raft-config/v1/secrets/encrypt", "{}", AS_ADMIN[0], AS_ADMIN[1],
                            "Content-Type", "application/json").body())
                    .contains("\"encrypted\":1");
            member.stop();
            member.unset("quarkus.raft-config.secrets.previous-keys");
            store.start();

            // then
            assertThat(shell.run("raft-config webhook test " + id).success()).contains("accepted");
            assertThat(receiver.requests("/events")).extracting(it -> it.json().getString("type"))
                    .containsExactly("webhook.tested");
        }
    }

    private Cluster start(int size) {
        Cluster store = StoreMembers.of(directory.resolve("store"), size);
        for (Replica member : store.replicas()) {
            member.set("quarkus.raft-config.store-name", "production");
            member.set("quarkus.raft-config.webhooks.console-url", "https://config.example.com/raft-config/");
            member.set("quarkus.raft-config.webhooks.hosts",
                    String.join(",", receiver.origin(), hanging.origin(), redirecting.origin()));
        }
        shell.set("RAFT_CONFIG_STORE", StoreMembers.urls(store.replicas()));
        shell.set("RAFT_CONFIG_USER", "admin");
        shell.set("RAFT_CONFIG_PASSWORD", "of-admin");
        store.start();
        return store;
    }

    private JsonNode add(String url) {
        return shell.run("raft-config webhook add " + url + " --app orders --json").json();
    }

    /** Returns its revision. It is repeated until a leader has made it. */
    private static long put(Cluster store, String application, int number) {
        return soon().pollDelay(Duration.ZERO).ignoreExceptions()
                .until(() -> store.alive().getFirst().ask(Cluster.START_TIMEOUT, "PUT",
                        "/raft-config/v1/properties/counter?application=" + application, "canary" + number, AS_ADMIN[0],
                        AS_ADMIN[1],
                        "Idempotency-Key", application + number), Reply::isSuccess)
                .json().path("revision").asLong();
    }

    private static Replica leader(Cluster store) {
        return soon().until(() -> store.alive().stream()
                .filter(it -> it.get("/q/metrics").body().contains("raft_config_leading 1.0")).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private Set<String> ids() {
        return receiver.requests("/events").stream().map(Received::id).collect(Collectors.toSet());
    }

    private static String command(String heading) {
        return StorePage.forApplication(block(heading, 0), "orders");
    }

    private static String block(String heading, int index) {
        return StorePage.blocks(PAGE, heading).get(index);
    }
}
