package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Clock;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;

import io.quarkiverse.raftconfig.properties.name.PropertyName;

/** What the page shows is what is there. */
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
        alice.sees("This value has characters that nobody can see");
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
    void problemsNameWhatTheUserSees() {
        // given a name and a file that are rejected
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().navigate(alice.page().url().replaceAll("#.*", "") + "#/properties/values..name");
        alice.value().fill("1");
        assertThat(alice.page().getByRole(AriaRole.ALERT)).containsText("Name must consist of segments");
        alice.button("Discard").first().click();
        alice.go("Files");
        alice.page().locator("input[type=file]").first().setInputFiles(new FilePayload("values.properties", "",
                "shop.payment=nothing".getBytes(StandardCharsets.UTF_8)));

        // then the page shows the way out that it has itself
        assertThat(alice.page().getByRole(AriaRole.ALERT)).containsText("choose “Leave out what can’t be stored”");
        alice.doesNotSee("skip=refused");
    }

    @Test
    void aRangeIncludesTheConstraints() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().route("**/v1/schema", route -> {
            APIResponse response = route.fetch();
            route.fulfill(new Route.FulfillOptions().setResponse(response).setBody(response.text()
                    .replace("\"constraints\":[]", "\"constraints\":[\"@Max(value=1000)\",\"@Min(value=1)\"]")));
        });
        alice.page().reload();
        alice.select("shop.discount-percent");
        assertThat(alice.page().getByText("a whole number", new Page.GetByTextOptions().setExact(false)))
                .hasText("a whole number from 1 to 1000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "a whole number from -9223372036854775808 to 9223372036854775807 |                    | a whole number",
            "a whole number from -128 to 127 | @Positive                                          | a whole number of at least 1",
            "a whole number                  | @Max(value=9);@Min(value=1);@Max(value=7)          | a whole number from 1 to 7",
            "a number                        | @DecimalMax(inclusive=false, value=0.5);@Positive  | a number greater than 0 and less than 0.5",
            "a list, each being a whole number from -128 to 127 | @Max(value=5)                   | a list, each being a whole number of at most 5",
            "text                            | @Size(max=4);@Odd                                  | text; must have a length of at most 4; @Odd" })
    void onlyLimitsOfTheApplicationAreShown(String allowed, @Nullable String constraints, String shown) {
        Visitor alice = CONSOLE.visitor("alice");
        Assertions.assertThat(alice.page().evaluate("""
                async ([allowed, constraints]) => {
                    const module = await import(new URL('language/constraints.js', location.href));
                    return module.allowed([{ allowed, constraints }]);
                }""", List.of(allowed, constraints == null ? List.of() : List.of(constraints.split(";"))))).isEqualTo(shown);
    }

    @Test
    void constraintsAreInTheLanguageOfThePage() {
        Visitor alice = CONSOLE.visitor("alice", CONSOLE.nodes().any(), new Browser.NewContextOptions().setLocale("de-DE"));
        Map<String, String> shown = Map.of(
                "must be less than or equal to 9, @Max(value=9): declared by shop.Terms#limit", "muss höchstens 9 sein",
                "size must be between 0 and 4, @Size(max=4): declared by shop.Terms#name", "darf höchstens 4 lang sein",
                "must be a well-formed email address, @Email: declared by shop.Terms#sender",
                "muss eine gültige E-Mail-Adresse sein",
                "must be one of INVOICE, CARD", "muss einer dieser Werte sein: INVOICE, CARD",
                "must be text that converts to java.time.LocalTime", "muss Text sein, aus dem java.time.LocalTime wird",
                Objects.requireNonNull(PropertyName.problem("x".repeat(300))).message(), "darf höchstens 255 Bytes haben",
                "must match \"[a-z]+\", @Pattern(regexp=[a-z]+): declared by shop.Terms#key", "muss zu \"[a-z]+\" passen",
                "Nur ungerade Zahlen, @Odd: declared by shop.Terms#limit", "Nur ungerade Zahlen",
                "@Length(min=2): declared by shop.Terms#name", "muss mindestens 2 lang sein");
        shown.forEach((message, words) -> Assertions.assertThat(alice.page().evaluate(
                "async (message) => (await import(new URL('language/problems.js', location.href))).worded(message)", message))
                .isEqualTo(words));
    }

    @Test
    void usersAreOfferedWhatTheyMayDo() {
        Visitor carol = CONSOLE.visitor("carol");
        carol.sees("Live");
        assertThat(carol.button("New property")).hasCount(0);
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Cluster");
        alice.button("Remove…").first().click();
        alice.sees("Afterwards, if one node fails, nothing can be changed any more.");
        alice.dialogButton("Cancel").click();
    }

    private static String stored(String name) {
        Nodes nodes = CONSOLE.nodes();
        return nodes.request(nodes.any(), "GET", "properties/" + name, null).json().path("value").asText();
    }
}
