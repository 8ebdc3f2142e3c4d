package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.List;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** An operator on call, with the ready-made store and two applications that follow it. */
@Tag("browser")
class ConsoleNightIT {
    private static final String NO_PROBLEMS = "No running application reports a problem";

    @RegisterExtension
    static final SharedStore STORE = new SharedStore(3);

    private static List<Replica> instances = List.of();
    private static long evening;

    @BeforeAll
    static void startTheApplications() {
        STORE.put("bob", "shop.banner", "Winter sale");
        STORE.put("bob", "%orders.warehouse.zone", "Europe/Berlin");
        evening = STORE.put("alice", "payments.limit?approval=none&comment=Evening", "100").path("revision").asLong();
        instances = List.of(STORE.follower("orders", "orders-1"), STORE.follower("billing", "billing-1"));
        instances.forEach(Replica::start);
        instances.forEach(ConsoleNightIT::use);
    }

    /** Creates its beans. */
    private static void use(Replica instance) {
        instance.awaitReady(Cluster.START_TIMEOUT);
        List.of("/warehouse", "/receipt", "/shop")
                .forEach(path -> Assertions.assertThat(instance.get(path).status()).isEqualTo(200));
    }

    @AfterEach
    void goBackToTheEvening() {
        STORE.request("alice", "GET", "proposals").path("proposals")
                .forEach(open -> STORE.request("alice", "DELETE", "proposals/" + open.path("revision") + "?comment=End"));
        STORE.request("alice", "POST", "rollbacks?approval=none", "{\"toRevision\": " + evening + ", \"comment\": \"End\"}",
                "application/json");
    }

    @Test
    void sheFindsTheFailedBeanUndoesItsCauseAndRollsBackTheRest() {
        // given an hour of changes
        Visitor alice = STORE.visitor("alice").open("");
        alice.sees(NO_PROBLEMS);
        STORE.put("bob", "%orders.warehouse.zone?comment=New warehouse", "Europe/Hamburg");
        STORE.put("maria", "%billing.receipt.thanks", "Come again");
        STORE.put("alice", "quarkus.log.level", "WARN");
        STORE.put("alice", "payments.limit?approval=none&comment=Large order", "900");
        STORE.put("bob", "payments.timeout?comment=The bank is slow", "10s");
        STORE.put("maria", "shop.discount-percent?at=8h", "20");

        // then the first page has the bean, who caused it, who needs a restart, and what waits
        Locator failure = alice.find(".failure", "Warehouse has failed on 1 of 1 instance");
        assertThat(failure).containsText("ZoneRulesException");
        assertThat(failure).containsText("Last change: bob");
        assertThat(alice.find(".restart", "billing-1")).containsText("receipt.thanks");
        alice.sees("The bank is slow");
        alice.sees("the value will be 20");
        alice.pictures("overview");

        // when she undoes the cause at its property, then the bean works again
        failure.getByText("%orders.warehouse.zone").click();
        alice.sees("orders has rejected a value");
        alice.doesNotSee("uses this value");
        assertThat(alice.line("zone")).containsText("rejected");
        alice.pictures("failure");
        failure.getByText("Undo this change").click();
        alice.dialogButton("Undo").click();
        alice.sees("orders uses Europe/Berlin");
        alice.go("Overview");
        alice.sees("orders reports no problems");
        alice.choose("All applications");
        alice.sees("1 application needs attention");

        // when she goes back, then the dialog says that this would wait for another administrator
        alice.go("History");
        alice.find(".timeline > li", "Evening").getByText("Go back to this state").click();
        assertThat(alice.dialog()).containsText("All 4 changes wait for approval, because of payments.limit");
        assertThat(alice.dialog()).containsText("must also be an administrator, because of quarkus.log.level");
        assertThat(alice.find("dialog .effects li", "a restart")).containsText("billing");
        assertThat(alice.find("dialog .effects li", "no restart")).hasText("Needs no restart: orders, store");
        assertThat(alice.dialogButton("Propose")).isVisible();
        assertThat(alice.page().getByLabel("Emergency")).isInViewport();
        alice.pictures("rollback");

        // and she can write it at once
        alice.page().getByLabel("Emergency").check();
        alice.dialog().getByLabel("Why").fill("Incident");
        alice.dialogButton("Go back").click();
        alice.sees("without approval: Incident");
        alice.go("Overview");
        alice.sees(NO_PROBLEMS);
    }

    @Test
    void sheSeesThatANewInstanceDoesNotStartAndRollsBackTheCause() {
        // given a value that stops the start, and one that needs a restart
        Visitor alice = STORE.visitor("alice").open("");
        alice.sees(NO_PROBLEMS);
        STORE.put("bob", "%billing.warehouse.zone", "Europe/Hamburg");
        STORE.put("maria", "%billing.receipt.thanks", "Come again");
        STORE.put("bob", "%orders.shop.banner", "Order now");

        // when a new instance fails, then the first page warns, and no longer advises the restart
        Replica next = STORE.follower("billing", "billing-2");
        next.start();
        var patiently = new LocatorAssertions.IsVisibleOptions().setTimeout((double) Cluster.START_TIMEOUT.toMillis());
        Locator failure = alice.find(".starts", "1 start of billing has failed since revision");
        assertThat(failure).isVisible(patiently);
        assertThat(failure).containsText("billing-2 did not start");
        assertThat(failure).containsText("%billing.warehouse.zone");
        assertThat(failure).not().containsText("a guess");
        assertThat(failure).not().containsText("%orders");
        assertThat(alice.page().locator(".restart")).hasCount(0);

        // when she takes the rollback, then the other application keeps its change
        failure.getByText("Roll back %billing.warehouse.zone to revision").click();
        alice.dialog().getByLabel("Why").fill("It does not start");
        alice.dialogButton("Go back").click();
        alice.sees("To test them, start one new instance");
        Assertions.assertThat(STORE.values()).containsKey("%orders.shop.banner").doesNotContainKey("%billing.warehouse.zone");

        // and a good start ends the warning, so the restart for the other value is advised again
        next.start();
        next.awaitReady(Cluster.START_TIMEOUT);
        assertThat(alice.find(".restart", "receipt.thanks")).isVisible(patiently);
        assertThat(alice.page().locator(".starts")).hasCount(0);
        next.stop();
    }

    @Test
    void anEditChangesTheOwnValueUnlessSheChoosesTheSharedOne() {
        // when she edits a shared value in the view of one application, then only that one changes
        Visitor alice = STORE.visitor("alice").open("");
        alice.find(".applications a", "orders").click();
        alice.select("shop.banner");
        alice.sees("orders uses Winter sale stored for all applications");
        alice.value().fill("Order now");
        assertThat(alice.page().locator(".effects")).hasText("Needs no restart: orders");
        alice.button("Save").click();
        alice.sees("orders uses Order now");
        Assertions.assertThat(instances.get(1).get("/shop").body()).contains("Winter sale");

        // and the form for the shared value says who gets it
        alice.find(".variants a", "shared").click();
        assertThat(alice.value()).hasCount(0);
        alice.page().getByText("Change it in the shared values").click();
        assertThat(alice.value()).hasValue("Winter sale");
        alice.value().fill("Spring sale");
        alice.sees("Needs no restart: billing");
        alice.sees("Keeps another value: orders");
        alice.page().getByLabel("Search properties").fill("");
        alice.pictures("application");
        alice.button("Discard").click();

        // and who needs a restart
        alice.choose("billing");
        assertThat(alice.line("zone")).containsText("UTC");
        alice.select("receipt.thanks");
        alice.value().fill("Goodbye");
        alice.sees("Needs a restart: billing");

        // and which deployed value it replaces
        alice.button("Save options…").click();
        assertThat(alice.find("dialog li.update", "Goodbye")).containsText("Replaces the default of billing.");
    }

    @Test
    void sheIsAskedBeforeAValueIsSavedUnchecked() {
        // given an edit, and an application that does not answer any more
        Visitor alice = STORE.visitor("alice").open("");
        alice.find(".applications a", "orders").click();
        alice.select("shop.banner");
        alice.value().fill("Unchecked");
        alice.sees("hides the shared value of shop.banner (Winter sale)");
        Locator question = alice.page().getByRole(AriaRole.ALERTDIALOG);
        instances.getFirst().pause();
        try {
            // when she saves and cancels the question, then nothing is stored
            alice.button("Save").click();
            assertThat(question).containsText("Not checked, because there was no answer: orders");
            alice.pictures("unchecked");
            question.getByText("Cancel").click();
            alice.sees("Nothing was saved");
            Assertions.assertThat(STORE.request("bob", "GET", "properties").toString()).doesNotContain("Unchecked");

            // when she insists, then it is
            alice.button("Save").click();
            alice.button("Save unchecked").click();
            alice.sees("Saved as revision");
        } finally {
            instances.getFirst().resume();
        }
        alice.sees("orders uses Unchecked");
    }

    @Test
    void aTeamSeesOnlyItsApplicationWithTheUnitsAndDefaultsOfItsSettings() {
        Visitor olga = STORE.visitor("olga").open("");
        // With a list, the assertion waits while there are more options: the page first opens on all applications.
        assertThat(olga.page().locator("#application option")).hasText(new String[] { "orders" });
        olga.go("Overview");
        assertThat(olga.page().locator(".applications a")).hasText(new String[] { "orders" });
        olga.sees("orders reports no problems");
        olga.sees("uses 1 KiB");
        olga.select("warehouse.count-every");
        olga.sees("a schedule, by default 12h");

        olga.select("quarkus.rest-client.bank.read-timeout");
        olga.value().fill("2s");
        olga.sees("must be a whole number of milliseconds, such as 2000 for 2s");
        olga.value().fill("2000");
        olga.button("Save").click();

        olga.sees("orders uses 2000");
        assertThat(olga.line("read-timeout")).containsText("2000 ms");
        olga.doesNotSee("protected");
    }

    @Test
    void aBeanThatFailsAtItsFirstUseIsShownWithoutAnotherChange() {
        // given an instance that has started with a bad value, and has reported the effect of a later change
        STORE.put("bob", "%late.depot.opens", "noon");
        try (Replica late = STORE.follower("late", "late-1")) {
            late.start();
            late.awaitReady(Cluster.START_TIMEOUT);
            late.get("/receipt");
            STORE.put("bob", "%late.receipt.thanks", "Bye");
            Visitor alice = STORE.visitor("alice").open("");
            assertThat(alice.find(".restart", "late-1")).isVisible();
            STORE.request("bob", "DELETE", "properties/%late.receipt.thanks");
            alice.sees(NO_PROBLEMS);

            // when a request creates the bean
            Assertions.assertThat(late.get("/warehouse/depot").status()).isEqualTo(500);

            // then the first page shows the failure
            alice.sees("Depot has failed on 1 of 1 instance");

            // and that the instance has gone
            late.stop();
            alice.sees("No longer connected: late.");
        }
    }

    @Test
    void aWriteOfTheSameValueIsNotTheCauseOfAFailure() {
        STORE.put("bob", "%orders.warehouse.zone", "Europe/Hamburg");
        STORE.put("maria", "%orders.warehouse.zone", "Europe/Hamburg");

        Visitor alice = STORE.visitor("alice").open("");

        assertThat(alice.find(".failure", "Warehouse")).containsText("Last change: bob");
    }

    @Test
    void theConsoleOfAFollowerShowsItsFailedBean() {
        STORE.put("bob", "%orders.warehouse.zone", "Europe/Hamburg");

        Visitor alice = STORE.visitor("alice", instances.getFirst()).open("#/properties/%orders.warehouse.zone");

        assertThat(alice.find(".banner", "has rejected a value")).containsText("Warehouse");
        assertThat(alice.value()).hasValue("Europe/Hamburg");
        alice.doesNotSee("uses Europe/Hamburg");
    }

    @Test
    void anEditOfASharedListKeepsItsOtherElements() {
        STORE.put("bob", "mirrors[0].host", "a");
        STORE.put("bob", "mirrors[1].host", "b");
        Visitor alice = STORE.visitor("alice").open("");
        alice.find(".applications a", "orders").click();

        alice.select("mirrors[0].host");
        alice.page().getByText("Change it in the shared values").click();
        assertThat(alice.value()).hasValue("a");
        alice.value().fill("c");
        alice.button("Save").click();

        alice.sees("Saved as revision");
        Assertions.assertThat(STORE.request("bob", "GET", "properties/mirrors[0].host").path("value").asText()).isEqualTo("c");
    }

    @Test
    void anApplicationThatIsDownOrIgnoresTheStoreNeedsAttention() {
        // given values of an application that does not run
        STORE.put("bob", "%returns.shop.discount-percent", "90");
        Visitor alice = STORE.visitor("alice").open("");
        alice.sees("No connected instance reads the values for %returns.");
        alice.doesNotSee(NO_PROBLEMS);

        // when it starts without them, then no page claims that it uses them
        try (Replica returns = STORE.follower("returns", "returns-1")) {
            returns.set("quarkus.raft-config.startup.values", "none");
            returns.start();
            use(returns);
            alice.sees("returns-1 was started with startup.values=none");
            alice.open("#/properties/%returns.shop.discount-percent").sees("returns ignores the present value");
        }
    }

    @Test
    void anUndoWarnsIfTheApplicationCouldNotStartAfterIt() {
        // given half an element, which nobody could check, and its repair
        STORE.put("bob", "%fees.catalog.fees.late.label", "Late");
        STORE.put("bob", "%fees.catalog.fees.late.percent", "5");
        try (Replica fees = STORE.follower("fees", "fees-1")) {
            fees.start();
            use(fees);

            // when she is about to undo the repair
            Visitor alice = STORE.visitor("alice").open("#/properties/%fees.catalog.fees.late.percent");
            alice.sees("fees uses 5");
            alice.button("Undo this change…").click();

            // then she is warned, and can go on
            assertThat(alice.dialog()).containsText("With these values, the next start will fail.");
            assertThat(alice.dialogButton("Undo")).isEnabled();
            // A kill so soon after the start would count as a failure.
            fees.stop();
        }
    }

    @Test
    void suchAnUndoCanBeProposedAndItsApproverIsWarned() {
        // given the repair of half an element, together with a change that needs approval
        STORE.put("bob", "%fees.catalog.fees.late.label", "Late");
        STORE.request("alice", "PATCH", "properties?approval=none&comment=Half repaired",
                "{\"%fees.catalog.fees.late.percent\": \"5\", \"payments.limit\": \"300\"}", "application/merge-patch+json");
        try (Replica fees = STORE.follower("fees", "fees-2")) {
            fees.start();
            use(fees);
            Visitor bob = STORE.visitor("bob").open("#/properties/%fees.catalog.fees.late.percent");
            bob.sees("fees uses 5");

            // when somebody proposes to undo it
            bob.go("History");
            bob.choose("All applications");
            bob.find(".timeline > li", "Half repaired").getByText("Undo").click();
            bob.dialogButton("Propose").click();

            // then the approver is warned
            Visitor maria = STORE.visitor("maria").open("");
            maria.button("Approve…").click();
            assertThat(maria.dialog()).containsText("With these values, the next start will fail.");
            fees.stop();
        }
    }

    @Test
    void aProposalNamesItsPropertiesAndWhyItCanNotBeApproved() {
        // given a proposal of two changes
        STORE.request("bob", "PATCH", "properties", "{\"payments.limit\": \"200\", \"mail.host\": \"smtp\"}",
                "application/merge-patch+json");

        // then an administrator who is no approver sees both names, and why she has no button
        Visitor alice = STORE.visitor("alice").open("#/properties/payments.limit");
        assertThat(alice.find(".proposal a", "mail.host")).isVisible();
        alice.sees("you need a role in quarkus.raft-config.rights.approve");
        alice.go("History");
        alice.sees("Proposed a change of");

        // when one of them is changed, then its author reads which
        STORE.put("maria", "mail.host", "other");
        Visitor bob = STORE.visitor("bob").open("");
        assertThat(bob.find(".news li", "somebody has changed").locator("a")).hasText("mail.host");
    }
}
