package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** The console shows each instance, also those that are down or cut off. */
@Tag("browser")
class ConsoleInstancesIT {
    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    @Test
    void anInstanceIsShownWithTheVersionOfItsServiceAndTheCheckThatIsDown() {
        // given an instance that is ready
        try (Replica orders = STORE.follower("orders", "orders-1")) {
            orders.start();
            orders.awaitReady(Cluster.START_TIMEOUT);
            Visitor alice = STORE.visitor("alice").open("#/applications/orders/overview");
            assertThat(alice.find(".instances li", "orders-1")).containsText("7.3.0");
            assertThat(alice.find(".instances li", "orders-1")).containsText("ready");
            alice.open("#/history");

            // when a probe finds a check down, then the instance reports that without being asked
            orders.ask(Cluster.START_TIMEOUT, "POST", "/conveyor/false", null);
            orders.get("/q/health/ready");
            await().atMost(Cluster.START_TIMEOUT).until(() -> STORE.request("alice", "GET", "applications")
                    .findValuesAsText("notReady").contains("1"));

            // and the first page names the check
            Visitor bob = STORE.visitor("bob").open("");
            assertThat(bob.find(".applications li", "orders")).containsText("1 instance is down");
            assertThat(bob.find(".instances li", "orders-1")).containsText("down: <b>conveyor</b>");
            bob.pictures("instances");

            // and so does a banner on the other pages of that application
            bob.open("#/applications/orders/history").sees("An instance is down.");
        }
    }

    @Test
    void thePageOfTheClusterShowsTheInstancesOfItsOwnApplication() {
        Visitor alice = STORE.visitor("alice").open("#/cluster");

        assertThat(alice.find(".instances li", "ready")).hasCount(1);
    }

    @Test
    void aNewApplicationWithATokenIsListedBeforeItConnects() {
        STORE.request("alice", "POST", "applications/returns/tokens");

        Visitor alice = STORE.visitor("alice").open("");

        assertThat(alice.find(".applications li", "returns")).containsText("no instance connected");
        assertThat(alice.find("#application option", "returns")).hasCount(1);
        Assertions.assertThat(STORE.request("olga", "GET", "applications").toString()).doesNotContain("returns");
    }

    @Test
    void anInstanceThatAWithdrawnTokenHasCutOffIsAProblem() {
        // given an instance with a token
        JsonNode token = STORE.request("alice", "POST", "applications/billing/tokens");
        String id = token.path("id").asText();
        try (Replica billing = STORE.followerWith("quarkus.raft-config.follow=" + STORE.addresses().getFirst()
                + "\nquarkus.raft-config.follow-token=" + token.path("token").asText(), "billing-1")) {
            billing.start();
            billing.awaitReady(Cluster.START_TIMEOUT);

            // when the token is withdrawn
            STORE.request("alice", "DELETE", "applications/billing/tokens/" + id);

            // then a page that has never seen the instance warns of it
            Visitor alice = STORE.visitor("alice").open("");
            alice.sees("1 instance gets no changes, because the token " + id + " was withdrawn.");
            assertThat(alice.find(".applications li", "billing")).containsText("cut off");
            assertThat(alice.page().locator(".overview h2")).containsText("attention");

            // but not the page of another team
            Assertions.assertThat(STORE.request("olga", "GET", "applications").toString()).doesNotContain(id);
        }
    }
}
