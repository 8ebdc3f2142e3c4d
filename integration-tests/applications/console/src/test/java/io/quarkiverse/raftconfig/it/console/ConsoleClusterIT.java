package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** The nodes, and logins that end. */
@Tag("browser")
class ConsoleClusterIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void thePageGoesOnWhenTheLeaderIsKilled() {
        // given a user at a node that does not lead, who sees which one does
        Replica leader = CONSOLE.nodes().leader();
        Visitor alice = visitorAt(CONSOLE.nodes().followers().getFirst());
        alice.go("Cluster");
        assertThat(node(alice, leader.id())).containsText("Leader");

        // when the leader is killed
        leader.kill();

        // then the page shows that, and the new leader
        assertThat(node(alice, leader.id())).containsText("Can’t be reached");
        assertThat(alice.page().getByText("The leader is ")).not().hasText("The leader is " + leader.id() + ".");
        alice.sees("If one more fails, nothing can be changed any more.");

        // and values can be changed
        alice.select("shop.banner");
        alice.value().fill("Still open");
        alice.button("Save").click();
        alice.sees("Saved as revision");
    }

    @Test
    void eachReplicaOfAnEmbeddedStoreIsShownWithItsHealth() {
        // given a replica that has failed a probe, and one that is killed
        Replica down = CONSOLE.nodes().others().get(0);
        Replica killed = CONSOLE.nodes().others().get(1);
        Visitor alice = visitorAt(CONSOLE.nodes().any());
        down.ask(Cluster.START_TIMEOUT, "POST", "/conveyor/false", null);
        try {
            down.get("/q/health/ready");
            killed.kill();

            // then each page warns, and that of the cluster shows all three
            alice.sees("An instance is down.");
            alice.go("Cluster");
            assertThat(alice.find(".instances li", "down: <b>conveyor</b>").locator("b")).hasText(down.id());
            assertThat(alice.find(".instances li", "unknown: no answer").locator("b")).hasText(killed.id());
            assertThat(alice.find(".instances li", "ready")).containsText("7.3.0");
        } finally {
            down.ask(Cluster.START_TIMEOUT, "POST", "/conveyor/true", null);
            down.awaitReady(Cluster.START_TIMEOUT);
        }
    }

    @Test
    void withoutAMajorityOnlyWhatCanWorkIsOffered() {
        // given a user with a change that is not saved, at a node that is left alone
        CONSOLE.nodes().put("alice", "alone.first", "1");
        CONSOLE.nodes().put("alice", "alone.second", "1");
        Visitor alice = visitorAt(CONSOLE.nodes().any());
        alice.select("alone.first");
        alice.value().fill("2");
        CONSOLE.nodes().others().forEach(Replica::kill);
        assertThat(alice.page().getByRole(AriaRole.ALERT)).containsText("The cluster has no leader at the moment.");

        // then she can't save, undo or import anything
        for (String button : new String[] { "Save", "Save options…", "Undo this change…" }) {
            assertThat(alice.button(button)).isDisabled();
        }
        alice.go("Cluster");
        alice.sees("That is not a majority, so nothing can be changed.");
        assertThat(alice.button("Remove…").first()).isDisabled();
        assertThat(alice.button("Review and save")).isDisabled();
        alice.go("Files");
        assertThat(alice.page().locator("input[type=file]").first()).isDisabled();

        // but what is there can be downloaded and compared
        for (String button : new String[] { "As .yaml", "Download a backup" }) {
            Download file = alice.page().waitForDownload(() -> alice.button(button).click());
            Assertions.assertThat(file.path()).isNotEmptyFile();
        }
        alice.go("History");
        alice.button("Compare").click();
        assertThat(alice.page().getByRole(AriaRole.ROW).last()).containsText("alone.second");
        alice.button("Discard").click();
    }

    @Test
    void thePageConnectsAgainWhenItsOwnNodeComesBack() {
        Replica own = CONSOLE.nodes().followers().getFirst();
        Visitor alice = visitorAt(own);
        alice.select("shop.banner");
        own.kill();
        alice.sees("The store does not answer.");
        CONSOLE.nodes().restart();
        CONSOLE.nodes().put("alice", "back.again", "yes");
        alice.page().getByRole(AriaRole.SEARCHBOX).fill("back.again");
        alice.line("again").waitFor();
    }

    @Test
    void aChangeIsSavedOnceAlthoughTheNodeHangs() {
        // given a user at a node that hangs when she saves
        CONSOLE.nodes().put("alice", "patience.needed", "no");
        Replica own = CONSOLE.nodes().followers().getFirst();
        Visitor alice = visitorAt(own);
        alice.select("patience.needed");
        alice.value().fill("yes");
        own.pause();
        try {
            alice.button("Save").click();

            // then the page reports it, at the top and perhaps also for the value
            alice.sees("The store does not answer.");
        } finally {
            own.resume();
        }

        // and saves the change when the node answers again. It asks first if the node does not know yet what runs elsewhere
        Locator unchecked = alice.dialogButton("Save unchecked");
        assertThat(unchecked.or(alice.page().getByText("Saved as revision")).first()).isVisible();
        if (unchecked.isVisible()) {
            unchecked.click();
        }
        alice.sees("Saved as revision");
        alice.doesNotSee("The store does not answer.");
        assertThat(alice.page().locator(".past > li")).hasCount(2);
    }

    @Test
    void anAdministratorChoosesTheLeader() {
        Replica next = CONSOLE.nodes().followers().get(1);
        Visitor alice = CONSOLE.visitor("alice");
        alice.go("Cluster");
        node(alice, next.id()).getByText("Make leader").click();
        alice.dialogButton("Make leader").click();
        assertThat(node(alice, next.id())).containsText("Leader");

        // others see the cluster, but can't change it
        Visitor bob = CONSOLE.visitor("bob");
        bob.go("Cluster");
        node(bob, next.id()).waitFor();
        bob.doesNotSee("Make leader");
        bob.doesNotSee("Add a member");
    }

    @Test
    void aMistypedSettingOfAnotherMemberIsShown() {
        // given a member that has restarted with a mistyped setting
        Replica member = CONSOLE.nodes().others().getFirst();
        CONSOLE.nodes().deploy(member, "quarkus.raft-config.names.aproval", "limits.*");
        try {
            // when a user at another member follows the warning
            Visitor alice = visitorAt(CONSOLE.nodes().any());
            alice.page().getByText("has a warning about its settings").click();

            // then she sees the member, and the name that was meant
            alice.sees("the member " + member.id() + " ignores the unknown setting quarkus.raft-config.names.aproval "
                    + "(the nearest setting is quarkus.raft-config.names.approval)");
        } finally {
            CONSOLE.nodes().deploy(member, "quarkus.raft-config.names.aproval", null);
        }
    }

    @Test
    void thePageWorksBehindAPathPrefix() throws Exception {
        CONSOLE.nodes().put("alice", "proxy.address", "somewhere");
        try (PrefixProxy proxy = new PrefixProxy(CONSOLE.nodes().any().uri())) {
            // given a user who is logged in, which cookies show on every port of a host
            Visitor alice = CONSOLE.visitor("alice");
            alice.page().navigate(proxy.uri() + "/raft-config");
            assertThat(alice.page()).hasURL(proxy.uri() + "/raft-config/");
            alice.select("proxy.address");
            assertThat(alice.value()).hasValue("somewhere");
            alice.page().navigate("about:blank");
        }
    }

    @Test
    void anExpiredLoginLosesNoWork() {
        // given a user with a change that is not saved
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("shop.banner");
        alice.page().waitForResponse("**/transactions?*", () -> alice.value().fill("Written before the login expired"));

        // when the login has expired, and she saves before the page notices it
        alice.loseLogin();
        alice.button("Save").dispatchEvent("click");

        // then she is asked to log in again, and goes on where she was
        alice.sees("Your login has expired");
        alice.doesNotSee("Log out");
        alice.button("Log in").click();
        alice.fillIn("alice");
        assertThat(alice.value()).hasValue("Written before the login expired");
        alice.button("Save").click();
        alice.sees("Saved as revision");
    }

    private static Visitor visitorAt(Replica replica) {
        return CONSOLE.visitor("alice", replica, new Browser.NewContextOptions().setLocale("en-US"));
    }

    private static Locator node(Visitor visitor, String id) {
        return visitor.page().getByRole(AriaRole.ARTICLE, new Page.GetByRoleOptions().setName(id).setExact(true));
    }
}
