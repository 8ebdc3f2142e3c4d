package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.time.Duration;
import java.time.Instant;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Clock;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;

/** What the page shows is what is there. */
@Tag("browser")
class ConsoleValuesIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void aChangeKeepsTheLineBreaksOfTheRest() {
        // given a text with the line breaks of Windows
        CONSOLE.nodes().put("alice", "values.text", "one\r\ntwo\r\nthree");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("values.text");

        // when the user types a character and deletes it, then there is nothing to save
        alice.value().press("Control+Home");
        alice.value().pressSequentially("X");
        assertThat(alice.button("Save")).isEnabled();
        alice.value().press("Backspace");
        assertThat(alice.button("Save")).isDisabled();

        // when she saves another one, then only that has changed
        alice.value().pressSequentially("X");
        alice.button("Save").click();
        alice.sees("Saved as revision");
        Assertions.assertThat(stored("values.text")).isEqualTo("Xone\r\ntwo\r\nthree");
    }

    @Test
    void charactersThatNobodyCanSeeHaveASign() {
        CONSOLE.nodes().put("alice", "values.reversed", "user\u202enimda");
        CONSOLE.nodes().put("alice", "values.blanks", "abc \n");
        CONSOLE.nodes().put("alice", "values.emoji", "\ud83d\udc69\u200d\ud83d\udcbb");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("values.reversed");
        assertThat(signs(alice.page().locator(".past > li"))).hasAttribute("data-sign", "U+202E");
        alice.sees("This value has invisible characters");
        alice.select("values.blanks");
        assertThat(signs(alice.page().locator(".past > li"))).hasCount(2);
        alice.select("values.emoji");
        assertThat(signs(alice.page().locator(".detail"))).hasCount(0);
    }

    private static Locator signs(Locator parent) {
        return parent.locator(".sign-of");
    }

    @Test
    void aBooleanWithALineBreakOffersOnlyTrueAndFalse() {
        CONSOLE.nodes().put("alice", "shop.gift-wrap", "true\n");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.gift-wrap");
        assertThat(alice.value().locator("option")).hasText(new String[] { "true", "false" });
        assertThat(alice.value()).hasValue("true");
    }

    @Test
    void aValueThatIsNotStoredIsShownWithItsSource() {
        CONSOLE.nodes().request(CONSOLE.nodes().any(), "DELETE", "properties/shop.banner", null);
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.banner");
        alice.sees("Nothing is stored.");
        assertThat(alice.page().locator(".other")).containsText("Welcome from application.properties");
    }

    @Test
    void theFirstChangeShowsWhichValueItReplaces() {
        // given a property that nobody has stored: the list has the value that the application uses
        CONSOLE.nodes().request(CONSOLE.nodes().any(), "DELETE", "properties/orders.db.pool-size", null);
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("orders.db.pool-size");
        assertThat(alice.line("pool-size")).containsText("20 from application.properties");

        // when a user changes it, then she sees both values, and when she removes it
        alice.select("orders.db.pool-size");
        alice.value().fill("50");
        assertThat(alice.page().locator(".difference").first()).hasText("20 → 50");
        alice.button("Save").click();
        alice.sees("Saved as revision");
        alice.button("Remove…").click();
        assertThat(alice.page().locator(".difference").first()).hasText("50 → 20");
        alice.button("Save").click();
        alice.sees("Nothing is stored.");
    }

    @Test
    void thePageAndItsTabNameWhatTheyChange() {
        Visitor alice = CONSOLE.visitor("alice");
        assertThat(alice.page().locator(".environment")).containsText("prod shop cluster");
        assertThat(alice.page()).hasTitle("prod · shop – Configuration");
        assertThat(alice.page().locator(".top")).hasCSS("border-top-color", "rgb(179, 38, 30)");
    }

    @Test
    void listsAreInTheOrderOfTheirIndexes() {
        for (String index : new String[] { "10", "2", "0" }) {
            CONSOLE.nodes().put("alice", "values.list%5B" + index + "%5D", "x");
        }
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("values.list");
        assertThat(alice.page().locator(".property .name")).hasText(new String[] { "list[0]", "list[2]", "list[10]" });
    }

    @Test
    void timesAreThoseOfTheServer() {
        // given a browser whose clock is a day slow
        CONSOLE.nodes().put("alice", "values.time", "now");
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().clock()
                .install(new Clock.InstallOptions().setTime(Instant.now().minus(Duration.ofDays(1)).toEpochMilli()));
        alice.page().reload();
        alice.go("History");

        // then a change of today is one of today
        assertThat(alice.page().locator("h2").first()).hasText("Today");
    }

    @Test
    void aListThatIsDeployedInBothFormsIsShownOnce() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("warehouse.regions");
        Locator elements = alice.page().locator(".applied .other .value");
        assertThat(alice.line("regions")).containsText("DE, AT, CH from application.properties");
        assertThat(elements).hasText(new String[] { "DE", "AT", "CH" });

        CONSOLE.nodes().put("bob", "warehouse.regions%5B1%5D", "FR");
        CONSOLE.nodes().allReturn("/warehouse/regions", "DE,FR,CH");
        alice.sees("DE, FR, CH");
        assertThat(elements).hasText(new String[] { "DE", "FR", "CH" });

        CONSOLE.nodes().request(CONSOLE.nodes().any(), "DELETE", "properties/warehouse.regions%5B1%5D", null);
        alice.sees("DE, AT, CH");
    }

    @Test
    void anApplicationThatEmbedsTheStoreIsOnTheOverview() {
        Visitor alice = CONSOLE.visitor("alice").open("#/overview");

        assertThat(alice.find(".applications li", "shop")).containsText("3 instances");
    }

    @Test
    void constraintsAreInTheLanguageOfThePage() {
        Visitor alice = CONSOLE.visitor("alice", CONSOLE.nodes().any(), new Browser.NewContextOptions().setLocale("de-DE"));
        alice.open("#/properties/shop.payment").sees("einer dieser Werte: INVOICE, CARD");
        alice.open("#/properties/catalog.fees.german").sees("eine ganze Zahl von 0 bis 100");
        alice.open("#/properties/catalog.hours[7]").page().getByLabel("from").fill("noon");
        alice.sees("muss Text sein, aus dem java.time.LocalTime wird");
        alice.button("Verwerfen").first().click();
    }

    @Test
    void usersAreOfferedWhatTheyMayDo() {
        Visitor carol = CONSOLE.visitor("carol");
        carol.sees("Live");
        assertThat(carol.button("New property")).hasCount(0);
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Cluster");
        alice.button("Remove…").first().click();
        alice.sees("Afterwards, if one voter fails, nothing can be changed any more.");
        alice.dialogButton("Cancel").click();
    }

    private static String stored(String name) {
        Nodes nodes = CONSOLE.nodes();
        return nodes.request(nodes.any(), "GET", "properties/" + name, null).json().path("value").asText();
    }
}
