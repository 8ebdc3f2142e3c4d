package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.cluster.Replica;

/** Which value applies, if there are several: for profiles, and from other config sources. */
@Tag("browser")
class ConsoleProfilesIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @AfterEach
    void removeAll() {
        for (String name : new String[] { "shop.banner", "shop.former-slogan", "%25prod.shop.banner", "%25dev.shop.banner" }) {
            remove(name);
        }
    }

    @Test
    void oneRowHasTheValueThatAppliesAndThoseOfOtherProfiles() {
        // given a property that is only stored for profiles
        CONSOLE.nodes().put("bob", "%25prod.shop.banner", "Sale");
        CONSOLE.nodes().put("bob", "%25dev.shop.banner", "Test");

        // then one row has the value of production, and where it comes from
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("shop.banner");
        Locator row = alice.line("banner");
        assertThat(row).hasCount(1);
        assertThat(row).containsText("Sale");
        assertThat(row).containsText("%dev: Test");
        assertThat(row).containsText("%prod · bob");
        Assertions.assertThat(row.locator(".text").evaluate("(text) => text.clientWidth >= text.scrollWidth")).isEqualTo(true);

        // and the page of the property says the same, and changes this value
        row.click();
        assertThat(applied(alice)).hasText("shop uses Sale stored for %prod");
        assertThat(alice.value()).hasValue("Sale");
        assertThat(alice.page().getByLabel("Stored values")).containsText("%dev: Test");

        // when others change a value that does not apply, then it stays
        CONSOLE.nodes().put("bob", "shop.banner", "For all");
        assertThat(alice.page().getByLabel("Stored values")).containsText("all profiles: For all");
        assertThat(applied(alice)).hasText("shop uses Sale stored for %prod");

        // when they remove the one that does, then the next one applies
        remove("%25prod.shop.banner");
        assertThat(applied(alice)).hasText("shop uses For all stored here");
        assertThat(row).containsText("For all");
        remove("shop.banner");
        assertThat(applied(alice)).hasText("shop uses Welcome from application.properties");
        assertThat(row).containsText("Welcome");
    }

    @Test
    void nodesWithAnotherSourceOrNoneAtAllAreNamed() {
        // given a value that all nodes use
        Nodes nodes = CONSOLE.nodes();
        nodes.put("bob", "shop.banner", "Sale");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.banner");
        assertThat(applied(alice)).hasText("shop uses Sale stored here");

        // when one of them gets another value from its environment, then the page says which one
        Replica other = nodes.others().getFirst();
        nodes.deploy(other, "SHOP_BANNER", "Only here");
        try {
            assertThat(applied(alice)).containsText(other.id() + " uses Only here from an environment variable");
            assertThat(alice.page().locator(".uses")).containsText(other.id() + " uses another value: Only here");

            // and so does the overview, to which a banner leads
            Visitor carol = CONSOLE.visitor("alice");
            carol.page().getByText("An instance overrides a stored value.").click();
            carol.sees("On " + other.id() + ", the environment or another source overrides the stored value of shop.banner");

            // and on that node, the page says that the stored value is not used, also before the user changes it
            Visitor bob = CONSOLE.visitor("bob", other, new Browser.NewContextOptions().setLocale("en-US"));
            bob.select("shop.banner");
            bob.sees("shop does not use the stored value: Sale");
            bob.page().waitForResponse("**/transactions?*", () -> bob.value().fill("Big sale"));
            assertThat(bob.page().getByText("shop does not use")).hasCount(1);
            bob.doesNotSee("The application uses a change at once.");

            // when that node is gone, then the others still say what they use
            other.kill();
            assertThat(applied(alice)).containsText("shop uses Sale stored here");
            assertThat(alice.page().locator(".uses")).containsText(other.id() + " did not answer");
        } finally {
            nodes.deploy(other, "SHOP_BANNER", null);
        }
    }

    @Test
    void theSearchFindsAnEntryOfAMapThatIsOnlyInTheFile() {
        Visitor alice = CONSOLE.visitor("alice");

        alice.page().getByRole(AriaRole.SEARCHBOX).fill("rates.de");

        assertThat(alice.page().locator(".line.property")).containsText("from application.properties");
        assertThat(alice.page().locator(".line.property .text")).hasText("5");
    }

    @Test
    void aValueThatNoCodeReadsIsNotCalledUsed() {
        CONSOLE.nodes().put("bob", "shop.former-slogan", "Hello");
        Visitor alice = CONSOLE.visitor("alice");

        alice.select("shop.former-slogan");

        assertThat(alice.page().locator(".uses .unread")).hasCount(3);
        assertThat(applied(alice)).hasText("shop does not read the stored value");
        alice.doesNotSee("uses this value");
    }

    @Test
    void aFilterAndTheOverviewListTheValuesThatNoBuildReads() {
        // Other tests leave such values too, and the page has only the first lines of the tree.
        CONSOLE.nodes().put("bob", "about.motto", "Hello");
        CONSOLE.nodes().put("bob", "shop.banner", "Sale");
        Visitor alice = CONSOLE.visitor("alice");

        alice.button("not read").click();

        assertThat(alice.line("motto")).containsText("not read");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("banner");
        assertThat(alice.line("motto")).hasCount(0);
        assertThat(alice.line("banner")).hasCount(0);
        alice.open("#/overview");
        assertThat(alice.page().locator(".note.unread")).containsText("about.motto");
    }

    @Test
    void onlyTheStoredValueIsInUseWhileAnotherOneIsTyped() {
        CONSOLE.nodes().put("bob", "shop.banner", "Sale");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.banner");
        alice.sees("uses this value");

        alice.value().fill("Not saved");

        alice.sees("uses the stored value");
        alice.doesNotSee("uses this value");
    }

    private static Locator applied(Visitor visitor) {
        return visitor.page().locator(".applied");
    }

    private static void remove(String name) {
        Nodes nodes = CONSOLE.nodes();
        nodes.request(nodes.any(), "DELETE", "properties/" + name, null);
    }
}
