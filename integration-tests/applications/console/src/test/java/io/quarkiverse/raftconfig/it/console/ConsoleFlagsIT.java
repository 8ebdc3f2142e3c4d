package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Map.entry;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.BitSet;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** Feature flags in the ready-made store. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ConsoleFlagsIT {

    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    private Replica orders;

    @BeforeAll
    void start() {
        orders = STORE.follower("orders", "orders-1");
        orders.useApp(Path.of(System.getProperty("console.orders")));
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);
        // A first check may take longer than a write waits for it.
        await().atMost(Cluster.START_TIMEOUT).until(
                () -> STORE.put("alice", "%orders.flags.first?dryRun=true", "true").path("effect").asText().equals("live"));
    }

    @AfterEach
    void removeTheFlags() {
        STORE.values().keySet().forEach(name -> STORE.request("alice", "DELETE", "properties/" + name));
    }

    @Test
    void turnsAFlagToAFifthOfTheUsersAndOff() {
        // given a flag that is not stored yet
        Visitor alice = open("flags.new-checkout");
        alice.sees("a flag: true, false, a percentage");
        alice.sees("not set: the code decides");

        // when she moves the slider
        alice.page().getByRole(AriaRole.SLIDER).fill("20");
        alice.sees("for 20 % of the users");
        alice.pictures("flag");
        alice.button("Save").click();

        // then the service has it
        await().atMost(Cluster.START_TIMEOUT)
                .untilAsserted(() -> Assertions.assertThat(users()).isBetween(19_000, 21_000));
        assertThat(alice.button("Save")).isDisabled();

        // and the switch turns it off
        switchOf(alice).uncheck();
        alice.button("Save").click();
        await().atMost(Cluster.START_TIMEOUT).until(() -> users() == 0);
        Assertions.assertThat(STORE.values()).containsEntry("%orders.flags.new-checkout", "false");

        // and a typo is noticed before it is saved
        Visitor bob = open("flags.new-chekout");
        switchOf(bob).check();
        bob.sees("This creates a new flag. Did you mean %orders.flags.new-checkout?");
    }

    @Test
    void aFlagThatIsSwitchedOnAgainGetsItsPercentageBack() {
        // given two own flags and a shared one
        STORE.put("bob", "%orders.flags.express-delivery", "50%");
        STORE.put("bob", "%orders.flags.gift-cards", "false");
        STORE.put("bob", "flags.dark-mode", "true");
        Visitor alice = STORE.visitor("alice").open("#/applications/orders/properties");
        alice.go("Flags");
        assertThat(row(alice, "express-delivery")).containsText("for 50 % of the users");
        assertThat(row(alice, "dark-mode")).containsText("stored for all applications");

        // when she switches the shared one off and on, then there is nothing to save
        switchOf(alice, "dark-mode").uncheck();
        alice.sees("1 change is not saved");
        switchOf(alice, "dark-mode").check();
        alice.doesNotSee("not saved");

        // when she switches another one off
        switchOf(alice, "express-delivery").uncheck();
        save(alice);
        Assertions.assertThat(STORE.values()).containsEntry("%orders.flags.express-delivery", "false");

        // and somebody else switches it on, in another browser
        Visitor tina = STORE.visitor("tina").open("#/applications/orders/flags");
        switchOf(tina, "express-delivery").check();
        assertThat(row(tina, "express-delivery")).containsText("for 50 % of the users");
        tina.pictures("flags");
        save(tina);

        // then it is on for half of the users again
        Assertions.assertThat(STORE.values()).containsEntry("%orders.flags.express-delivery", "50%");
        assertThat(switchOf(alice, "express-delivery")).isChecked();

        // and a team can't switch the shared flag for everybody
        tina.choose("Shared values");
        assertThat(switchOf(tina, "dark-mode")).isDisabled();
    }

    @Test
    void createsTheFirstFlagOnThePageOfFlags() {
        // given a service with the extension, but without a flag
        Visitor tina = STORE.visitor("tina").open("");
        tina.go("Flags");
        tina.sees("There are no flags yet.");

        // when its team adds one, then it is off and not saved
        add(tina, "new-checkout");
        assertThat(switchOf(tina, "new-checkout")).not().isChecked();
        Assertions.assertThat(STORE.values()).isEmpty();

        // when they give it to a fifth of the users, then the service has it
        row(tina, "new-checkout").getByRole(AriaRole.SLIDER).fill("20");
        save(tina);
        await().atMost(Cluster.START_TIMEOUT)
                .untilAsserted(() -> Assertions.assertThat(users()).isBetween(19_000, 21_000));

        // and the same name does not switch it off again
        add(tina, "flags.new-checkout");
        tina.sees("flags.new-checkout already exists.");
        assertThat(switchOf(tina, "new-checkout")).isChecked();

        // and a typo or an invalid name is noticed before it is saved
        add(tina, "new-chekout");
        assertThat(row(tina, "new-chekout")).containsText("Did you mean");
        add(tina, "<b>bold</b>");
        assertThat(row(tina, "<b>bold</b>").locator(".problem")).isVisible();
        tina.pictures("new-flag");
        tina.button("Discard").click();

        // and only others can add a shared one
        tina.choose("Shared values");
        assertThat(tina.button("New flag")).hasCount(0);
        Visitor bob = STORE.visitor("bob").open("#/shared/flags");
        add(bob, "dark-mode");
        switchOf(bob, "dark-mode").check();
        save(bob);
        Assertions.assertThat(STORE.values()).containsOnly(entry("%orders.flags.new-checkout", "20%"),
                entry("flags.dark-mode", "true"));
    }

    @Test
    void importsAFlagdFileAndChoosesAVariant() {
        // given
        Visitor alice = STORE.visitor("alice").open("");
        alice.choose("orders");
        alice.go("Files");

        // when
        alice.page().locator("input[type=file]").first().setInputFiles(new FilePayload("flags.json", "application/json", """
                {"flags": {"limit": {"description": "Items in a <b>cart</b>", "state": "ENABLED", "defaultVariant": "few",
                  "variants": {"few": 10.0, "many": 9007199254740993}}}}""".getBytes(StandardCharsets.UTF_8)));
        alice.find("button.primary", "Import").click();
        alice.sees("Saved as revision");
        alice.select("flags.limit");

        // then
        assertThat(alice.page().locator(".flag p")).hasText("Items in a <b>cart</b>");
        alice.find(".flag label", "many 9007199254740993").click();
        alice.pictures("flag-rules");
        alice.button("Save").click();
        alice.sees("Use this value again");
        Assertions.assertThat(STORE.values().get("%orders.flags.limit")).contains("\"defaultVariant\":\"many\"",
                "{\"few\":10.0,\"many\":9007199254740993}");
        alice.go("Files");
        Download export = alice.page().waitForDownload(() -> alice.button("Flags for flagd").click());
        Assertions.assertThat(export.path()).content().contains("\"limit\" : {");
    }

    private static Visitor open(String name) {
        Visitor visitor = STORE.visitor("alice").open("");
        visitor.choose("orders");
        visitor.go("Properties");
        visitor.button("New property").click();
        visitor.page().getByLabel("Name").fill(name);
        visitor.button("Next").click();
        return visitor;
    }

    private static void add(Visitor visitor, String flag) {
        visitor.page().getByLabel("Name of the flag").fill(flag);
        visitor.button("New flag").click();
    }

    private static Locator switchOf(Visitor visitor) {
        return visitor.page().getByRole(AriaRole.SWITCH);
    }

    private static Locator row(Visitor visitor, String flag) {
        return visitor.find(".flags li", "flags." + flag);
    }

    private static Locator switchOf(Visitor visitor, String flag) {
        return row(visitor, flag).getByRole(AriaRole.SWITCH);
    }

    private static void save(Visitor visitor) {
        visitor.button("Review and save").click();
        visitor.dialogButton("Save 1 change").click();
        visitor.sees("saved as revision");
    }

    /** Of 100,000. */
    private int users() {
        String bits = orders.ask(Cluster.START_TIMEOUT, "GET", "/flags/new-checkout/users", null).body();
        return BitSet.valueOf(Base64.getDecoder().decode(bits)).cardinality();
    }
}
