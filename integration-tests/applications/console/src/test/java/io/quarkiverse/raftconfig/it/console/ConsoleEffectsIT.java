package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.List;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** The page says if a value does not reach the application: not before a restart, or not under this name. */
@Tag("browser")
class ConsoleEffectsIT {
    private static final String THANKS = "receipt.thanks";
    private static final String STARTUP_VALUES = "QUARKUS_RAFT_CONFIG_STARTUP_VALUES";
    private static final String HOST = "QUARKUS_RAFT_CONFIG_FOLLOWERS_HOST";
    private static final String PORT = "QUARKUS_RAFT_CONFIG_FOLLOWERS_PORT";
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void countsTheInstancesThatUseTheOldValue() {
        // given three members, one of which has two followers
        Nodes nodes = CONSOLE.nodes();
        Replica member = nodes.others().get(0);
        int port = Ports.free();
        member.set(HOST, "127.0.0.1");
        nodes.deploy(member, PORT, String.valueOf(port));
        try (Replica busy = nodes.startFollower("busy", member, port);
                Replica idle = nodes.startFollower("idle", member, port)) {
            List.of(busy, idle).forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));

            // and two members and one follower that have read the value into a field
            for (Replica instance : List.of(nodes.others().get(0), nodes.others().get(1), busy)) {
                Assertions.assertThat(instance.get("/receipt").body()).isEqualTo("Thank you");
            }

            // when a user changes it
            Visitor alice = CONSOLE.visitor("alice");
            alice.select(THANKS);
            alice.value().fill("Come again");
            alice.button("Save").click();
            alice.sees("Saved as revision");

            // then she sees how many instances keep the old value, and where
            assertThat(note(alice)).hasText("3 of 5 instances use the old value until they restart.");
            assertThat(alice.page().getByText("keeps the old value in Receipt(thanks) until it restarts")).hasCount(2);
            assertThat(alice.page().getByText("uses this value")).hasCount(1);

            // and each restart makes it one less
            busy.stop();
            busy.start();
            nodes.deploy(nodes.others().get(1), PORT, null);
            assertThat(note(alice)).hasText("1 of 5 instances uses the old value until it restarts.");
            nodes.deploy(member, PORT, String.valueOf(port));
            assertThat(note(alice)).hasCount(0);
        } finally {
            member.unset(HOST);
            nodes.deploy(member, PORT, null);
            nodes.request(nodes.any(), "DELETE", "properties/" + THANKS, null);
        }
    }

    @Test
    void suggestsTheNameThatTheApplicationReads() {
        // when a user mistypes the name of a new property
        Visitor alice = CONSOLE.visitor("alice");
        draft(alice, "shop.discount-precent");

        // then she sees the right one before she saves
        alice.sees("Did you mean shop.discount-percent?");

        // but not if no name is close
        draft(alice, "shop.opening-hours");
        alice.sees("Is it spelled correctly?");
        alice.doesNotSee("Did you mean");
    }

    @Test
    void aStoredTypoIsMarked() {
        Visitor alice = CONSOLE.visitor("alice");
        CONSOLE.nodes().put("bob", "shop.gift-wrapp", "true");
        try {
            alice.select("shop.gift-wrapp");

            assertThat(alice.line("gift-wrapp")).containsText("typo?");
            alice.sees("Did you mean shop.gift-wrap?");
        } finally {
            CONSOLE.nodes().request(CONSOLE.nodes().any(), "DELETE", "properties/shop.gift-wrapp", null);
        }
    }

    @Test
    void aMapShowsTheEntriesOfItsFile() {
        Visitor alice = CONSOLE.visitor("alice");

        alice.select("shipping.rates");

        alice.sees("uses 2 entries at 7 de 5");
        assertThat(alice.line("rates").first()).containsText("2 entries");
    }

    @Test
    void aMemberWithStartupValuesDoesNotClaimThePresentValue() {
        // given a member that was started with the revision before a change
        Nodes nodes = CONSOLE.nodes();
        nodes.put("bob", "warehouse.zone", "Asia/Tokyo");
        String revision = nodes.request(nodes.any(), "GET", "properties/warehouse.zone", null).json().path("revision").asText();
        nodes.put("bob", "warehouse.zone", "Asia/Seoul");
        Replica member = nodes.others().getFirst();
        nodes.deploy(member, STARTUP_VALUES, revision);
        try {
            // then the console of another member says so
            Visitor alice = CONSOLE.visitor("alice");
            alice.select("warehouse.zone");
            alice.sees(member.id() + " was started with startup.values=" + revision);
            alice.sees(member.id() + " uses an earlier value, because of startup.values");
            assertThat(alice.page().getByText("uses this value")).hasCount(2);
        } finally {
            nodes.deploy(member, STARTUP_VALUES, null);
            nodes.request(nodes.any(), "DELETE", "properties/warehouse.zone", null);
        }
    }

    @Test
    void aStoreWithOneApplicationShowsItsFailedBeanToo() {
        Nodes nodes = CONSOLE.nodes();
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("warehouse.zone");
        alice.doesNotSee("Overview");
        assertThat(alice.page().locator(".frame")).hasCount(0);
        assertThat(alice.page().locator(".secrecy")).hasCount(1);

        nodes.put("bob", "warehouse.zone", "Nowhere");
        alice.sees("The application has rejected a value.");
        alice.find(".failure", "has failed on 3 of 3 instances").getByText("Undo this change").click();
        alice.dialogButton("Undo").click();

        alice.doesNotSee("has rejected");
    }

    @Test
    void settingsThatNobodyHasSetAreBehindTheirClient() {
        Visitor alice = CONSOLE.visitor("alice");
        assertThat(alice.page().locator(".line").first()).isVisible();
        alice.doesNotSee("followRedirects");

        alice.page().getByLabel("Search properties").fill("followRedirects");

        assertThat(alice.page().locator(".line .name")).hasText(new String[] { "bank/mp-rest", "followRedirects" });
    }

    private static void draft(Visitor visitor, String name) {
        visitor.button("New property").click();
        visitor.page().getByLabel("Name").fill(name);
        visitor.button("Next").click();
        visitor.page().waitForResponse("**/transactions?*", () -> visitor.value().fill("10"));
    }

    private static Locator note(Visitor visitor) {
        return visitor.page().locator(".applied .pending");
    }
}
