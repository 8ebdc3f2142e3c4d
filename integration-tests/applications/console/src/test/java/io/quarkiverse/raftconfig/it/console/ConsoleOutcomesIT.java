package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.time.Duration;
import java.util.Map;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;

import io.quarkiverse.raftconfig.it.http.Reply;

/** The console of an embedded store says what a change will do, and what has become of it. */
@Tag("browser")
class ConsoleOutcomesIT {
    private static final String THANKS = "receipt.thanks";
    private static final LocatorAssertions.IsInViewportOptions WHOLLY = new LocatorAssertions.IsInViewportOptions()
            .setRatio(1);

    @RegisterExtension
    static final Console CONSOLE = Console.ofOneMember(
            Map.of("quarkus.raft-config.secrets.key", "only-for-the-tests-of-the-console-0123456789",
                    "quarkus.raft-config.names.approval", "payments.*,shop.gift-wrap"));

    @Test
    void anImportSaysThatItNeedsARestart() {
        CONSOLE.nodes().allReturn("/receipt", "Thank you");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Files");

        alice.upload(THANKS + "=Imported");

        assertThat(alice.page().locator(".effects")).hasText("Needs a restart: shop");
    }

    @Test
    void aRollbackSaysThatItNeedsARestart() {
        CONSOLE.nodes().allReturn("/receipt", "Thank you");
        CONSOLE.nodes().put("bob", THANKS, "Rolled back");
        request("DELETE", "properties/" + THANKS);
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("History");

        alice.find(".timeline > li", "Rolled back").getByText("Go back to this state…").first().click();

        assertThat(alice.dialog().locator(".effects")).hasText("Needs a restart: shop");
    }

    @Test
    void aBannerShowsAWaitingRestart() {
        // given a user who looks at the history
        CONSOLE.nodes().allReturn("/receipt", "Thank you");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("History");
        Locator banner = alice.find(".banner a", "until a restart");

        // when a value changes that the application keeps, then a banner leads to the restart
        CONSOLE.nodes().put("bob", THANKS, "Bye");
        try {
            banner.click();
            assertThat(alice.button("Restart shop…")).isVisible();
            alice.go("History");
            assertThat(banner).isVisible();
        } finally {
            request("DELETE", "properties/" + THANKS);
        }

        // and it goes with its cause
        assertThat(banner).hasCount(0);
    }

    @Test
    void aValueIsStoredAsASecret() {
        Visitor alice = CONSOLE.visitor("alice").open("#/properties/bank.pin");

        alice.page().getByLabel("Secret").check();
        alice.value().fill("Psst");
        alice.button("Save").click();

        alice.sees("bank.pin: saved");
        Assertions.assertThat(request("GET", "properties/bank.pin").body()).doesNotContain("Psst");
    }

    @Test
    void aFailedTrialIsInViewOnASmallScreen() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().setViewportSize(1366, 650);
        openOptions(alice, "shop.discount-percent", "90");
        alice.page().getByLabel("Try on one instance first").check();

        alice.dialogButton("Save 1 change").click();

        Locator result = alice.find("dialog .problem", "its health check margin is DOWN");
        assertThat(result).isInViewport(WHOLLY);
        Assertions.assertThat(result.evaluate("""
                it => {
                    const { left, bottom } = it.getBoundingClientRect();
                    return it.contains(it.getRootNode().elementFromPoint(left + 20, bottom - 5));
                }""")).as("nothing covers it").isEqualTo(true);
        alice.picture("failed-trial");
    }

    @Test
    void theAuthorAndTheApproverLearnThatTheTrialOfAProposalHasFailed() {
        // given a proposal with a trial, to which the application will object
        Nodes nodes = CONSOLE.nodes();
        Reply proposed = nodes.any().ask(Duration.ofMinutes(1), "PATCH", "/raft-config/v1/properties?trial=10s",
                "{\"shop.gift-wrap\": \"true\", \"shop.discount-percent\": \"95\"}", "Content-Type",
                "application/merge-patch+json", "Authorization", Nodes.credentials("bob"));
        Assertions.assertThat(proposed.status()).as(proposed.body()).isEqualTo(202);
        Visitor bob = CONSOLE.visitor("bob");
        bob.sees("Proposals");

        // when somebody approves it
        Visitor alice = CONSOLE.visitor("alice").open("#/proposals");
        alice.find(".proposal", "shop.gift-wrap").getByText("Approve…").click();
        alice.dialogButton("Approve").click();
        assertThat(alice.dialog().locator(".problem")).containsText("margin is DOWN");
        alice.dialogButton("Cancel").click();

        // then the proposal has the result, and its author reads it on any page
        assertThat(alice.find(".proposal", "shop.gift-wrap")).containsText("its trial has failed");
        assertThat(bob.find(".news li", "its trial has failed")).containsText("margin is DOWN");
    }

    @Test
    void theFiltersOfTheHistoryShowWhatTheyFilter() {
        // given filters
        CONSOLE.nodes().put("bob", "filters.name", "1");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("History");
        Map<String, String> filters = Map.of("Changed by", "nobody", "from", "2020-01-01", "to", "2020-01-02");
        filters.forEach((label, text) -> field(alice, label).fill(text));
        alice.sees("No changes.");

        // when the user leaves the page and comes back, then the fields still have them
        alice.go("Properties");
        alice.go("History");
        alice.sees("No changes.");
        filters.forEach((label, text) -> assertThat(field(alice, label)).hasValue(text));

        // and she can clear them
        filters.keySet().forEach(label -> field(alice, label).clear());
        alice.sees("filters.name");
    }

    @Test
    void unsavedChangesOutlastAReloadAfterTheEndOfTheLogin() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.banner");
        alice.value().fill("Not saved yet");
        alice.loseLogin();
        alice.sees("Your unsaved changes are kept");

        alice.page().reload();
        alice.fillIn("alice");

        assertThat(alice.value()).hasValue("Not saved yet");
    }

    @Test
    void aSaveWhoseResponseIsLostIsNoConflict() {
        // given a connection that loses the response to each write
        CONSOLE.nodes().put("bob", "lost.response", "old");
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().route(url -> url.contains("/transactions") && !url.contains("dryRun"), route -> {
            route.fetch();
            route.abort();
        });

        // when a user saves a value
        alice.select("lost.response");
        alice.value().fill("new");
        alice.button("Save").click();

        // then the page recognizes it in the store
        alice.sees("lost.response: saved as revision");
        alice.doesNotSee("has changed the value since you began");
        assertThat(alice.button("Discard")).hasCount(0);
    }

    @Test
    void aSaveThatWasNotConfirmedConflictsWithTheChangeOfSomebodyElse() {
        // given a save that has not reached the store
        CONSOLE.nodes().put("bob", "lost.request", "old");
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().route(url -> url.contains("/transactions") && !url.contains("dryRun"), route -> route.abort());
        alice.select("lost.request");
        alice.value().fill("hers");
        alice.button("Save").click();
        alice.sees("Your change was not confirmed");

        // when somebody else changes the value, then that is a conflict
        CONSOLE.nodes().put("bob", "lost.request", "his");
        alice.sees("bob has changed the value since you began");
        assertThat(alice.value()).hasValue("hers");
    }

    @Test
    void theEndOfAProposalCountsFromItsBegin() {
        Visitor bob = CONSOLE.visitor("bob");
        openOptions(bob, "payments.fee", "0");
        begin(bob, "2099-12-24T18:00");
        bob.dialog().getByLabel("Use it").selectOption("for 10 minutes");

        bob.dialogButton("Propose").click();

        assertThat(bob.find(".proposal", "payments.fee")).containsText("It ends 10m after it begins.");
    }

    @Test
    void aProposalSaysThatItReplacesAnEarlierOne() {
        // given a proposal
        Visitor bob = CONSOLE.visitor("bob").open("#/properties/payments.limit");
        bob.value().fill("100");
        bob.button("Propose").click();
        assertThat(bob.find(".proposal", "payments.limit")).containsText("100");

        // when its author makes another one, then he reads before and afterwards that it replaces the first
        bob.value().fill("200");
        assertThat(bob.find(".conflict", "This replaces your earlier proposal")).containsText("100");
        bob.button("Propose").click();
        assertThat(bob.page().locator(".toast")).containsText("Your earlier proposal was replaced.");

        // and the HTTP API says so too
        String second = request("GET", "proposals?prefix=payments.limit").json().at("/proposals/0/revision").asText();
        Reply third = CONSOLE.nodes().any().put("payments.limit", "300", "Authorization", Nodes.credentials("bob"));
        Assertions.assertThat(third.json().path("replacedProposal").asText()).isEqualTo(second);
    }

    @Test
    void aBeginInThePastDoesNotBlockTheValue() {
        // given a begin that is rejected
        Visitor alice = CONSOLE.visitor("alice");
        openOptions(alice, "pricing.currency", "CHF");
        begin(alice, "2020-01-01T10:00");
        alice.dialogButton("Save 1 change").click();
        assertThat(alice.dialog().locator(".problem")).containsText("must be in the future");

        // when the user gives it up, then she can save the value at once
        alice.dialogButton("Cancel").click();
        assertThat(alice.button("Save")).isEnabled();
        alice.doesNotSee("must be in the future");
        alice.button("Save").click();
        alice.sees("pricing.currency: saved");
    }

    @Test
    void aTrialAndALaterBeginExcludeEachOther() {
        Visitor alice = CONSOLE.visitor("alice");
        openOptions(alice, "shop.banner", "Later");
        Locator trial = alice.page().getByLabel("Try on one instance first");

        trial.check();
        assertThat(alice.dialog().getByLabel("Begin")).isDisabled();

        trial.uncheck();
        begin(alice, "2099-12-24T18:00");
        assertThat(trial).isDisabled();
        alice.sees("A change that begins later can’t have a trial.");
    }

    private static void openOptions(Visitor visitor, String name, String value) {
        visitor.open("#/properties/" + name).sees("In the application");
        visitor.value().fill(value);
        visitor.button("Save options…").click();
    }

    private static void begin(Visitor visitor, String time) {
        visitor.dialog().getByLabel("Begin").selectOption("at a time…");
        visitor.dialog().locator("input[name=at]").fill(time);
    }

    private static Locator field(Visitor visitor, String label) {
        return visitor.page().getByLabel(label, new Page.GetByLabelOptions().setExact(true));
    }

    private static Reply request(String method, String path) {
        Reply reply = CONSOLE.nodes().request(CONSOLE.nodes().any(), method, path, null);
        Assertions.assertThat(reply.isSuccess()).as(reply.body()).isTrue();
        return reply;
    }
}
