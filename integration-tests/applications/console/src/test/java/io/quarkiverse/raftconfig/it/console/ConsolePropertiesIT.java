package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ForcedColors;

/** Seeing and changing values. */
@Tag("browser")
class ConsolePropertiesIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void aValueIsCheckedWhileItIsTypedAndThenUsedByTheApplication() {
        // given a user who has selected a property that nobody has set
        CONSOLE.nodes().request(CONSOLE.nodes().any(), "DELETE", "properties/shop.discount-percent", null);
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.discount-percent");
        alice.sees("Nothing is stored");
        assertThat(alice.page().getByText("a whole number")).hasText("a whole number");

        // when she types text or a number that is too large, then she sees what is allowed
        alice.value().fill("many");
        alice.sees("must be a whole number");
        alice.value().fill("3000000000");
        alice.sees("must be a whole number from -2147483648 to 2147483647");
        assertThat(alice.button("Save")).isDisabled();

        // when she types a number and saves it, then every node uses it
        alice.value().fill("15");
        assertThat(alice.button("Save")).isEnabled();
        assertThat(alice.page().getByText("The application uses a change at once.")).hasCount(1);
        alice.page().getByLabel("Why").fill("winter sale");
        alice.button("Save").click();
        alice.sees("Saved as revision");
        alice.sees("Changed by alice");
        alice.sees("uses this value");
        CONSOLE.nodes().allUse("15 % off");

        // when she undoes it, then the application has its own value again
        alice.button("Undo").click();
        alice.sees("Undone. shop.discount-percent: 15 → not set");
        alice.sees("Nothing is stored");
    }

    @Test
    void anEnumAndABooleanAreChosenFromAList() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.payment");
        alice.value().selectOption("CARD");
        alice.button("Save").click();
        alice.sees("Saved as revision");
        alice.select("shop.gift-wrap");
        alice.value().selectOption("true");
        alice.button("Save").click();
        alice.sees("Changed by alice");
        CONSOLE.nodes().allUse("pay by CARD", "gift wrap: true");
    }

    @Test
    void severalChangesAreSavedTogether() {
        // given two properties that a user has changed but not saved, one of them new
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.banner");
        alice.value().fill("Sale");
        alice.button("New property").click();
        alice.page().getByLabel("Name").fill("shop.until");
        alice.button("Next").click();
        alice.value().fill("Sunday");

        // when she reviews and saves them
        alice.button("Review and save").click();
        alice.sees("Save 2 changes together");
        alice.dialogButton("Save 2 changes").click();
        alice.sees("Saved as revision");

        // then they are one revision
        alice.go("History");
        var newest = alice.page().locator(".timeline > li").first();
        assertThat(newest).containsText("shop.banner");
        assertThat(newest).containsText("shop.until");
    }

    @Test
    void aUserSeesThatSomeoneElseWasFaster() {
        // given a user who has begun to change a value
        CONSOLE.nodes().put("alice", "race.winner", "nobody");
        Visitor bob = CONSOLE.visitor("bob");
        bob.select("race.winner");
        bob.value().fill("bob");

        // when someone else changes it, then he sees who and to what, and can't overwrite it unknowingly
        CONSOLE.nodes().put("alice", "race.winner", "alice");
        bob.sees("alice has changed the value since you began. It is now alice");
        assertThat(bob.button("Save")).isDisabled();

        // when he wants his value all the same
        bob.button("Keep mine").click();
        bob.button("Save").click();

        // then it is saved
        bob.sees("Changed by bob");
    }

    @Test
    void textThatIsTypedWhileAValueIsSavedIsKept() {
        // given a user whose change is being saved
        CONSOLE.nodes().put("alice", "slow.answer", "first");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("slow.answer");
        List<Route> saves = new ArrayList<>();
        alice.page().route("**/transactions?unchecked=*", saves::add);
        alice.value().fill("second");
        alice.button("Save").click();
        alice.page().waitForCondition(() -> !saves.isEmpty());

        // when she types more before the response arrives
        alice.value().fill("third");
        saves.getFirst().resume();
        alice.sees("Saved as revision");

        // then it is still there, and can be saved too
        assertThat(alice.value()).hasValue("third");
        assertThat(alice.button("Save")).isEnabled();
    }

    @Test
    void aValueThatIsNotSavedIsNobodyElsesAndNotInUse() {
        // given a value of another user, for a name that the application does not declare
        CONSOLE.nodes().put("bob", "draft.of-alice", "old");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("draft.of-alice");
        assertThat(alice.line("of-alice")).containsText("bob, just now");
        alice.sees("does not read the stored value");

        // when a user types another one, then the line does not say that it is his, nor the page that it is used
        alice.page().waitForResponse("**/transactions?*", () -> alice.value().fill("new"));
        assertThat(alice.line("of-alice")).containsText("new");
        assertThat(alice.line("of-alice")).not().containsText("bob");
        alice.doesNotSee("uses this value");

        // and only a new name may be a wrong one
        alice.doesNotSee("Is it spelled correctly?");
        alice.button("New property").click();
        alice.page().getByLabel("Name").fill("draft.off-alice");
        alice.button("Next").click();
        alice.page().waitForResponse("**/transactions?*", () -> alice.value().fill("new"));
        assertThat(alice.page().getByText("Is it spelled correctly?")).hasCount(1);
    }

    @Test
    void theFormForANewPropertyClosesWhenAPropertyIsSelected() {
        CONSOLE.nodes().put("alice", "again.selected", "yes");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("again.selected");
        alice.button("New property").click();
        alice.line("selected").click();
        assertThat(alice.value()).hasValue("yes");
    }

    @Test
    void anAdministratorFindsTheLogLevels() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("log level");
        assertThat(alice.line("level").first()).containsText("INFO");
        assertThat(alice.line("INFO from quarkus.log.level").first()).containsText("level");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("");
        alice.button("New property").click();
        alice.page().getByText("quarkus.log.category.\"io.quarkiverse.raftconfig.it.console\".level").click();
        alice.value().selectOption("DEBUG");
        alice.sees("The application uses a change at once.");
        alice.button("Discard").first().click();

        Visitor bob = CONSOLE.visitor("bob");
        bob.button("New property").click();
        bob.doesNotSee("quarkus.log.level");
    }

    @Test
    void settingsOfQuarkusAreShownWithTheirTypesBeforeAnythingIsStored() {
        // when a user searches for the settings of a REST client, then they are listed with the deployed value
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("bank");
        assertThat(alice.line("read-timeout")).isVisible();
        assertThat(alice.line("url")).containsText("https://bank.example.com");

        // when she selects the address, then she sees its type, and that a change needs no restart
        alice.line("url").click();
        alice.sees("Nothing is stored");
        assertThat(alice.page().locator(".detail dl")).containsText("java.net.URI");
        alice.sees("The application uses a change at once.");

        // and the size of a cache is checked while she types
        alice.select("quarkus.cache.caffeine.rates.maximum-size");
        assertThat(alice.page().locator(".applied")).containsText("500");
        assertThat(alice.page().locator(".detail dl")).containsText("a whole number");
        alice.value().fill("many");
        alice.sees("must be a whole number");
    }

    @Test
    void aContrastThemeShowsWhatIsOpenSelectedAndChanged() {
        // given a user with a contrast theme, and a text of which one line has changed
        CONSOLE.nodes().put("alice", "contrast.other", "1");
        CONSOLE.nodes().put("alice", "%25dev.contrast.text", "short");
        CONSOLE.nodes().put("alice", "contrast.text", "first line\nthe old line\nlast line");
        CONSOLE.nodes().put("alice", "contrast.text", "first line\nthe new line\nlast line");
        var theme = new Browser.NewContextOptions().setLocale("en-US").setForcedColors(ForcedColors.ACTIVE);
        Visitor alice = CONSOLE.visitor("alice", CONSOLE.nodes().any(), theme);
        Page page = alice.page();

        // when she selects it, and turns a filter on
        alice.select("contrast.text");
        page.getByRole(AriaRole.SEARCHBOX).fill("contrast");
        alice.button("stored").click();
        assertThat(alice.line("other")).isVisible();

        // then the page, the property, its profile and the filter stand out, but no other property
        for (String state : List.of("aria-current=page", "aria-selected=true", "aria-current=true", "aria-pressed=true")) {
            assertThat(standsOut(page.locator("[" + state + "]"))).as(state).isTrue();
        }
        assertThat(standsOut(alice.line("other"))).isFalse();

        // and the text of the main button is readable on the color of the page, which the browser draws behind it
        assertThat(alice.button("Save").evaluate("it => getComputedStyle(it).color"))
                .isNotEqualTo(page.locator(".console").evaluate("it => getComputedStyle(it).backgroundColor"));

        // and the old line differs from the new one, and the dot shows that the page is connected
        assertThat(page.locator(".lines del").first()).hasCSS("text-decoration-line", "line-through");
        assertThat(page.locator(".lines ins").first()).hasCSS("text-decoration-line", "underline");
        assertThat(standsOut(page.locator(".live:not(.off)"), "::before")).isTrue();
    }

    private static boolean standsOut(Locator element) {
        return standsOut(element, "");
    }

    /** Whether its background is visible on that of the page. */
    private static boolean standsOut(Locator element, String pseudoElement) {
        return Boolean.TRUE.equals(element.evaluate("""
                (element, pseudoElement) => {
                    const own = getComputedStyle(element, pseudoElement).backgroundColor;
                    const isTransparent = /^rgba\\(.*, 0\\)$/.test(own);
                    return !isTransparent && own !== getComputedStyle(element.closest('.console')).backgroundColor;
                }""", pseudoElement));
    }

    @Test
    void aSecretStaysHidden() {
        CONSOLE.nodes().put("alice", "account.password", "very secret");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("account.password");
        assertThat(alice.value()).hasCSS("-webkit-text-security", "disc");
        alice.value().fill("typed by mistake");
        alice.value().fill("");
        assertThat(alice.button("Save")).isDisabled();
        alice.value().fill("even more secret\nin two lines");
        alice.button("Save").click();
        alice.sees("Saved as revision");
        alice.go("History");
        alice.sees("(value not shown)");
        assertThat(alice.page().content()).doesNotContain("very secret", "more secret", "two lines");
        alice.doesNotSee("secret");
    }

    @Test
    void whateverIsInANameOrAValueStaysText() {
        // given a name and a value that would be harmful as HTML
        String html = "<img src=x onerror=alert(1)>";
        CONSOLE.nodes().put("alice", "attack.html", html);
        CONSOLE.nodes().put("alice", "attack.%22%3Cimg%20src=x%20onerror=alert(1)%3E%22", html);

        // when a user looks at them, then they are text, and no script runs
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("attack.html");
        assertThat(alice.value()).hasValue(html);
        alice.go("History");
        alice.sees(html);
        assertThat(alice.page().locator("img[src=x]")).hasCount(0);
    }

    @Test
    void everythingWorksByKeyboard() {
        CONSOLE.nodes().put("alice", "keyboard.layout", "qwerty");
        Visitor alice = CONSOLE.visitor("alice");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("keyboard");
        assertThat(alice.line("layout")).isVisible();

        // from the search to the tree, in it to the property, and from there to its value
        alice.page().getByRole(AriaRole.TREE).focus();
        alice.page().keyboard().press("ArrowDown");
        alice.page().keyboard().press("Enter");
        assertThat(alice.value()).hasValue("qwerty");
        alice.value().focus();
        alice.page().keyboard().press("ControlOrMeta+a");
        alice.page().keyboard().type("dvorak");
        alice.page().keyboard().press("Enter");
        alice.sees("Saved as revision");
    }

    @Test
    void aUserSeesAndChangesOnlyWhatTheyMay() {
        CONSOLE.nodes().put("alice", "pricing.rounding", "19");
        CONSOLE.nodes().put("alice", "internal.margin", "40");
        Visitor carol = CONSOLE.visitor("carol");
        carol.select("pricing.rounding");
        carol.sees("You may read this property, but not change it.");
        carol.page().getByRole(AriaRole.SEARCHBOX).fill("");
        carol.doesNotSee("internal");
        carol.go("History");
        assertThat(carol.page().locator(".timeline > li").first()).containsText("pricing.rounding");

        Visitor guest = CONSOLE.visitor("guest");
        guest.sees("You may not see this configuration");
        guest.doesNotSee("Missing right");
    }

    @Test
    void aFilterShowsOnlyWhatIsStoredPlannedOrNotSaved() {
        // given one property that is stored, and one that a user has only begun
        CONSOLE.nodes().put("alice", "filter.old", "yes");
        Visitor alice = CONSOLE.visitor("alice");
        alice.button("New property").click();
        alice.page().getByLabel("Name").fill("filter.begun");
        alice.button("Next").click();
        alice.value().fill("yes");
        alice.button("not saved").click();
        assertThat(alice.line("begun")).isVisible();
        assertThat(alice.line("old")).hasCount(0);
        alice.button("stored").click();
        assertThat(alice.line("old").first()).isVisible();
        assertThat(alice.line("begun")).hasCount(0);

        // when a link leads to a property that the filter leaves out, then the tree shows it all the same
        alice.page().navigate(alice.page().url().replaceAll("#.*", "#/properties/shop.gift-wrap"));
        assertThat(alice.line("gift-wrap")).hasAttribute("aria-selected", "true");
        alice.button("Discard").first().click();
    }

    @Test
    void thousandsOfPropertiesOpenAndAreFoundAtOnce() {
        // given a store with nearly as many properties as it takes by default
        int size = Integer.getInteger("console.properties", 9_900);
        StringBuilder file = new StringBuilder();
        for (int i = 0; i < size; i++) {
            file.append("many.service").append(i % 40).append(".setting-").append(i).append("=value ").append(i).append('\n');
        }
        var imported = CONSOLE.nodes().request(CONSOLE.nodes().any(), "POST", "import", file.toString(), "If-Match", "*");
        assertThat(imported.status()).as(imported.body()).isEqualTo(200);
        try {
            // when the page is opened, and a user types a search
            Visitor alice = CONSOLE.visitor("alice");
            alice.page().addInitScript(
                    """
                            const look = () => {
                                const page = document.querySelector('raft-config-console')?.shadowRoot;
                                window.shownAt = page?.querySelector('[role=treeitem]') ? performance.now() : requestAnimationFrame(look);
                            };
                            look();""");
            List<Integer> opened = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                alice.page().reload();
                alice.line("many").waitFor();
                opened.add((Integer) alice.page().evaluate("() => Math.round(window.shownAt)"));
            }
            Object found = alice.page().evaluate("""
                    async () => {
                        const input = document.querySelector('raft-config-console').shadowRoot.querySelector('[type=search]');
                        const begun = performance.now();
                        input.value = 'setting-49';
                        input.dispatchEvent(new Event('input', { bubbles: true }));
                        await new Promise((shown) => requestAnimationFrame(() => setTimeout(shown)));
                        return Math.round(performance.now() - begun);
                    }""");

            // then only the visible lines are in the page, which makes it fast
            alice.line("setting-49").first().waitFor();
            assertThat(alice.page().getByRole(AriaRole.TREEITEM).count()).isLessThan(100);
            System.out.printf("%,d properties: shown %s ms after each request for the page, searched in %s ms%n", size, opened,
                    found);
        } finally {
            CONSOLE.nodes().request(CONSOLE.nodes().any(), "POST", "rollbacks",
                    "{\"toRevision\": 0, \"prefix\": \"many.\"}", "Content-Type", "application/json");
        }
    }

    @Test
    void thePageRequestsAllItsScriptsAtOnce() {
        Visitor alice = CONSOLE.visitor("alice");
        assertThat(alice.page().evaluate("""
                () => performance.getEntriesByType('resource').map((it) => it.name).filter((it) => it.endsWith('.js'))
                    .filter((it) => ![...document.querySelectorAll('link, script')].some((tag) => it === (tag.href ?? tag.src)))
                    .join()""")).isEqualTo("");
    }

    @Test
    void thePageFitsAPhoneAndSpeaksGerman() {
        CONSOLE.nodes().put("alice", "phone.size", "small");
        var phone = new Browser.NewContextOptions().setViewportSize(390, 800).setLocale("de-DE");
        Visitor alice = CONSOLE.visitor("alice", CONSOLE.nodes().any(), phone);
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("phone");
        alice.line("size").click();
        assertThat(alice.page().getByLabel("Wert", new Page.GetByLabelOptions().setExact(true))).hasValue("small");
        assertThat(alice.page().evaluate("() => document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);

        // also about wrong values, although the server speaks English
        alice.page().navigate(alice.page().url().replaceAll("#.*", "#/properties/shop.discount-percent"));
        alice.page().getByLabel("Wert", new Page.GetByLabelOptions().setExact(true)).fill("viele");
        alice.sees("muss eine ganze Zahl von -2147483648 bis 2147483647 sein");
        alice.button("Verwerfen").first().click();
        alice.page().navigate(alice.page().url().replaceAll("#.*", "#/properties/catalog.fees.acme"));
        alice.page().getByLabel("percent").fill("200");
        alice.sees("muss höchstens 100 sein");
        alice.button("Verwerfen").first().click();
        alice.page().getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("← Werte")).click();
        assertThat(alice.page().getByRole(AriaRole.TREE)).isVisible();
    }
}
