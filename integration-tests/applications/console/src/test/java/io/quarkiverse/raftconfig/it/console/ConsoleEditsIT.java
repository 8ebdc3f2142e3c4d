package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;

import io.quarkiverse.raftconfig.it.http.Reply;

/** No edit destroys what others, or the same user, have done before. */
@Tag("browser")
class ConsoleEditsIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void whatIsPlannedIsNotCancelledUnnoticed() {
        // given a value that somebody has planned for tomorrow
        CONSOLE.nodes().put("bob", "edits.banner", "Autumn");
        request("PUT", "properties/edits.banner?at=1d&comment=first%20snow", "Winter");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("edits.banner");
        alice.sees("the value will be Winter");

        // when a user saves another one, then the page says first what that cancels
        alice.value().fill("Storm");
        alice.button("Save…").click();
        assertThat(dialog(alice)).containsText("Saving cancels what is planned:");
        assertThat(dialog(alice)).containsText("first snow");
        alice.dialogButton("Cancel").click();
        alice.sees("the value will be Winter");

        // when she chooses a begin and an end, then it is planned instead
        alice.button("Save…").click();
        dialog(alice).getByLabel("Begin").selectOption("at a time…");
        dialog(alice).locator("input[name=at]").fill("2099-12-24T18:00");
        dialog(alice).getByLabel("Use it").selectOption("for 1 hour");
        assertThat(dialog(alice)).containsText("Then it will again be Autumn");
        alice.dialogButton("Save 1 change").click();
        alice.sees("Planned for Dec 24, 2099");
        alice.sees("the value will be Storm");
        assertThat(alice.value()).hasValue("Autumn");
    }

    @Test
    void theEndOfAValueStaysIfTheValueIsChanged() {
        CONSOLE.nodes().put("bob", "edits.limit", "10");
        request("PUT", "properties/edits.limit?until=2d", "20");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("edits.limit");
        alice.value().fill("30");
        alice.button("Save…").click();
        assertThat(dialog(alice)).containsText("Then it will again be 10");
        alice.dialogButton("Save 1 change").click();
        alice.sees("saved as revision");
        assertThat(alice.page().getByLabel("Planned", new Page.GetByLabelOptions().setExact(true)).last())
                .containsText("Then it will again be 10");
    }

    @Test
    void aDifferenceShowsOnlyTheLinesAndWordsThatDiffer() {
        // given a text of thirty lines, in which a user changes a word
        String text = IntStream.rangeClosed(1, 30).mapToObj(i -> "line " + i + " of the terms")
                .collect(Collectors.joining("\n"));
        request("PUT", "properties/edits.terms", text);
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("edits.terms");
        alice.value().fill(text.replace("line 15 of the terms", "line 15 of the new terms"));

        // then she sees that word, and some lines around it: before she saves, and in the history
        seesTheWord(alice.page().locator(".editor"));
        alice.button("Save").click();
        alice.sees("saved as revision");
        seesTheWord(alice.page().locator(".past > li").first());

        // when only blanks and line breaks differ, then they can be seen
        alice.value().fill(text.replace("line 15 of the terms", "line 15 of the new  terms") + "\n");
        Locator marks = alice.page().locator(".editor ins mark .sign-of");
        assertThat(marks.first()).hasAttribute("data-sign", "·");
        assertThat(marks.last()).hasAttribute("data-sign", "↵");
    }

    private static void seesTheWord(Locator shown) {
        assertThat(shown.locator("ins mark")).hasText("new ");
        assertThat(shown.locator("del")).hasText("line 15 of the terms");
        assertThat(shown.locator(".lines")).containsText("… 12 equal lines");
        assertThat(shown.locator(".lines")).not().containsText("line 12 of");
    }

    @Test
    void longDialogsKeepTheirButtonsInSight() {
        Visitor alice = CONSOLE.visitor("alice");
        for (int i = 0; i < 2; i++) {
            alice.button("New property").click();
            alice.page().getByLabel("Name").fill("edits.long" + i);
            alice.button("Next").click();
            alice.value().fill("line\n".repeat(100));
        }
        alice.button("Review and save").click();
        assertThat(alice.dialogButton("Save 2 changes")).isInViewport();
        alice.dialogButton("Cancel").click();
    }

    @Test
    void theChoiceBetweenTwoValuesIsWhereTheConflictAppears() {
        // given a user who has changed two properties, one of which somebody else changes too
        CONSOLE.nodes().put("alice", "edits.first", "1");
        CONSOLE.nodes().put("alice", "edits.second", "1");
        Visitor bob = CONSOLE.visitor("bob");
        bob.select("edits.first");
        bob.value().fill("2");
        bob.select("edits.second");
        bob.value().fill("2");
        bob.button("Review and save").click();
        CONSOLE.nodes().put("alice", "edits.first", "3");

        // then the dialog says who, and lets him choose
        assertThat(dialog(bob)).containsText("alice has changed the value since you began. It is now 3");
        assertThat(bob.dialogButton("Save 2 changes")).isDisabled();
        bob.dialogButton("Keep mine").click();
        assertThat(dialog(bob)).containsText("3 → 2");
        bob.dialogButton("Save 2 changes").click();
        bob.sees("2 properties: saved as revision");
    }

    @Test
    void theButtonToSaveStaysInItsPlace() {
        Visitor alice = CONSOLE.visitor("alice");
        Locator part = alice.page().getByLabel("percent", new Page.GetByLabelOptions().setExact(true));
        checkMovesNothing(alice, "shop.discount-percent", alice.value(), "many", "must be a whole number");
        checkMovesNothing(alice, "payments.place", alice.value(), "2", "Somebody else has to approve this change.");
        checkMovesNothing(alice, "catalog.fees.place", part, "500", "must be less than or equal to 100");
        alice.go("History");
        alice.button("Discard").click();
    }

    private static void checkMovesNothing(Visitor visitor, String name, Locator field, String value, String answer) {
        visitor.page().navigate(visitor.page().url().replaceAll("#.*", "") + "#/properties/" + name);
        field.fill(value);
        Locator save = visitor.page().locator(".editor .primary");
        BoundingBox before = save.boundingBox();
        visitor.sees(answer);
        Assertions.assertThat(save.boundingBox()).as(name).usingRecursiveComparison().isEqualTo(before);
    }

    @Test
    void thePageFollowsItsAddressBeforeAnyFurtherInput() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.discount-percent");

        // The browser handles no input while this function runs.
        Object title = alice.page().locator(".detail").evaluate("""
                async detail => {
                    location.hash = '#/properties/edits.next';
                    await Promise.resolve();
                    return detail.querySelector('.title').textContent;
                }""");

        Assertions.assertThat(title).isEqualTo("edits.next");
    }

    @Test
    void errorsDisappearWithTheirCause() {
        // given a value that the application can't use, as long as another one is missing
        CONSOLE.nodes().put("alice", "edits.caused", "1");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("edits.caused");
        alice.page().route("**/transactions?*", route -> route.fulfill(new Route.FulfillOptions().setStatus(422)
                .setBody(
                        "{\"status\": 422, \"violations\": [{\"field\": \"edits.caused\", \"message\": \"needs edits.cause\"}]}")));
        alice.value().fill("2");
        alice.sees("needs edits.cause");

        // when somebody else adds it
        alice.page().unroute("**/transactions?*");
        CONSOLE.nodes().put("bob", "edits.cause", "1");

        // then the value can be saved
        assertThat(alice.button("Save")).isEnabled();
        alice.doesNotSee("needs edits.cause");
        alice.button("Discard").click();
    }

    @Test
    void whoDiscardsAllChangesCanTakeThatBack() {
        CONSOLE.nodes().put("alice", "edits.kept", "old");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("edits.kept");
        alice.value().fill("new");
        alice.go("History");
        alice.button("Discard").click();
        alice.sees("1 change was discarded.");
        alice.button("Undo").click();
        alice.sees("1 change is not saved");
        alice.select("edits.kept");
        assertThat(alice.value()).hasValue("new");
    }

    @Test
    void aTranslatedPageNamesThePropertyThatItEdits() {
        // given a browser that has put translations in place of all texts
        CONSOLE.nodes().put("alice", "edits.one", "1");
        CONSOLE.nodes().put("alice", "edits.two", "2");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("edits.one");
        alice.page().evaluate("""
                () => {
                    const root = document.querySelector('raft-config-console').shadowRoot;
                    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
                    const all = [];
                    while (texts.nextNode()) {
                        all.push(texts.currentNode);
                    }
                    for (const text of all.filter((it) => it.data.trim() && it.parentElement?.localName !== 'option')) {
                        const font = document.createElement('font');
                        const inner = font.appendChild(document.createElement('font'));
                        inner.textContent = text.data.toUpperCase();
                        text.replaceWith(font);
                    }
                }""");
        assertThat(alice.page().locator("h2.title")).hasText("EDITS.ONE");

        // when the user selects another property, then the page names that one
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("edits.two");
        alice.page().getByRole(AriaRole.TREEITEM).last().click();
        assertThat(alice.page().locator("#value")).hasValue("2");
        assertThat(alice.page().locator("h2.title")).hasText("edits.two");

        // and browsers leave names and values as they are
        for (String selector : new String[] { "h2.title", ".tree .name", ".tree .text", "#value", ".past .value" }) {
            assertThat(alice.page().locator(selector).first()).hasAttribute("translate", "no");
        }
    }

    @Test
    void theKeyThatConfirmsAJapaneseWordSavesNothing() {
        CONSOLE.nodes().put("alice", "edits.word", "old");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("edits.word");
        alice.value().fill("日本");

        // when Safari sends the key after the end of the composition
        Object isPrevented = alice.value().evaluate("""
                (field) => {
                    field.dispatchEvent(new CompositionEvent('compositionend', { data: '日本', bubbles: true }));
                    const key = { key: 'Enter', keyCode: 229, bubbles: true, cancelable: true };
                    return !field.dispatchEvent(new KeyboardEvent('keydown', key));
                }""");

        // then it belongs to the word, and the next one saves
        Assertions.assertThat(isPrevented).isEqualTo(false);
        assertThat(alice.button("Save")).isEnabled();
        alice.value().press("Enter");
        alice.sees("saved as revision");
    }

    private static Locator dialog(Visitor visitor) {
        return visitor.page().getByRole(AriaRole.DIALOG);
    }

    private static void request(String method, String path, String value) {
        Nodes nodes = CONSOLE.nodes();
        Reply reply = nodes.request(nodes.any(), method, path, value, "Content-Type", "text/plain");
        Assertions.assertThat(reply.isSuccess()).as(reply.body()).isTrue();
    }
}
