package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Trying a value on running instances before it is saved. */
@Tag("browser")
class ConsoleTrialIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void aValueIsSavedAfterAllInstancesHaveTriedIt() {
        // when a user lets the instances try a value
        Visitor alice = CONSOLE.visitor("alice");
        chooseTrial(alice, "30");
        alice.page().getByText("Intended effects").click();
        alice.page().getByLabel("Requests take longer").check();
        alice.dialogButton("Save 1 change").click();

        // then she sees who uses it, and that it is saved in the end
        sees(alice, "[aria-current=step]", "One instance uses it");
        sees(alice, ".trial", "seconds left");
        sees(alice, ".comparison thead", "With the change");
        sees(alice, ".comparison tr", "Refused requests");
        sees(alice, ".trial", "too few to notice anything but a total failure");
        sees(alice, "[aria-current=step]", "All use it");
        sees(alice, "[role=status]", "saved as revision");
        CONSOLE.nodes().allUse("30 % off");

        // and the history shows that
        alice.go("History");
        sees(alice, ".timeline > li", "tried first");
        sees(alice, ".timeline > li", "Accepted in its trial: Requests take longer");
    }

    @Test
    void anInstanceObjectsOrTheUserCancels() {
        // given a discount that all use
        CONSOLE.nodes().put("bob", "shop.discount-percent", "10");
        Visitor alice = CONSOLE.visitor("alice");

        // when she tries one to which a check of the application objects, then she sees who does and why, and nothing is saved
        tryDiscount(alice, "90");
        sees(alice, "dialog .objected", "its health check margin is DOWN");
        sees(alice, "dialog .problem", "its health check margin is DOWN");
        sees(alice, "dialog .problem", "Nothing was saved.");
        CONSOLE.nodes().allUse("10 % off");

        // when she tries another one and cancels, then all use the stored value again
        alice.dialogButton("Cancel").click();
        tryDiscount(alice, "40");
        sees(alice, "[aria-current=step]", "One instance uses it");
        alice.dialogButton("Cancel").click();
        alice.sees("The trial was cancelled.");
        CONSOLE.nodes().allUse("10 % off");
    }

    @Test
    void whatMustBeTriedIsSavedAtOnceOnlyByAnAdministratorWithAReason() {
        // when a user changes a property that must be tried, then the page begins with a trial, and he can't leave it out
        Visitor bob = CONSOLE.visitor("bob");
        bob.button("New property").click();
        bob.page().getByLabel("Name").fill("checkout.timeout");
        bob.button("Next").click();
        bob.value().fill("5s");
        bob.button("Save…").click();
        assertThat(bob.page().getByLabel("Try on one instance first")).isChecked();
        assertThat(bob.page().getByLabel("Try on one instance first")).isDisabled();
        bob.sees(
                "This application does not declare checkout.timeout. If no other one does, the value is saved without a trial.");
        bob.dialogButton("Save 1 change").click();
        sees(bob, "[role=status]", "saved as revision");

        // when an administrator leaves it out, then she must say why, and the history shows it
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("checkout.timeout");
        alice.value().fill("6s");
        alice.button("Save…").click();
        alice.page().getByLabel("Try on one instance first").uncheck();
        alice.dialogButton("Save 1 change").click();
        assertThat(alice.dialogButton("Save 1 change")).isVisible();
        alice.page().locator("dialog input[name=comment]").fill("The bank is slow");
        alice.dialogButton("Save 1 change").click();
        alice.sees("without a trial: The bank is slow");

        // and anyone can undo it at once
        bob.go("History");
        bob.button("Undo this change…").first().click();
        bob.dialogButton("Undo").click();
        bob.sees("Saved as revision");
    }

    private static void tryDiscount(Visitor visitor, String percent) {
        chooseTrial(visitor, percent);
        visitor.dialogButton("Save 1 change").click();
    }

    private static void chooseTrial(Visitor visitor, String percent) {
        visitor.select("shop.discount-percent");
        visitor.value().fill(percent);
        visitor.button("Save options…").click();
        visitor.page().getByLabel("Try on one instance first").check();
    }

    private static void sees(Visitor visitor, String selector, String text) {
        assertThat(visitor.find(selector, text).first()).isVisible();
    }
}
