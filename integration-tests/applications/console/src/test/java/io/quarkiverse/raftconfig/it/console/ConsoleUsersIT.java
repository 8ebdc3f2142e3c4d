package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.ElementHandle;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

/** Several users of one browser, and users with rights for a part of the properties. */
@Tag("browser")
class ConsoleUsersIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void unsavedChangesBelongToTheirUser() {
        // given a user whose login expires while she explains a change
        CONSOLE.nodes().put("alice", "users.draft", "saved");
        Visitor browser = CONSOLE.visitor("alice");
        browser.select("users.draft");
        browser.value().fill("not saved yet");
        why(browser.page()).fill("A good reason");
        browser.loseLogin();
        browser.sees("Your login has expired");

        // when someone else logs in, then he does not see her change
        browser.button("Log in").click();
        browser.fillIn("bob");
        browser.select("users.draft");
        assertThat(browser.value()).hasValue("saved");

        // when he logs out and she comes back, then she finds it with its reason, and can save it
        browser.page().getByText("Log out").click();
        browser.page().waitForURL("**/login.html");
        browser.logIn("alice");
        assertThat(browser.value()).hasValue("not saved yet");
        assertThat(why(browser.page())).hasValue("A good reason");
        browser.button("Save").click();
        browser.sees("Saved as revision");
        assertThat(browser.page().locator(".past > li").first()).containsText("alice");
        assertThat(browser.page().locator(".past > li").first()).containsText("A good reason");
    }

    @Test
    void logOutAfterTheEndOfTheLoginStaysOnThePage() {
        // given a user whose login has expired, which the page has not noticed yet
        Visitor alice = CONSOLE.visitor("alice");
        ElementHandle logOut = alice.page().getByText("Log out").elementHandle();
        alice.loseLogin();

        // when she logs out, then the page explains it
        logOut.dispatchEvent("click");
        alice.sees("Your login has expired");
    }

    @Test
    void thePageShowsWhoHasLoggedInWithAnotherTab() {
        // given a page of one user
        CONSOLE.nodes().put("alice", "users.name", "1");
        Visitor browser = CONSOLE.visitor("alice");
        browser.select("users.name");
        assertThat(browser.page().locator(".user")).hasText("alice");

        // when another one logs in with another tab, then the page shows him, and so does the history
        Page other = browser.newTab("/login.html");
        Visitor.fillIn(other, "bob");
        assertThat(browser.page().locator(".user")).hasText("bob");
        browser.value().fill("2");
        assertThat(why(browser.page())).hasAttribute("placeholder", "Others see this in the history, with your name: bob");
        browser.button("Save").click();
        assertThat(browser.page().locator(".past > li").first()).containsText("bob");
    }

    @Test
    void aUserLearnsWhatTheRightsDoNotCover() {
        CONSOLE.nodes().put("alice", "shop.banner", "Only for others");
        Visitor carol = CONSOLE.visitor("carol");
        carol.select("shop.banner");
        carol.sees("You have no right to see whether a value is stored for this property.");
        carol.doesNotSee("Nothing is stored");
    }

    @Test
    void aRightForANameCoversItsElements() {
        // given a user with the right for fees
        Nodes nodes = CONSOLE.nodes();
        nodes.put("alice", "fees", "1");
        nodes.put("alice", "fees.vat", "3");
        nodes.put("alice", "feesx", "hidden from dave");
        Visitor dave = CONSOLE.visitor("dave");

        // then he can change each of them, also when the list is stored as elements, and sees no other
        change(dave, "fees");
        change(dave, "vat");
        nodes.request(nodes.any(), "DELETE", "properties/fees", null);
        nodes.put("alice", "fees%5B0%5D", "2");
        change(dave, "fees[0]");
        dave.doesNotSee("hidden from dave");

        // and the history has a list for each kind
        dave.go("History");
        dave.sees("vat of dave");
        link(dave, "fees[").click();
        dave.sees("fees[0] of dave");
        link(dave, "fees").click();
        assertThat(dave.page().locator(".past > li").nth(1)).containsText("fees of dave");
    }

    private static void change(Visitor dave, String label) {
        dave.page().locator(".property .name").getByText(label, new Locator.GetByTextOptions().setExact(true)).click();
        dave.value().fill(label + " of dave");
        dave.button("Save").click();
        assertThat(dave.page().locator(".past > li").first()).containsText(label + " of dave");
    }

    private static Locator link(Visitor visitor, String name) {
        return visitor.page().locator(".tools")
                .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    private static Locator why(Page page) {
        return page.getByLabel("Why (optional)");
    }
}
