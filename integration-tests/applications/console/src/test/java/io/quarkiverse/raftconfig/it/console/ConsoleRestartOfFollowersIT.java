package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Route;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** The console of the ready-made store restarts one application. Only the instances of billing are supervised. */
@Tag("browser")
class ConsoleRestartOfFollowersIT {
    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    private static List<Replica> billing = List.of();

    @BeforeAll
    static void startApplicationsThatKeepAnOldValue() {
        billing = List.of(STORE.follower("billing", "billing-1"), STORE.follower("billing", "billing-2"));
        billing.forEach(Supervisor::announce);
        List<Replica> all = List.of(billing.get(0), billing.get(1), STORE.follower("orders", "orders-1"));
        all.forEach(Replica::start);
        for (Replica instance : all) {
            instance.awaitReady(Cluster.START_TIMEOUT);
            Assertions.assertThat(instance.get("/receipt").body()).isEqualTo("Thank you");
        }
        STORE.put("bob", "receipt.thanks", "See you");
    }

    @Test
    void aValueThatStopsTheStartReachesOneInstanceAndTheDialogLeadsToTheRollback() {
        // given a value with which billing does not start
        STORE.put("bob", "%billing.warehouse.zone", "Europe/Hamburg");
        Visitor alice = STORE.visitor("alice").open("");

        // when she restarts it
        alice.button("Restart billing…").click();
        assertThat(alice.find("dialog li", "needs a restart")).hasCount(2);
        alice.dialogButton("Restart").click();
        List<Replica> started = Supervisor.runUntil(alice.dialogButton("Close"), billing);

        // then the dialog names the one instance that has tried it, and the property, and nothing is undone
        Replica first = started.getFirst();
        Assertions.assertThat(started).containsOnly(first);
        assertThat(alice.dialog()).containsText("a start has failed. Nothing was undone.");
        assertThat(alice.dialog()).containsText(first.id() + " did not start");
        // The store knows the suspects when the other instance has had a good start.
        assertThat(alice.dialog()).containsText("%billing.warehouse.zone");
        Assertions.assertThat(STORE.values()).containsKey("%billing.warehouse.zone");
        alice.pictures("restart-failed");

        // when she takes the rollback, then its dialog replaces this one, and the value is gone
        alice.dialog().getByText("Roll back %billing.warehouse.zone to revision").click();
        alice.dialogButton("Go back").click();
        assertThat(alice.dialog()).hasCount(0);
        Assertions.assertThat(STORE.values()).doesNotContainKey("%billing.warehouse.zone");
    }

    @Test
    void anUnsupervisedInstanceIsLeftToItsTeam() {
        // given a user who may write only the properties of orders
        Visitor tina = STORE.visitor("tina").open("#/applications/orders/properties/receipt.thanks");

        // when she wants to restart it
        tina.button("Restart orders…").click();

        // then the dialog names the instance and the setting, and offers no restart
        assertThat(tina.dialog()).containsText("must be checked or restarted by hand");
        assertThat(tina.find("dialog li", "orders-1")).containsText("quarkus.raft-config.restart.supervised=true");
        assertThat(tina.dialogButton("Restart")).hasCount(0);
        tina.picture("restart-by-hand");

        // and the focus returns to the button
        tina.dialogButton("Close").press("Enter");
        assertThat(tina.button("Restart orders…")).isFocused();
    }

    @Test
    void theDialogClaimsNoSuccessThatItHasNotSeen() {
        // given a store whose steps go on until the test ends them
        Visitor bob = STORE.visitor("bob").open("");
        var state = new AtomicReference<>("running");
        bob.page().route("**/v1/restarts?*", route -> route.fulfill(new Route.FulfillOptions()
                .setStatus(Objects.requireNonNull(state.get()).equals("forbidden") ? 403 : 200)
                .setBody(step(state.get()))));
        Map<String, String> ends = Map.of("timed-out", "The restart has timed out", "forbidden", "could not see the end",
                "of-a-later-version", "The restart has not completed");

        // when a restart ends in another way than with done, then the dialog says so
        ends.forEach((end, text) -> {
            state.set("running");
            beginRestartOfOrders(bob);
            state.set(end);
            assertThat(bob.dialog()).containsText(text);
            bob.dialogButton("Close").click();
        });

        // and when he closes it before the end, then the page says that this has stopped the restart
        state.set("running");
        beginRestartOfOrders(bob);
        bob.page().keyboard().press("Escape");
        bob.sees("The restart was stopped before its end");
    }

    private static void beginRestartOfOrders(Visitor visitor) {
        visitor.button("Restart orders…").click();
        visitor.dialogButton("Restart").click();
        assertThat(visitor.dialog()).containsText("Waiting for <b>a</b>");
        assertThat(visitor.dialog()).containsText("<i>name</i>");
    }

    @Test
    void aReaderSeesTheNeedButNoButton() {
        Visitor rita = STORE.visitor("rita").open("");

        assertThat(rita.find(".restart", "orders-1")).containsText("receipt.thanks");
        assertThat(rita.page().locator(".restart button")).hasCount(0);
    }

    private static String step(String state) {
        return """
                {"revision": 1, "state": "%s", "detail": "Waiting for <b>a</b>", "names": ["<i>name</i>"], "instances": [],
                 "away": [], "returned": [], "next": "x"}""".formatted(state);
    }
}
