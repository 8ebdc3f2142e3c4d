package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** The chosen application is the frame of every page, and the pages say what it uses. */
@Tag("browser")
class ConsoleFramesIT {
    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    private static long start;

    @BeforeAll
    static void startTheApplications() {
        start = STORE.put("bob", "pricing.currency", "CHF").path("revision").asLong();
        Replica orders = STORE.follower("orders", "orders-1");
        orders.set("RECEIPT_THANKS", "From the environment");
        Replica billing = STORE.follower("billing", "billing-1");
        billing.set("quarkus.raft-config.console.other-values", "false");
        List.of(orders, billing).forEach(Replica::start);
        List.of(orders, billing).forEach(instance -> instance.awaitReady(Cluster.START_TIMEOUT));
    }

    @AfterEach
    void goBackToTheStart() {
        STORE.request("alice", "POST", "rollbacks", "{\"toRevision\": " + start + "}", "application/json");
    }

    @Test
    void theOverviewListsTheStoreOnlyIfItHasOwnProperties() {
        // given two services that follow the ready-made store, then the page has only these, without the ids of their builds
        Visitor alice = STORE.visitor("alice").open("");
        Locator names = alice.page().locator(".applications a");
        assertThat(names).hasText(new String[] { "billing", "orders" });
        assertThat(alice.page().locator("#application option"))
                .hasText(new String[] { "All applications", "Shared values", "billing", "orders" });
        assertThat(alice.page().locator(".applications")).not().containsText("build");

        // when the store gets a value of its own, then it is an application like the others
        STORE.put("alice", "%store.quarkus.log.level", "INFO");
        assertThat(names).hasText(new String[] { "billing", "orders", "store" });
    }

    @Test
    void filesAreThoseOfTheChosenApplication() {
        // given an administrator who has chosen an application, and gone to another page
        Visitor alice = STORE.visitor("alice").open("");
        alice.choose("orders");
        alice.go("Files");
        alice.page().reload();

        // when she imports a file, while another team writes
        alice.upload("pricing.currency=USD\n%dev.shop.banner=Test");
        alice.sees("1 difference");
        STORE.put("bob", "%billing.shop.banner", "Pay now");
        alice.button("Import 1 change").click();
        alice.sees("Saved as revision");

        // then only this application has changed, and its export has its names
        Assertions.assertThat(STORE.values()).containsEntry("%orders.pricing.currency", "USD")
                .containsEntry("pricing.currency", "CHF").hasSize(3);
        Assertions.assertThat(alice.page().waitForDownload(() -> alice.button("As .properties").click()).path()).content()
                .contains("pricing.currency=USD").doesNotContain("%orders", "Pay now", "CHF");
    }

    @Test
    void aPreviewSaysWhichPartsOfAFileItCanNotUse() {
        // when a .env file has a variable that no property matches, then the preview names it
        Visitor alice = STORE.visitor("alice").open("#/applications/orders/files");
        alice.upload(".env", "SHOP_BANNER=Sale\nNOBODY_READS=this");
        assertThat(alice.find(".changes li", "%orders.shop.banner")).isVisible();
        assertThat(alice.find("h3", "match no known property").locator("+ ul")).hasText("%orders.NOBODY_READS");

        // when she leaves out an object that is not a ConfigMap, then the preview says that it is a part of the file
        alice.upload("orders.yaml", """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: orders}, data: {shop.banner: Sale}}
                ---
                {apiVersion: v1, kind: Service, metadata: {name: orders}}""");
        alice.sees("To leave it out");
        alice.page().getByLabel("Leave out what").check();
        assertThat(alice.find("h3", "Left out").locator("+ ul")).containsText("The file has the Service orders");
    }

    @Test
    void aPreviewDoesNotMoveToAnotherFrame() {
        Visitor alice = STORE.visitor("alice").open("#/applications/orders/files");
        alice.upload("pricing.currency=USD");
        alice.sees("1 difference");

        alice.choose("Shared values");

        alice.sees("become shared values");
        alice.doesNotSee("1 difference");
    }

    @Test
    void anUnsavedChangeOfAnotherFrameIsPointedOut() {
        Visitor alice = STORE.visitor("alice").open("#/shared/properties/pricing.currency");
        alice.value().fill("USD");

        alice.choose("orders");
        alice.button("Review and save").click();

        assertThat(alice.dialog()).containsText("This would also change properties of: Shared values.");
    }

    @Test
    void anUnsavedChangeComesBackInTheFrameOfItsUser() {
        // given an administrator with an unsaved change, and after her a user who has only one application
        Visitor browser = STORE.visitor("alice").open("#/properties/pricing.currency");
        browser.value().fill("USD");
        become(browser, "olga");
        browser.page().waitForURL("**/applications/orders/**");

        // when the administrator is back, and the page was not loaded again
        become(browser, "alice");

        assertThat(browser.value()).hasValue("USD");
    }

    /** As if the user had logged in with another tab. */
    private static void become(Visitor browser, String user) {
        browser.page().setExtraHTTPHeaders(Map.of("Authorization", Nodes.credentials(user)));
        browser.hide(false);
        assertThat(browser.page().locator(".user")).hasText(user);
    }

    @Test
    void aRollbackLeavesOtherApplicationsAloneAndIsMarked() {
        // given changes of two applications, and a shared one
        long good = STORE.put("bob", "%orders.shop.banner?comment=Good banner", "Good").path("revision").asLong();
        STORE.put("bob", "%billing.shop.banner", "Pay now");
        STORE.put("bob", "shop.discount-percent", "5");
        STORE.put("bob", "%orders.shop.banner", "Bad");

        // when an administrator goes back in one of them, while the other team writes
        Visitor alice = STORE.visitor("alice").open("#/applications/orders/history");
        alice.find(".timeline > li", "Good banner").getByText("Go back to this state").click();
        assertThat(alice.dialog().locator(".changes li")).hasCount(1);
        alice.doesNotSee("Pay now");
        STORE.put("bob", "%billing.shop.banner", "Pay later");
        alice.dialog().getByLabel("Why").fill("Wrong text");
        alice.dialogButton("Go back").click();

        // then the history shows a rollback, and the others keep their values
        Locator rollback = alice.page().locator(".timeline > li").first();
        assertThat(rollback.locator(".changed")).hasText("Rollback to revision " + good);
        assertThat(rollback.locator("q")).hasText("Wrong text");
        Assertions.assertThat(STORE.values()).containsEntry("%orders.shop.banner", "Good")
                .containsEntry("%billing.shop.banner", "Pay later").containsEntry("shop.discount-percent", "5");
        alice.pictures("team-history");
    }

    @Test
    void theHistoryFindsAPartOfANameAndDoesNotRepeatTheApplication() {
        // given two changes of a discount, and of other names
        STORE.put("bob", "%orders.loyalty.discount-percent?comment=Small rebate", "5");
        STORE.put("bob", "%orders.loyalty.discount-percent", "50");
        STORE.put("bob", "%orders.shop.banner", "Stays");
        STORE.put("bob", "%billing.loyalty.discount-percent", "7");
        Visitor alice = STORE.visitor("alice").open("#/applications/orders/history");
        Locator names = alice.page().locator(".timeline .changes a");
        assertThat(names.first()).hasText("shop.banner");

        // when she searches for a part in the middle, then she finds only that property, also in a comparison
        alice.page().getByLabel("Search names").fill("alty.Discount");
        assertThat(names).hasText(new String[] { "loyalty.discount-percent", "loyalty.discount-percent" });
        Locator first = alice.find(".timeline > li", "Small rebate");
        first.getByText("Compare with now").click();
        assertThat(alice.page().locator(".sides tbody th")).hasText(new String[] { "loyalty.discount-percent" });
        alice.page().getByText("All changes").click();

        // when she goes back, then the other names stay
        first.getByText("Go back to this state").click();
        assertThat(alice.dialog()).containsText("for the names that begin with “loyalty.discount”");
        alice.pictures("search");
        alice.dialogButton("Go back").click();
        assertThat(names).hasCount(3);
        Assertions.assertThat(STORE.values()).containsEntry("%orders.loyalty.discount-percent", "5")
                .containsEntry("%orders.shop.banner", "Stays").containsEntry("%billing.loyalty.discount-percent", "7");
    }

    @Test
    void theSharedValuesChangeNoApplication() {
        // given a revision with a shared and an own value
        STORE.put("bob", "shop.banner?comment=First banner", "First");
        STORE.request("bob", "PATCH", "properties?comment=Both",
                "{\"shop.banner\": \"Second\", \"%orders.shop.gift-wrap\": \"true\"}",
                "application/merge-patch+json");
        Visitor alice = STORE.visitor("alice").open("#/shared/history");

        // then a rollback that would change both is not possible
        alice.find(".timeline > li", "First banner").getByText("Go back to this state").click();
        assertThat(alice.dialog()).containsText("This would also change properties of: orders.");
        assertThat(alice.dialogButton("Go back")).isDisabled();
        alice.dialogButton("Cancel").click();

        // and neither is such an import
        alice.go("Files");
        alice.upload("shop.banner=Third");
        alice.page().getByLabel("Remove the properties that the file does not have").check();
        alice.sees("This would also change properties of: orders.");
        assertThat(alice.find("button", "Import ")).isDisabled();

        // and neither is an undo, which takes back both for all applications
        alice.go("History");
        alice.find(".timeline > li", "Both").getByText("Undo this change").click();
        assertThat(alice.dialog()).containsText("This would also change properties of: orders.");
        assertThat(alice.dialogButton("Undo")).isDisabled();
        alice.dialogButton("Cancel").click();
        alice.choose("All applications");
        alice.find(".timeline > li", "Both").getByText("Undo this change").click();
        alice.dialogButton("Undo").click();
        alice.sees("Saved as revision");
        Assertions.assertThat(STORE.values()).containsEntry("shop.banner", "First").doesNotContainKey("%orders.shop.gift-wrap");
    }

    @Test
    void aTeamLandsInItsApplicationAndSeesWhatItUses() {
        // given own and shared values, and one of another team
        STORE.put("bob", "%orders.shop.discount-percent?comment=Winter sale", "15");
        STORE.put("alice", "shop.payment", "CARD");
        STORE.put("bob", "%orders.shop.gift-wrapp?unknown=accept", "true");
        STORE.put("bob", "%billing.shop.banner", "Pay now");

        // when a member of the team opens the console
        Visitor tina = STORE.visitor("tina").open("");

        // then she sees the own, shared, deployed and default values, but none from the environment
        assertThat(tina.page()).hasURL(Pattern.compile("#/applications/orders/properties$"));
        assertThat(tina.page().locator(".environment b")).hasText("production");
        assertThat(tina.page().locator("#application option")).hasText(new String[] { "Shared values", "orders" });
        assertThat(tina.line("currency")).containsText(Pattern.compile("CHF\\s+shared"));
        assertThat(tina.line("banner")).containsText(Pattern.compile("Welcome\\s+from application.properties"));
        assertThat(tina.line("zone")).containsText(Pattern.compile("UTC\\s+from the default"));
        assertThat(tina.line("thanks")).containsText(Pattern.compile("\\(value not shown\\)\\s+from an environment variable"));
        assertThat(tina.line("gift-wrapp")).containsText("typo?");
        tina.line("banner").click();
        tina.sees("orders uses Welcome");
        tina.line("currency").click();
        tina.sees("orders uses CHF");
        tina.line("discount-percent").click();
        tina.sees("orders uses 15");
        assertThat(tina.page().locator(".variants a"))
                .hasText(new String[] { "Own value: 15 (takes precedence)", "Shared value: not set" });
        tina.page().locator(".tree").evaluate("tree => tree.scrollTo(0, tree.scrollHeight)");
        tina.pictures("team");
        tina.select("shop.gift-wrapp");
        tina.sees("Did you mean shop.gift-wrap?");
        tina.open("#/applications/orders/properties/%orders.shipping.rates").sees("orders uses 2 entries at 7 de 5");

        // and she can read the shared values, but nothing of the other team
        tina.choose("Shared values");
        tina.line("currency").click();
        tina.sees("You may read this property, but not change it.");
        tina.open("#/applications/billing/history").sees("You have no right to see this: billing.");
        tina.doesNotSee("Pay now");
    }

    @Test
    void aListIsShownAsTheApplicationReadsIt() {
        // given a list that is deployed in both forms
        Visitor tina = STORE.visitor("tina").open("#/applications/orders/properties/%orders.warehouse.regions");
        tina.sees("orders uses DE, AT, CH from application.properties");

        // when one element is stored, then the others stay
        STORE.put("bob", "%orders.warehouse.regions[1]", "FR");
        tina.sees("orders uses DE, FR, CH from the store");

        // when the list is stored as one value, then they don't
        STORE.put("bob", "%orders.warehouse.regions", "IT,ES");
        tina.sees("orders uses IT,ES");
    }

    @Test
    void whatThePageDoesNotKnowIsNotCalledUnset() {
        // when a team has no right for the shared values, then the page does not claim that there is none
        Visitor olga = STORE.visitor("olga").open("");
        olga.select("pricing.currency");
        olga.sees("You can’t see whether a shared one is set.");
        assertThat(olga.find(".variants a", "shared")).containsText("no right to see it");
        assertThat(olga.line("currency").locator(".text")).hasText("no own value");

        // when an application hides its deployed values, then the page says so
        Visitor alice = STORE.visitor("alice").open("#/applications/billing/properties/%billing.shop.banner");
        alice.sees("Its deployed value is not known.");
        assertThat(alice.line("banner")).containsText("not known");
        alice.doesNotSee("Welcome");
    }

    @Test
    void aPhoneShowsWholeNames() {
        Visitor tina = STORE.visitor("tina");
        tina.page().setViewportSize(390, 820);

        assertThat(tina.open("").line("discount-percent")).containsText("from");

        tina.picture("team-list-phone");
        Assertions.assertThat(tina.page().locator(".line .name")
                .evaluateAll("names => names.filter(name => name.scrollWidth > name.clientWidth).length")).isEqualTo(0);
    }
}
