package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.http.Reply;

/** Changes that a second person has to approve. */
@Tag("browser")
class ConsoleApprovalsIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void aSecondPersonLooksAtADifferenceAndApprovesIt() {
        // given a user who changes a property that needs approval
        store("payments.timeout", "5s");
        Visitor bob = CONSOLE.visitor("bob");
        propose(bob, "payments.timeout", "2s", "The bank is fast");

        // then the list shows the proposal, and still the old value
        assertThat(bob.line("timeout")).containsText("proposed");
        assertThat(bob.line("timeout")).containsText("5s");
        assertThat(proposal(bob, "payments.timeout").getByText("Approve…")).hasCount(0);

        // when another one looks at the difference and approves it
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Proposals")).click();
        Locator seen = proposal(alice, "payments.timeout");
        assertThat(seen).containsText("bob");
        assertThat(seen).containsText("The bank is fast");
        assertThat(seen).containsText("5s → 2s");
        seen.getByText("Approve…").click();
        alice.dialogButton("Approve").click();
        alice.sees("Saved as revision");

        // then it is the value, and the history names both
        assertThat(bob.value()).hasValue("2s");
        Locator change = bob.page().locator(".past > li").first();
        assertThat(change).containsText("alice");
        assertThat(change).containsText("proposed by bob: The bank is fast");
    }

    @Test
    void aProposedRollbackShowsThePlanThatItBringsBack() {
        // given a plan that was cancelled
        Nodes nodes = CONSOLE.nodes();
        nodes.request(nodes.any(), "PUT", "properties/payments.grace.days?at=1d&approval=none&comment=first", "fourteen",
                "Content-Type", "text/plain");
        long planned = nodes.request(nodes.any(), "GET", "plans?prefix=payments.grace.", null).json().at("/plans/0/revision")
                .asLong();
        request("DELETE", "plans/payments.grace.days?approval=none&comment=second");

        // when somebody proposes to go back
        Reply proposed = nodes.request(nodes.any(), "POST", "rollbacks",
                "{\"toRevision\": " + planned + ", \"prefix\": \"payments.grace.\"}", "Content-Type", "application/json",
                "If-Match", "*");
        assertThat(proposed.status()).as(proposed.body()).isEqualTo(202);

        // then the plan is shown as one that will count, not as cancelled
        Visitor bob = CONSOLE.visitor("bob");
        bob.page().getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Proposals")).click();
        assertThat(proposal(bob, "payments.grace.days")).containsText("the value will be fourteen");
        assertThat(proposal(bob, "payments.grace.days").locator("del")).hasCount(0);
        request("DELETE", "proposals/" + revision("payments.grace.days"));
    }

    @Test
    void anEditBetweenLookAndApprovalIsShownFirst() {
        // given a user who looks at a proposal
        store("payments.limit", "100");
        Visitor bob = CONSOLE.visitor("bob");
        propose(bob, "payments.limit", "200", "");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("payments.limit");
        proposal(alice, "payments.limit").getByText("Approve…").click();
        assertThat(dialog(alice)).containsText("100 → 200");

        // when its author replaces it before she approves
        propose(bob, "payments.limit", "90000", "");
        alice.dialogButton("Approve").click();

        // then nothing has changed, and she sees the new difference
        assertThat(dialog(alice)).containsText("It has changed since you looked.");
        assertThat(dialog(alice)).containsText("100 → 90000");
        assertThat(alice.line("limit")).containsText("100");

        // and can approve that
        alice.dialogButton("Approve").click();
        assertThat(alice.value()).hasValue("90000");
    }

    @Test
    void aProposalIsWithdrawnOrRejectedWithAReason() {
        store("payments.provider", "acme");
        Visitor bob = CONSOLE.visitor("bob");
        propose(bob, "payments.provider", "other", "");
        proposal(bob, "payments.provider").getByText("Withdraw").click();
        bob.sees("The proposal was withdrawn.");
        assertThat(proposal(bob, "payments.provider")).hasCount(0);

        propose(bob, "payments.provider", "third", "");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("payments.provider");
        proposal(alice, "payments.provider").getByText("Reject…").click();
        alice.dialogButton("Reject").click();
        assertThat(dialog(alice)).isVisible();
        dialog(alice).getByLabel("Why").fill("Not before Christmas");
        alice.dialogButton("Reject").click();
        alice.sees("The proposal was rejected.");
        assertThat(proposal(bob, "payments.provider")).hasCount(0);
        bob.go("History");
        bob.sees("rejected: Not before Christmas");
    }

    @Test
    void authorsReadOnceWhatHasBecomeOfTheirProposals() {
        // given a user with three proposals, who has read everything else
        Visitor bob = CONSOLE.visitor("bob");
        for (String name : new String[] { "payments.first", "payments.second", "payments.third" }) {
            store(name, "1");
            propose(bob, name, "2", "");
        }
        Locator news = bob.page().locator(".news li");
        while (news.count() > 0) {
            bob.button("OK").click();
        }

        // when somebody approves one, rejects one, and changes the property of the last
        request("POST", "proposals/" + revision("payments.first") + "/approval");
        request("DELETE", "proposals/" + revision("payments.second") + "?comment=Too%20late");
        store("payments.third", "3");

        // then he sees that on every page
        bob.go("History");
        assertThat(news).hasCount(3);
        assertThat(news.filter(having("payments.first"))).containsText("alice approved your proposal");
        assertThat(news.filter(having("payments.second"))).containsText("alice rejected your proposal");
        assertThat(news.filter(having("payments.second"))).containsText("Too late");
        assertThat(news.filter(having("payments.third"))).containsText("Your proposal is outdated");

        // until he has read it
        bob.button("OK").click();
        assertThat(news).hasCount(0);
        bob.page().reload();
        bob.page().getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Proposals")).click();
        assertThat(proposal(bob, "payments.third")).containsText("can’t be approved any more");
        assertThat(news).hasCount(0);
    }

    @Test
    void anAdministratorWritesAtOnceInAnEmergency() {
        store("payments.open", "yes");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("payments.open");
        alice.value().fill("no");
        alice.sees("Somebody else has to approve this change.");
        alice.button("Save options…").click();
        alice.page().getByLabel("Emergency").check();
        alice.dialogButton("Save 1 change").click();
        assertThat(dialog(alice)).isVisible();
        dialog(alice).getByLabel("Why").fill("The bank is down");
        alice.dialogButton("Save 1 change").click();
        alice.sees("without approval: The bank is down");
        assertThat(alice.value()).hasValue("no");

        // and to undo it is a proposal again
        alice.page().locator(".past > li").first().getByText("Undo this change").click();
        alice.dialogButton("Propose").click();
        alice.sees("Proposed.");
        assertThat(proposal(alice, "payments.open")).containsText("no → yes");
    }

    private static void store(String name, String value) {
        Nodes nodes = CONSOLE.nodes();
        Reply reply = nodes.request(nodes.any(), "PUT", "properties/" + name + "?approval=none&comment=first", value,
                "Content-Type", "text/plain");
        assertThat(reply.isSuccess()).as(reply.body()).isTrue();
    }

    private static void request(String method, String path) {
        Nodes nodes = CONSOLE.nodes();
        Reply reply = nodes.request(nodes.any(), method, path, null);
        assertThat(reply.isSuccess()).as(reply.body()).isTrue();
    }

    /** The revision of the open proposal for a property. */
    private static String revision(String name) {
        Nodes nodes = CONSOLE.nodes();
        for (JsonNode proposal : nodes.request(nodes.any(), "GET", "proposals", null).json().path("proposals")) {
            if (proposal.path("changes").path(0).path("name").asText().equals(name)) {
                return proposal.path("revision").asText();
            }
        }
        throw new AssertionError("no proposal for " + name);
    }

    private static void propose(Visitor visitor, String name, String value, String why) {
        visitor.select(name);
        visitor.value().fill(value);
        visitor.page().getByLabel("Why (optional)").fill(why);
        visitor.button("Propose").click();
        assertThat(proposal(visitor, name)).containsText(value);
    }

    private static Locator proposal(Visitor visitor, String name) {
        return visitor.page().locator(".proposal").filter(having(name));
    }

    private static Locator.FilterOptions having(String text) {
        return new Locator.FilterOptions().setHasText(text);
    }

    private static Locator dialog(Visitor visitor) {
        return visitor.page().getByRole(AriaRole.DIALOG);
    }
}
