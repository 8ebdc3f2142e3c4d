package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** A team runs its application from the first token to the end, without an administrator. */
@Tag("browser")
class ConsoleTeamIT {
    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    @Test
    void anOwnerConnectsRunsAndRetiresItsApplication() {
        // when the owner of a new application creates a token, and starts the service with it
        Visitor tina = STORE.visitor("tina").open("");
        tina.sees("Waiting for the first instance");
        tina.button("Create token").click();
        String settings = tina.page().locator(".settings").innerText();
        tina.sees("It can’t read shared secrets.");
        Replica orders = STORE.followerWith(settings, "orders-1");
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);

        // then she sees it arrive
        tina.sees("1 instance is connected.");
        tina.sees("1 instance uses this token.");
        assertThat(tina.button("Retire orders…")).isDisabled();
        tina.pictures("setup");

        // when she stores a secret, then nobody sees it again
        tina.select("shop.banner");
        tina.page().getByLabel("Secret").check();
        tina.value().fill("Psst");
        tina.pictures("secret");
        tina.button("Save").click();
        tina.sees("orders uses a secret");
        Assertions.assertThat(STORE.request("alice", "GET", "revisions").toString()).doesNotContain("Psst");
        Assertions.assertThat(orders.get("/shop").body()).contains("Psst");

        // and a secret that the application declares needs no mark
        tina.select("shipping.account");
        tina.value().fill("4711");
        assertThat(tina.page().getByLabel("Secret")).isChecked();
        tina.button("Save").click();
        tina.sees("%orders.shipping.account: saved");

        // and she can raise a log level for ten minutes
        tina.select("quarkus.log.level");
        tina.value().selectOption("DEBUG");
        tina.button("Save options…").click();
        tina.dialog().getByLabel("Use it").selectOption("10");
        tina.dialogButton("Save 1 change").click();
        assertThat(tina.dialog()).hasCount(0);
        tina.sees("This value ends on");

        // when she stops and retires the application
        orders.stop();
        tina.go("Setup");
        tina.sees("The store can’t show a token again.");
        tina.button("Retire orders…").click();
        assertThat(tina.dialog()).containsText("This removes: 3 properties, 1 plan, 1 token.");
        assertThat(tina.dialog()).containsText("The history remains");
        tina.pictures("retire");
        tina.dialogButton("Retire").click();

        // then the store has nothing of it
        tina.sees("orders was retired.");
        Assertions.assertThat(STORE.values().keySet()).noneMatch(name -> name.startsWith("%orders."));
        tina.button("Retire orders…").click();
        tina.sees("Nothing is stored for orders.");
    }

    @Test
    void anAdministratorAddsAnApplicationAndWithdrawsItsToken() {
        // given the token of a new application
        Visitor alice = STORE.visitor("alice").open("");
        alice.page().getByLabel("Name of the application").fill("returns");
        alice.button("New application").click();
        alice.page().getByLabel("Used for").fill("<b>Staging</b>");
        alice.button("Create token").click();
        alice.sees("<b>Staging</b>");
        alice.sees("It can read shared secrets.");

        // when she withdraws it
        alice.button("Withdraw…").click();
        alice.dialogButton("Withdraw").click();

        // then it is gone
        alice.sees("The token was withdrawn.");
        alice.doesNotSee("follow-token");
        Assertions.assertThat(STORE.request("alice", "GET", "applications/returns/tokens").path("tokens")).isEmpty();
    }

    @Test
    void aSecretIsNotSavedTogetherWithAnotherValue() {
        // given a secret and another value that are not saved
        Visitor alice = STORE.visitor("alice").open("#/shared/properties/bank.account");
        alice.page().getByLabel("Secret").check();
        alice.value().fill("4711");
        alice.open("#/shared/properties/bank.name").sees("1 change is not saved");
        alice.value().fill("Savings bank");

        // when she wants to save both
        alice.button("Review and save").click();

        // then she can't, because both would become secrets
        assertThat(alice.dialog()).containsText("can’t be saved together with other values");
        assertThat(alice.dialog()).not().containsText("4711");
        assertThat(alice.dialogButton("Save 2 changes")).isDisabled();
    }

    @Test
    void aSecretIsReplacedWithAReadableValueOnlyOnRequest() {
        // given
        STORE.put("alice", "bank.branch?secret=true", "Psst");
        Visitor alice = STORE.visitor("alice").open("#/shared/properties/bank.branch");

        // when
        alice.value().fill("Main Street");
        alice.page().getByLabel("Stop keeping this property secret").check();
        assertThat(alice.page().locator(".editor ins")).hasText("Main Street");
        alice.value().press("Enter");

        // then she is asked first
        assertThat(alice.dialog()).containsText("Everybody who may read the property will see this value");
        Assertions.assertThat(STORE.request("alice", "GET", "revisions").toString()).doesNotContain("Main Street");
        alice.dialogButton("Save 1 change").click();
        alice.sees("bank.branch: saved");
        Assertions.assertThat(STORE.request("alice", "GET", "revisions").toString()).contains("Main Street")
                .doesNotContain("Psst");
    }

    @Test
    void theUserChoosesWhetherAValueWithAPasswordIsSecret() {
        // given a new value that contains a password
        STORE.put("alice", "bank.archive", "postgres://db");
        Visitor alice = STORE.visitor("alice").open("#/shared/properties/bank.archive");
        alice.value().fill("postgres://ann:canary@db");
        alice.sees("contains a password");

        // when she chooses, and changes her mind
        alice.page().getByRole(AriaRole.RADIO, new Page.GetByRoleOptions().setName("Readable")).check();
        alice.doesNotSee("contains a password");
        alice.page().getByRole(AriaRole.RADIO, new Page.GetByRoleOptions().setName("Secret")).check();
        alice.sees("It is stored encrypted");
        alice.button("Save").click();

        // then
        alice.sees("bank.archive: saved");
        Assertions.assertThat(STORE.request("alice", "GET", "revisions").toString()).doesNotContain("canary", "postgres://");
    }

    @Test
    void aRetirementWaitsForItsApproval() {
        // given an application with a value that needs approval
        STORE.put("alice", "%refunds.payments.limit?approval=none&comment=Start", "100");
        Visitor alice = STORE.visitor("alice").open("#/applications/refunds/setup");

        // when an administrator retires it
        alice.button("Retire refunds…").click();
        alice.dialogButton("Propose").click();
        alice.sees("Nothing has changed yet.");

        // then the approver sees what that means
        Visitor maria = STORE.visitor("maria").open("#/applications/refunds/proposals");
        maria.button("Approve…").click();
        assertThat(maria.dialog()).containsText("This retires refunds.");
        maria.dialogButton("Approve").click();
        maria.sees("Saved as revision");
        Assertions.assertThat(STORE.values()).doesNotContainKey("%refunds.payments.limit");
    }
}
