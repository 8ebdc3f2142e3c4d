package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** The console offers the same buttons and choices after every sentence of the server has changed. */
@Tag("browser")
class ConsoleWordingIT {
    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    @BeforeAll
    static void startTheApplication() {
        Replica orders = STORE.follower("orders", "orders-1");
        // Otherwise this health check judges every trial.
        orders.set("quarkus.smallrye-health.check.\"" + Margin.class.getName() + "\".enabled", "false");
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);
    }

    @Test
    void aReasonWithoutATextOfTheConsoleShowsTheMessage() {
        Visitor alice = open("alice", "#/applications/orders/files");
        upload(alice, "broken.yaml", "a: [");
        assertThat(alert(alice)).hasText("The file " + Visitor.REWORDED);
    }

    @Test
    void aChangeThatMustBeTriedLeadsToTheTrial() {
        Visitor bob = savingBeforeTheCheck("checkout.timeout");
        assertThat(bob.page().getByLabel("Try on one instance first")).isChecked();
        assertThat(bob.page().getByLabel("Try on one instance first")).isDisabled();
    }

    @Test
    void aChangeThatNeedsApprovalBecomesAProposal() {
        savingBeforeTheCheck("payments.limit").sees("Proposed. Nothing has changed yet.");
    }

    @Test
    void aTrialThatNothingHasUsedNamesItsCheckbox() {
        Visitor bob = open("bob", "#/properties/%orders.shop.banner");
        bob.value().fill("Tried");
        bob.button("Save options…").click();
        bob.page().getByLabel("Try on one instance first").check();
        bob.dialogButton("Save 1 change").click();

        assertThat(bob.dialog().getByRole(AriaRole.ALERT)).containsText("Or choose “Save it even if no request uses it");
    }

    @Test
    void aSecretOfTheApplicationIsMarked() {
        Visitor bob = open("bob", "#/properties/%orders.shipping.account");
        bob.sees("Declared by");
        bob.value().fill("4711");
        assertThat(bob.page().getByLabel("Secret")).isChecked();
        assertThat(bob.button("Save")).isEnabled();
    }

    @Test
    void anElementShowsItsTypesItsConstraintsAndItsMissingParts() {
        Visitor bob = open("bob", "#/properties/%orders.catalog.fees.late");
        bob.sees("a whole number from 0 to 100");

        field(bob, "percent").fill("many");
        bob.sees("must be a whole number from -2147483648 to 2147483647");
        field(bob, "percent").fill("500");
        bob.sees("must be less than or equal to 100");
        field(bob, "percent").fill("5");

        assertThat(field(bob, "label")).hasAttribute("required", "");
        assertThat(field(bob, "note")).not().hasAttribute("required", "");
        assertThat(alert(bob)).hasCount(0);
        bob.doesNotSee(Visitor.REWORDED);
    }

    @Test
    void millisecondsHaveTheirUnit() {
        STORE.put("alice", "%orders.quarkus.rest-client.bank.read-timeout", "2000");
        Visitor alice = open("alice", "#/properties/%orders.quarkus.rest-client.bank.read-timeout");
        assertThat(alice.line("read-timeout 2000 ms")).isVisible();
    }

    @Test
    void aWrongNameIsExplained() {
        Visitor bob = open("bob", "#/shared/properties/values..name");
        bob.value().fill("1");
        assertThat(alert(bob)).containsText("Name must consist of segments");
    }

    @Test
    void aFileOfFlagdIsImportedAsFlags() {
        Visitor alice = open("alice", "#/applications/orders/files");
        upload(alice, "flags.json", """
                {"flags": {"new-cart": {"state": "ENABLED", "variants": {"on": true}, "defaultVariant": "on"}}}""");
        assertThat(alice.page().locator(".changes a")).hasText("%orders.flags.new-cart");
    }

    @Test
    void theLineOfASyntaxErrorIsExplained() {
        Visitor alice = open("alice", "#/applications/orders/files");
        upload(alice, "tab.yaml", "a:\n\tb: 1\n");
        alice.sees("Line 2 begins with a tab.");
    }

    @Test
    void aFileWithAPropertyThatCanNotBeStoredNamesTheCheckbox() {
        // when a file has a protected name, then the page shows its own way out
        Visitor alice = open("alice", "#/shared/files");
        alice.upload("quarkus.http.port=1\nfile.colour=blue");
        assertThat(alert(alice)).containsText("choose “Leave out what can’t be stored”");

        // and that leads to the rest
        alice.page().getByLabel("Leave out what can’t be stored").check();
        assertThat(alice.button("Import 1 change")).isEnabled();
        alice.sees("is protected");
    }

    @Test
    void tooManyRemovalsNameTheLimit() {
        STORE.put("alice", "%limits.one", "1");
        Visitor alice = open("alice", "#/files");
        alice.upload("%limits.two=2");
        enter(alice, "Only names below", "%limits.");
        alice.page().getByLabel("Remove the properties that the file does not have").check();

        enter(alice, "Remove at most", "0");

        alice.sees("The limit is 0, but the import would remove 1: %limits.one. If that is intended, raise “Remove at most");
    }

    private static Visitor open(String user, String place) {
        return STORE.visitor(user).withRewordedServer().open(place);
    }

    /** The dry run would tell the page beforehand what the change needs. Without it, only the rejection of the write does. */
    private static Visitor savingBeforeTheCheck(String name) {
        Visitor bob = open("bob", "#/shared/properties/" + name);
        bob.page().route("**/transactions?dryRun=*", route -> route.abort());
        bob.value().fill("5");
        bob.button("Save").click();
        return bob;
    }

    private static void upload(Visitor visitor, String name, String content) {
        visitor.page().locator("input[type=file]").first()
                .setInputFiles(new FilePayload(name, "", content.getBytes(StandardCharsets.UTF_8)));
    }

    private static void enter(Visitor visitor, String label, String text) {
        visitor.page().getByLabel(label).fill(text);
        visitor.page().getByLabel(label).press("Enter");
    }

    private static Locator field(Visitor visitor, String part) {
        return visitor.page().getByLabel(part, new Page.GetByLabelOptions().setExact(true));
    }

    private static Locator alert(Visitor visitor) {
        return visitor.page().getByRole(AriaRole.ALERT);
    }
}
