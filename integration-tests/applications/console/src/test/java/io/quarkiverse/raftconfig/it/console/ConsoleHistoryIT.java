package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;

/** Who has changed what, going back, and files. */
@Tag("browser")
class ConsoleHistoryIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void aUserFindsOutWhoChangedAValueAndUndoesIt() {
        // given a value that bob has changed
        CONSOLE.nodes().put("alice", "stock.minimum", "10");
        CONSOLE.nodes().put("bob", "stock.minimum", "99");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("History");
        assertThat(newest(alice)).containsText("bob");
        assertThat(newest(alice)).containsText("stock.minimum");

        // when alice undoes this, after a look at the difference
        newest(alice).getByText("Undo this change").click();
        alice.sees("Undo revision");
        assertThat(alice.page().getByRole(AriaRole.DIALOG)).containsText("99");
        alice.dialogButton("Undo").click();

        // then the old value is back, and the page shows that without being loaded again
        assertThat(newest(alice)).containsText("alice");
        assertThat(newest(alice).locator("ins")).hasText("10");
    }

    @Test
    void theUndoAtOnePropertyTakesBackItsWholeRevisionWithTheSecret() {
        // given a user and a password that were changed together
        Nodes nodes = CONSOLE.nodes();
        for (String login : new String[] { "blue", "green" }) {
            nodes.request(nodes.any(), "PATCH", "properties",
                    "{\"relay.user\": \"%s\", \"relay.password\": \"canary-%1$s\"}".formatted(login), "If-Match", "*",
                    "Content-Type", "application/merge-patch+json");
        }

        // when alice undoes the change of the user
        Visitor alice = CONSOLE.visitor("alice").open("#/properties/relay.user");
        alice.button("Undo this change…").click();
        assertThat(alice.dialog()).containsText("relay.password");
        assertThat(alice.dialog()).not().containsText("canary");
        alice.dialogButton("Undo").click();

        // then one revision has taken back both
        assertThat(alice.value()).hasValue("blue");
        alice.go("History");
        assertThat(newest(alice).getByText(Pattern.compile("Undo (of )?revision"))).hasCount(1);
        assertThat(newest(alice)).containsText("relay.password");
    }

    @Test
    void aValueThatIsChangedBackIsNoUndoAndTheSameValueIsNoChange() {
        // given a value that was written twice, and then changed
        CONSOLE.nodes().put("alice", "lamp.state", "off");
        CONSOLE.nodes().put("alice", "lamp.state", "off");
        CONSOLE.nodes().put("alice", "lamp.state", "on");
        Visitor alice = CONSOLE.visitor("alice").open("#/properties/lamp.state");

        // when
        assertThat(alice.value()).hasValue("on");
        alice.value().fill("off");
        alice.button("Save").click();

        // then
        Locator past = alice.page().locator(".past > li");
        assertThat(past).hasCount(4);
        assertThat(past.first()).not().containsText("Undo of revision");
        assertThat(past.nth(2)).containsText("written again, unchanged");
        assertThat(past.nth(2)).not().containsText("→");
    }

    @Test
    void theListHasHeadingsAndAnErrorStandsAtItsField() {
        Visitor alice = CONSOLE.visitor("alice").open("#/properties/shop.discount-percent");
        assertThat(alice.page().locator(".list .columns span")).hasText(new String[] { "Name", "Value", "Comes from" });

        alice.value().fill("many");

        assertThat(alice.find(".field", "Value").getByRole(AriaRole.ALERT)).containsText("whole number");
        assertThat(alice.value()).hasAttribute("aria-invalid", "true");
    }

    @Test
    void aFirstVisitorAnswersAQuestionAboutThePoolSize() {
        // given a value of the application that two people have changed, and another one with a similar name
        CONSOLE.nodes().put("alice", "search.pool-size", "8");
        CONSOLE.nodes().put("alice", "orders.db.pool-size", "30");
        CONSOLE.nodes().put("bob", "orders.db.pool-size", "80");
        Visitor visitor = CONSOLE.visitor("alice");

        // which value does production use?
        assertThat(visitor.page().locator(".environment")).containsText("prod");
        visitor.page().getByRole(AriaRole.SEARCHBOX).fill("pool");
        assertThat(visitor.line("pool-size").first()).containsText("80");

        // where does it come from?
        visitor.line("pool-size").first().click();
        visitor.sees("Without this value, the application would use 20 from application.properties");
        assertThat(visitor.page().getByText("uses this value")).hasCount(3);

        // who changed it?
        Locator change = visitor.page().locator(".past > li").first();
        assertThat(change).containsText("bob");
        assertThat(change).containsText("30 → 80");

        // undo that, which makes three clicks in all
        change.getByText("Undo this change").click();
        assertThat(visitor.page().getByRole(AriaRole.DIALOG)).containsText("80 → 30");
        visitor.dialogButton("Undo").click();
        assertThat(visitor.value()).hasValue("30");
        CONSOLE.nodes().allUse("30 connections");
    }

    @Test
    void newChangesAppearByThemselves() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("History");
        CONSOLE.nodes().put("bob", "news.today", "sunny");
        assertThat(newest(alice)).containsText("news.today");
    }

    @Test
    void aUserWithRightsForAPrefixSeesItsHistory() {
        CONSOLE.nodes().put("alice", "pricing.vat", "19");
        CONSOLE.nodes().put("alice", "internal.margin", "40");
        Visitor carol = CONSOLE.visitor("carol");
        carol.go("History");
        assertThat(newest(carol)).containsText("pricing.vat");
        carol.doesNotSee("Undo this change");
    }

    @Test
    void aUserComparesTwoRevisionsAndGoesBackToOne() {
        // given a property with three values
        CONSOLE.nodes().put("alice", "era.name", "stone");
        CONSOLE.nodes().put("alice", "era.name", "bronze");
        CONSOLE.nodes().put("alice", "era.name", "iron");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("History");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("era.");
        alice.page().waitForURL("**/history/era.");
        assertThat(alice.page().locator(".timeline > li")).hasCount(3);

        // when she compares the first with the last
        int newest = Integer.parseInt(alice.page().getByLabel("with").inputValue());
        alice.page().getByLabel("Compare revision").fill(Integer.toString(newest - 2));
        alice.button("Compare").click();

        // then she sees both values side by side
        Locator row = alice.page().getByRole(AriaRole.ROW, new Page.GetByRoleOptions().setName("era.name"));
        assertThat(row).containsText("stone");
        assertThat(row).containsText("iron");

        // when she goes back to the first
        alice.page().getByText("All changes").click();
        alice.page().locator(".timeline > li").last().getByText("Go back to this state").click();
        alice.dialogButton("Go back").click();

        // then it is the current one
        assertThat(newest(alice).locator("ins")).hasText("stone");
    }

    @Test
    void aFileIsImportedAfterALookAtTheDifferences() {
        CONSOLE.nodes().put("alice", "file.kept", "yes");
        CONSOLE.nodes().put("alice", "file.colour", "red");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Files");
        drop(alice, "colours.yaml", "file:\n  colour: blue\n  shade: dark\n");
        alice.sees("2 differences");
        alice.button("Import 2 changes").click();
        alice.sees("Saved as revision");
        alice.select("file.colour");
        assertThat(alice.value()).hasValue("blue");

        // when a file can't be imported, then the page says why
        alice.go("Files");
        drop(alice, "broken.yaml", "a: [");
        alice.sees("YAML");
        drop(alice, "tab.yaml", "a:\n\tb: 1\n");
        alice.sees("Line 2 begins with a tab.");
        drop(alice, "chat.yaml", "```yaml\na: 1\n```\n");
        alice.sees("Line 1 is a Markdown code fence.");
    }

    @Test
    void aLargeImportCanBeReadAndUndone() {
        // given an import of more changes than a write may have
        String file = IntStream.range(0, 150).mapToObj(i -> "large.setting-" + i + "=" + i).collect(Collectors.joining("\n"));
        Nodes nodes = CONSOLE.nodes();
        nodes.request(nodes.any(), "POST", "import", file, "If-Match", "*", "Content-Type", "text/plain");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("History");

        // when a user opens the rows that are left out at first, and undoes all
        newest(alice).getByText("and 140 more").click();
        assertThat(newest(alice)).containsText("large.setting-149");
        newest(alice).getByText("Undo this change").click();
        alice.dialogButton("Undo").click();

        // then they are removed, and the open rows are still those of the import
        assertThat(newest(alice).locator(".remove")).hasCount(10);
        assertThat(newest(alice)).not().containsText("large.setting-149");
        assertThat(alice.page().locator(".timeline > li").nth(1)).containsText("large.setting-149");
    }

    @Test
    void theContentOfAFileCountsIfItsNameSaysNothing() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Files");
        for (String name : new String[] { "application.yaml.txt", "application.yaml.bak", "copy" }) {
            drop(alice, name, "# of the shop\nsaved:\n  as: " + name + "\n");
            assertThat(alice.page().locator(".changes")).containsText("saved.as");
            assertThat(alice.page().locator(".changes")).containsText(name);
        }
        drop(alice, "letter.docx", "PK\u0003\u0004\0");
        alice.sees("letter.docx can’t be imported.");

        // and why it was imported is in the history
        drop(alice, "copy", "saved.as=properties\n");
        alice.page().getByLabel("Why (optional)").fill("Moved from the old server");
        alice.button("Import 1 change").click();
        alice.sees("Saved as revision");
        alice.go("History");
        assertThat(newest(alice)).containsText("Moved from the old server");
    }

    @Test
    void aUserFindsWhatSomeoneChangedInATime() {
        CONSOLE.nodes().put("bob", "who.bob", "1");
        CONSOLE.nodes().put("alice", "who.alice", "1");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("History");
        alice.page().getByLabel("Changed by").fill("Bob");
        assertThat(newest(alice)).containsText("who.bob");
        alice.doesNotSee("who.alice");
        alice.page().getByLabel("to", new Page.GetByLabelOptions().setExact(true)).fill("2020-01-01");
        alice.sees("No changes.");
    }

    @Test
    void aFileCanReplaceOneTeamAndKeepItsSecrets() {
        // given a team with a property and a secret, and a file with two secrets and a log level
        CONSOLE.nodes().put("alice", "team.old", "1");
        CONSOLE.nodes().put("alice", "team.chat.token", "stored");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Files");
        drop(alice, "team.properties", "team.new=2\nteam.chat.token=other\nteam.password=\nquarkus.log.level=DEBUG\n");
        alice.sees("3 differences");
        alice.sees("Secrets that still need a value");

        // when a user keeps secrets and log levels, and replaces only this team
        alice.page().getByLabel("Keep the secrets that are already stored").check();
        alice.sees("2 differences");
        alice.page().getByLabel("Keep the log levels as they are").check();
        alice.sees("1 difference");
        alice.page().getByLabel("Only names below (optional)").fill("team.");
        alice.page().getByLabel("Remove the properties that the file does not have").check();

        // then one property is added, and one removed
        alice.sees("2 differences");
        assertThat(alice.page().locator(".changes")).containsText("team.old");

        // unless the application must use each name
        alice.page().getByLabel("Reject names that the application does not use").check();
        alice.sees("team.new is not used by this application");
    }

    @Test
    void aReplaceRemovesNoMoreThanTheUserAllows() {
        // given a file that would remove two properties
        CONSOLE.nodes().put("alice", "limit.one", "1");
        CONSOLE.nodes().put("alice", "limit.two", "2");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Files");
        drop(alice, "limit.properties", "limit.three=3\n");
        enter(alice, "Only names below", "limit.");
        alice.page().getByLabel("Remove the properties that the file does not have").check();

        // when a user allows one removal, then the file can't be imported
        enter(alice, "Remove at most", "1");
        alice.sees("The limit is 1, but the import would remove 2: limit.one, limit.two");
        assertThat(alice.button("Import 3 changes")).hasCount(0);

        // until she allows two
        enter(alice, "Remove at most", "2");
        assertThat(alice.button("Import 3 changes")).isEnabled();
    }

    @Test
    void anImportFromASourceShowsWhatOthersHaveChanged() {
        // given an import by a pipeline, and then a fix by hand
        Nodes nodes = CONSOLE.nodes();
        nodes.request(nodes.any(), "POST", "import?source=acme/config", "git.a=1\ngit.b=1", "If-Match", "*");
        nodes.put("bob", "git.a", "9");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Files");

        // when a user imports the next version from that source, then the fix is shown, and left out
        drop(alice, "git.properties", "git.a=1\ngit.b=2\n");
        enter(alice, "Source", "acme/config");
        enter(alice, "Commit", "3f2a1b9");
        alice.sees("Changes by others that stay");
        alice.sees("git.a Changed by bob");
        assertThat(alice.button("Import 1 change")).isVisible();

        // when she overwrites it, then the history has the source and the commit
        alice.page().getByLabel("Overwrite what others have changed").check();
        alice.sees("Changes by others that will be overwritten");
        alice.button("Import 2 changes").click();
        alice.sees("Saved as revision");
        alice.go("History");
        assertThat(newest(alice)).containsText("imported from acme/config at 3f2a1b9");
        assertThat(newest(alice)).containsText("9 → 1");
    }

    @Test
    void eachFileIsImportedWithItsOwnOptions() {
        // given a user who has looked at what a file would remove
        CONSOLE.nodes().put("alice", "option.kept", "yes");
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Files");
        Locator remove = alice.page().getByLabel("Remove the properties that the file does not have");
        drop(alice, "first.properties", "option.first=1\n");
        remove.check();
        assertThat(alice.page().locator(".changes").getByText("option.kept")).isVisible();

        // when she chooses another file, then nothing is removed
        drop(alice, "second.properties", "option.second=2\n");
        assertThat(alice.button("Import 1 change")).isVisible();
        assertThat(remove).not().isChecked();
    }

    @Test
    void aFileCanBeDroppedAnywhereAndExportedAgain() {
        // given a user who looks at the properties
        Visitor alice = CONSOLE.visitor("alice");

        // when they drop a file on the page
        alice.page().evaluate("""
                () => {
                    const dataTransfer = new DataTransfer();
                    dataTransfer.items.add(new File(['dropped.file=yes'], 'dropped.properties'));
                    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
                }""");

        // then it can be imported, and is part of the next export
        alice.sees("1 difference");
        alice.button("Import 1 change").click();
        alice.sees("Saved as revision");
        Download export = alice.page().waitForDownload(() -> alice.button("As .properties").click());
        Assertions.assertThat(export.path()).content().contains("dropped.file=yes");
        Assertions.assertThat(export.suggestedFilename()).matches("shop-prod-[0-9a-f]{8}-\\d{4}-\\d\\d-\\d\\d\\.properties");
    }

    private static void drop(Visitor visitor, String name, String text) {
        visitor.page().locator("input[type=file]").first()
                .setInputFiles(new FilePayload(name, "", text.getBytes(StandardCharsets.UTF_8)));
    }

    private static void enter(Visitor visitor, String label, String text) {
        Locator field = visitor.page().getByLabel(label);
        field.fill(text);
        field.blur();
    }

    private static Locator newest(Visitor visitor) {
        return visitor.page().locator(".timeline > li").first();
    }
}
