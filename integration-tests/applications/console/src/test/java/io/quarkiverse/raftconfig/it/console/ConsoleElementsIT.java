package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

/** Elements of maps and lists that have several parts. */
@Tag("browser")
class ConsoleElementsIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void aNewElementIsEnteredAndSavedAsAWhole() {
        // given a user who adds a fee with a dot in its key
        Visitor alice = CONSOLE.visitor("alice");
        alice.button("New property").click();
        Locator key = alice.page().getByLabel("Key: catalog.fees", new Page.GetByLabelOptions().setExact(true));
        key.fill("acme.com");
        key.press("Enter");
        assertThat(field(alice, "label")).not().containsText("optional");
        assertThat(field(alice, "waiver.code")).containsText("optional");

        // when she types half of it, then she sees what is wrong and what is missing, and nothing is saved
        part(alice, "percent").fill("500");
        assertThat(alice.page().getByRole(AriaRole.ALERT)).containsText("must be less than or equal to 100");
        part(alice, "percent").fill("5");
        part(alice, "waiver.code").fill("FREE");
        alice.button("Save").click();
        assertThat(part(alice, "label")).isFocused();
        assertThat(part(alice, "note")).not().hasAttribute("required", "");

        // when she adds the rest, then all of it is one revision, and the application uses it
        part(alice, "label").fill("Acme");
        part(alice, "waiver.from-euros").fill("20");
        alice.page().getByLabel("Key: catalog.fees.\"acme.com\".countries").fill("de");
        alice.button("Add").click();
        part(alice, "countries.de").fill("7");
        alice.page().getByLabel("Why (optional)").fill("A new partner");
        part(alice, "countries.de").press("Enter");
        alice.sees("5 properties: saved as revision");
        CONSOLE.nodes().allPay("acme.com: 5 % Acme");
        alice.go("History");
        Locator newest = alice.page().locator(".timeline > li").first();
        assertThat(newest.locator(".changes li")).hasCount(5);
        assertThat(newest).containsText("A new partner");

        // when she removes it, then all of it is gone
        alice.select("catalog.fees.\"acme.com\".percent");
        alice.page().getByText("Part of catalog.fees.\"acme.com\"").click();
        alice.button("Remove…").click();
        alice.button("Save").click();
        alice.sees("5 properties: saved as revision");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("acme.com");
        alice.sees("No property has all of these words.");
    }

    @Test
    void theNameOfOnePartLeadsToTheWholeElement() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.button("New property").click();
        alice.page().getByLabel("Name").fill("catalog.hours[0].from");
        alice.button("Next").click();
        part(alice, "from").fill("09:00");
        part(alice, "to").fill("17:30");
        alice.button("Save").click();
        alice.sees("2 properties: saved as revision");

        // and the next element of the list gets the next index
        alice.button("New property").click();
        alice.page().locator(".field").filter(new Locator.FilterOptions().setHasText("catalog.hours"))
                .getByRole(AriaRole.BUTTON).click();
        assertThat(alice.page().getByRole(AriaRole.HEADING, new Page.GetByRoleOptions().setName("catalog.hours[1]")))
                .isVisible();
    }

    private static Locator field(Visitor visitor, String name) {
        return visitor.page().locator(".field").filter(new Locator.FilterOptions().setHas(part(visitor, name)));
    }

    private static Locator part(Visitor visitor, String name) {
        return visitor.page().getByLabel(name, new Page.GetByLabelOptions().setExact(true));
    }
}
