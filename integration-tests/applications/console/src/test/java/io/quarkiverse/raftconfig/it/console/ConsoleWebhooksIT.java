package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;

import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.sun.net.httpserver.HttpServer;

import io.quarkiverse.raftconfig.it.Ports;

/** A team manages its webhooks. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("browser")
class ConsoleWebhooksIT {

    private static final int PORT = Ports.free();
    private static final String ORIGIN = "http://127.0.0.1:" + PORT;

    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1, Map.of("quarkus.raft-config.webhooks.hosts", ORIGIN));

    @Test
    void anOwnerAddsTestsAndRemovesAWebhook() throws IOException {
        // when she enters a host that is not listed, then the error names the setting
        Visitor tina = STORE.visitor("tina").open("#/applications/orders/setup");
        tina.go("Webhooks");
        tina.page().getByLabel("URL of the endpoint").fill("http://127.0.0.1:1/hook");
        tina.button("Add webhook").click();
        tina.sees("quarkus.raft-config.webhooks.hosts");

        // when she adds one for a program, then she sees its key, but not its path
        tina.page().getByLabel("URL of the endpoint").fill(ORIGIN + "/canary");
        tina.page().getByLabel("Format").selectOption("standard");
        tina.page().getByLabel("Used for").fill("<b>Audit</b>");
        tina.button("Add webhook").click();
        tina.sees("No event was sent yet.");
        tina.sees("<b>Audit</b>");
        assertThat(tina.page().locator(".settings")).containsText("whsec_");
        tina.doesNotSee("canary");

        // when she tests it before and after its server starts, then she sees each result
        tina.button("Send test event").click();
        tina.sees("The last event has not arrived.");
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT), 0);
        receiver.createContext("/canary", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try {
            tina.button("Send test event").click();
            tina.sees("The endpoint has returned status 204.");
        } finally {
            receiver.stop(0);
        }
        tina.pictures("webhooks");

        // when she comes back, then the key is gone
        tina.go("Setup");
        tina.sees("Waiting for the first instance");
        tina.go("Webhooks");
        tina.sees("<b>Audit</b>");
        tina.doesNotSee("whsec_");

        // when she removes it, then the store has none
        tina.button("Remove…").click();
        tina.dialogButton("Remove").click();
        tina.sees("The webhook was removed.");
        Assertions.assertThat(STORE.request("alice", "GET", "webhooks").path("webhooks")).isEmpty();
    }

    /** It is the first, because the leader stores progress only once a minute. */
    @Test
    @Order(1)
    void theHistoryComparesTheLastChangeAndNotTheStoredProgress() {
        // given a webhook whose endpoint is down, a change, and the result of its event in the newest revision
        String id = STORE.request("alice", "POST", "webhooks?application=billing", "{\"url\": \"" + ORIGIN + "/down\"}",
                "application/json").path("id").asText();
        try {
            long changed = STORE.put("alice", "%billing.hooked.banner", "Last change").path("revision").asLong();
            Awaitility.await().atMost(Duration.ofSeconds(90))
                    .until(() -> STORE.request("alice", "GET", "properties").path("revision").asLong() > changed);

            // then nothing offers to compare that change with now, and the comparison that is offered has it
            Visitor alice = STORE.visitor("alice").open("#/applications/billing/history");
            assertThat(alice.find(".timeline > li", "Last change")).containsText("Undo this change");
            assertThat(alice.find(".timeline > li", "Last change")).not().containsText("Compare with now");
            alice.button("Compare").click();
            assertThat(alice.page().locator(".sides")).containsText("Last change");

            // and the page of the webhook shows its backlog
            alice.go("Webhooks");
            alice.sees("1 event is waiting.");
        } finally {
            STORE.request("alice", "DELETE", "webhooks/" + id);
        }
    }

    @Test
    void somebodyWhoOwnsNoApplicationHasNoSuchPage() {
        Visitor bob = STORE.visitor("bob").open("#/applications/orders/webhooks");

        bob.page().waitForURL("**/properties");
        bob.doesNotSee("Webhooks");
    }
}
