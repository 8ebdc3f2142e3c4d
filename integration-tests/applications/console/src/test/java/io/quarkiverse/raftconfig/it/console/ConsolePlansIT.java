package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.http.Reply;

/** Changes that begin later, or end by themselves. */
@Tag("browser")
class ConsolePlansIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void aValueIsSavedForAnHourAndThenKept() {
        // given a discount that all use
        CONSOLE.nodes().put("bob", "shop.discount-percent", "10");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.discount-percent");

        // when a user saves another one for an hour, then she sees which value will return
        alice.value().fill("25");
        alice.button("Save options…").click();
        alice.page().getByLabel("Use it").selectOption("for 1 hour");
        assertThat(alice.page().getByRole(AriaRole.DIALOG)).containsText("Then it will again be 10");
        alice.dialogButton("Save 1 change").click();
        Locator plan = alice.page().getByLabel("Planned", new Page.GetByLabelOptions().setExact(true));
        assertThat(plan.filter(new Locator.FilterOptions().setHasText("Then it will again be 10"))).isVisible();
        assertThat(sign(alice, "discount-percent")).isVisible();
        assertThat(alice.page().locator(".past > li").first()).containsText("until ");
        alice.doesNotSee("Without this value, the application would use");
        CONSOLE.nodes().allUse("25 % off");

        // and what stores the plan is no property of its own
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("discount");
        alice.sees("1 property found");

        // when she cancels the end, then the value stays
        alice.button("Keep this value").click();
        alice.sees("The plan was cancelled.");
        assertThat(sign(alice, "discount-percent")).hasCount(0);
        CONSOLE.nodes().allUse("25 % off");
    }

    @Test
    void aNewPropertyIsRemovedAtTheTimeThatTheUserChooses() {
        Visitor alice = CONSOLE.visitor("alice");
        alice.button("New property").click();
        alice.page().getByLabel("Name").fill("spring.greeting");
        alice.button("Next").click();
        alice.value().fill("Hello");
        alice.button("Save options…").click();
        alice.page().getByLabel("Use it").selectOption("until a time…");
        alice.page().locator("input[name=until]")
                .fill(LocalDateTime.now(ZoneId.systemDefault()).plusDays(1).truncatedTo(ChronoUnit.MINUTES).toString());
        alice.dialogButton("Save 1 change").click();
        alice.sees("the property will be removed.");

        // when she undoes the change, then nothing is planned any more
        alice.go("History");
        alice.button("Undo this change…").first().click();
        alice.doesNotSee("%until");
        alice.dialogButton("Undo").click();
        alice.sees("Saved as revision");
        alice.go("Properties");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("greeting");
        alice.sees("No property has all of these words.");
    }

    @Test
    void aPropertyThatIsOnlyPlannedIsInTheList() {
        // given one that will begin tomorrow
        Nodes nodes = CONSOLE.nodes();
        Reply planned = nodes.request(nodes.any(), "PUT", "properties/winter.banner?at=1d&until=2d",
                "{\"value\": \"<b>Snow</b>\", \"comment\": \"<i>brr</i>\"}", "Content-Type", "application/json");
        assertThat(planned.status()).as(planned.body()).isEqualTo(202);

        // then a user sees it, as it was written
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("winter.banner");
        assertThat(sign(alice, "banner")).isVisible();
        alice.sees("the value will be <b>Snow</b>");
        alice.sees("<i>brr</i>");
    }

    @Test
    void theHistoryShowsWhatIsPlannedAndCancelled() {
        // given a user who looks at the history
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("History");
        Locator newest = alice.page().locator(".timeline > li").first();

        // when somebody plans a change, and cancels it, then she sees both without reading the page again
        request("PUT", "properties/autumn.banner?at=1d", "{\"value\": \"Leaves\"}", 202);
        assertThat(newest).containsText(Pattern.compile("autumn.banner\\s+Planned: From .*, the value will be Leaves"));
        request("DELETE", "plans/autumn.banner", "", 200);
        assertThat(newest).containsText("Plan cancelled:");
        assertThat(newest.locator("del")).containsText("Leaves");

        // and a write that cancels a plan shows this next to its value
        request("PUT", "properties/autumn.banner?at=1d", "{\"value\": \"Rain\"}", 202);
        assertThat(newest).containsText("Rain");
        CONSOLE.nodes().put("bob", "autumn.banner", "Fog");
        assertThat(newest).containsText("Fog");
        assertThat(newest.locator("del")).containsText("Rain");
    }

    @Test
    void aDroppedPlanIsShownWithItsReason() {
        // given a plan for a part of a fee, which is removed before the plan is due
        Visitor alice = CONSOLE.visitor("alice");
        request("PATCH", "properties", "{\"catalog.fees.late.percent\": \"5\", \"catalog.fees.late.label\": \"Late\"}", 200);
        request("PUT", "properties/catalog.fees.late.note?at=4s", "{\"value\": \"Overdue\"}", 202);
        request("PATCH", "properties", "{\"catalog.fees.late.percent\": null, \"catalog.fees.late.label\": null}", 200);

        // when the leader drops it, then a filter finds the property, and its page has the reason
        alice.button("plan dropped").click();
        assertThat(alice.line("note")).containsText("plan dropped");
        alice.line("note").click();
        Locator dropped = alice.page().getByLabel("Dropped plan");
        assertThat(dropped).containsText("is required by");
        assertThat(dropped.locator("del")).containsText("Overdue");

        // and so has the history
        alice.go("History");
        Locator newest = alice.page().locator(".timeline > li").first();
        assertThat(newest).containsText("Plan dropped:");
        assertThat(newest).containsText("is required by");

        // when somebody writes the property, then it is no longer marked
        alice.go("Properties");
        request("PATCH", "properties", """
                {"catalog.fees.late.percent": "5", "catalog.fees.late.label": "Late", "catalog.fees.late.note": "Now"}""", 200);
        alice.doesNotSee("plan dropped");
        request("PATCH", "properties", """
                {"catalog.fees.late.percent": null, "catalog.fees.late.label": null, "catalog.fees.late.note": null}""", 200);
    }

    private static void request(String method, String path, String json, int status) {
        Nodes nodes = CONSOLE.nodes();
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        Reply reply = nodes.request(nodes.any(), method, path, json, "Content-Type", type);
        assertThat(reply.status()).as(reply.body()).isEqualTo(status);
    }

    private static Locator sign(Visitor visitor, String line) {
        return visitor.line(line).getByRole(AriaRole.IMG, new Locator.GetByRoleOptions().setName("Planned"));
    }
}
