package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Keyboard;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** The console restarts a service that embeds the store, and so also the member that serves the page. */
@Tag("browser")
class ConsoleRestartOfMembersIT {
    private static final String THANKS = "receipt.thanks";

    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void threeMembersGetANewValueAndTheOneWithThePageIsTheLast() {
        // given three members that keep an old value
        Nodes nodes = CONSOLE.nodes();
        Replica serving = nodes.any();
        nodes.allReturn("/receipt", "Thank you");
        nodes.put("bob", THANKS, "See you");
        try {
            Visitor bob = CONSOLE.visitor("bob");
            bob.select(THANKS);
            bob.sees("3 of 3 instances use the old value");

            // when a user opens the dialog with the keyboard, then it shows what waits, and asks
            Keyboard keyboard = bob.page().keyboard();
            bob.button("Restart shop…").press("Enter");
            assertThat(bob.find("dialog li", "needs a restart")).hasCount(3);
            assertThat(bob.dialog()).containsText(THANKS);
            assertThat(bob.dialog()).containsText("If you close the page or this dialog, the restart stops");
            assertThat(bob.dialogButton("Cancel")).isFocused();
            bob.pictures("restart-question");

            // when he agrees, and presses the key once too often
            keyboard.press("Tab");
            keyboard.press("Enter");
            keyboard.press("Enter");
            assertThat(bob.find("dialog li", "is restarting")).hasCount(1);
            bob.picture("restart-progress");
            List<Replica> started = Supervisor.runUntil(bob.dialogButton("Close"), nodes.all());

            // then each member has restarted once, and the page has seen the end
            assertThat(bob.dialog()).containsText("All instances use revision");
            assertThat(bob.find("dialog li", "is ready again")).hasCount(3);
            Assertions.assertThat(started).containsExactlyInAnyOrderElementsOf(nodes.all()).endsWith(serving);
            bob.picture("restart-done");
            keyboard.press("Escape");
            assertThat(bob.dialog()).hasCount(0);
            assertThat(bob.page().getByText("uses this value")).hasCount(3);
            assertThat(bob.button("Restart shop…")).hasCount(0);
        } finally {
            nodes.restart();
            nodes.request(nodes.any(), "DELETE", "properties/" + THANKS, null);
        }
    }

    @Test
    void aSingleMemberRestartsOnlyAfterTheWayBackAndAConsent() {
        Path directory = Path.of(System.getProperty("console.directory")).resolveSibling("single");
        try (Cluster cluster = Cluster.of(Path.of(System.getProperty("console.app")), directory, Nodes.JVM, 1)) {
            // given a single member that keeps an old value
            Replica member = cluster.replicas().getFirst();
            Supervisor.announce(member);
            cluster.start();
            member.get("/receipt");
            member.put(THANKS, "See you", "Authorization", Nodes.credentials("bob"));

            // when a user wants to restart it, then he reads the way back, and has to accept the downtime
            Visitor bob = CONSOLE.visitor("bob", member, new Browser.NewContextOptions().setLocale("en-US"));
            bob.select(THANKS);
            bob.button("Restart shop…").click();
            assertThat(bob.dialog()).containsText("quarkus.raft-config.startup.values");
            assertThat(bob.dialogButton("Restart")).isDisabled();
            bob.pictures("restart-downtime");

            // when he does, then the page waits for the member, and still shows the way back
            bob.dialog().getByLabel("I accept the downtime").check();
            bob.dialogButton("Restart").click();
            assertThat(bob.dialog()).containsText("The store does not answer");
            assertThat(bob.dialog()).containsText("quarkus.raft-config.startup.values");

            // and it reports the success when the member is back
            Supervisor.runUntil(bob.dialogButton("Close"), List.of(member));
            assertThat(bob.dialog()).containsText("All instances use revision");
            Assertions.assertThat(member.get("/receipt").body()).isEqualTo("See you");
        }
    }
}
