package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.nio.charset.StandardCharsets;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.FilePayload;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.http.Reply;

/** What the console says before a user goes back, or overwrites a repair. */
@Tag("browser")
class ConsoleWayBackIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void aRollbackSaysThatItWouldWaitAndOffersTheEmergencyWrite() {
        put("bob", "payday", "monday");
        put("bob", "payday", "friday");
        put("alice", "payments.night?approval=none&comment=first", "1");

        Visitor alice = CONSOLE.visitor("alice").open("#/history/pay");
        alice.find(".timeline > li", "monday").last().getByText("Go back to this state").click();

        assertThat(alice.dialog()).containsText("All 2 changes wait for approval, because of payments.night");
        assertThat(alice.page().getByLabel("Emergency")).isVisible();
    }

    @Test
    void aRollbackSaysThatItBringsBackACancelledPlan() {
        Nodes nodes = CONSOLE.nodes();
        put("bob", "sale.percent?at=1d", "70");
        put("bob", "sale.name", "Winter");
        nodes.request(nodes.any(), "DELETE", "plans/sale.percent", null);

        Visitor alice = CONSOLE.visitor("alice").open("#/history/sale.");
        alice.find(".timeline > li", "Winter").getByText("Go back to this state").click();

        assertThat(alice.dialog()).containsText("brings back a plan, which will then run: sale.percent");
        assertThat(alice.dialog()).containsText("the value will be 70");
    }

    @Test
    void anUndoThatWouldLeaveHalfAnElementSaysWhyItIsRejected() {
        Nodes nodes = CONSOLE.nodes();
        String element = "{\"catalog.fees.late.percent\": %s, \"catalog.fees.late.label\": %1$s}";
        nodes.request(nodes.any(), "PATCH", "properties", element.formatted("\"5\""), "Content-Type",
                "application/merge-patch+json");
        put("bob", "catalog.fees.late.label", "Late");

        Visitor alice = CONSOLE.visitor("alice").open("#/properties/catalog.fees.late.percent");
        alice.button("Undo this change…").click();

        assertThat(alice.dialog().locator(".problem")).containsText("has changed catalog.fees.late.label after revision");
        assertThat(alice.dialogButton("Undo")).isDisabled();
        nodes.request(nodes.any(), "PATCH", "properties", element.formatted("null"), "Content-Type",
                "application/merge-patch+json");
    }

    @Test
    void theHistoryShowsWhatTheLeaderHasWritten() {
        put("bob", "lights.on?at=1s", "yes");

        Visitor alice = CONSOLE.visitor("alice").open("#/history/lights.");

        assertThat(alice.find(".timeline > li", "Changed as planned")).containsText("Planned by bob");
    }

    @Test
    void anImportWithoutASourceNamesTheRepairsThatItOverwrites() {
        Nodes nodes = CONSOLE.nodes();
        nodes.request(nodes.any(), "POST", "import?source=acme/queue&prefix=queue.&drift=overwrite",
                "queue.size=1\nqueue.age=1",
                "If-Match", "*");
        put("bob", "queue.size?comment=Repair", "50");

        Visitor alice = CONSOLE.visitor("alice").open("#/files");
        alice.page().locator("input[type=file]").first().setInputFiles(
                new FilePayload("queue.properties", "text/plain",
                        "queue.size=2\nqueue.age=2".getBytes(StandardCharsets.UTF_8)));

        Locator warning = alice.find(".conflict", "overwrites 1 value");
        assertThat(warning).containsText("queue.size Changed by bob Repair");
        assertThat(warning).containsText("acme/queue");
    }

    @Test
    void anImportWithoutASourceSaysThatItMayBringBackARemovedProperty() {
        Nodes nodes = CONSOLE.nodes();
        String file = "mail.host=smtp\nmail.copy=all";
        nodes.request(nodes.any(), "POST", "import?source=acme/mail&prefix=mail.&drift=overwrite", file, "If-Match", "*");
        nodes.request(nodes.any(), "DELETE", "properties/mail.copy", null);
        Visitor alice = CONSOLE.visitor("alice").open("#/files");

        alice.page().locator("input[type=file]").first()
                .setInputFiles(new FilePayload("mail.properties", "text/plain", file.getBytes(StandardCharsets.UTF_8)));

        assertThat(alice.find(".note", "may have removed the new properties")).containsText("acme/mail");
    }

    /** @param name may have a query */
    private static void put(String user, String name, String value) {
        Reply reply = CONSOLE.nodes().any().ask(Cluster.START_TIMEOUT, "PUT", "/raft-config/v1/properties/" + name, value,
                "Authorization", Nodes.credentials(user), "Content-Type", "text/plain");
        Assertions.assertThat(reply.isSuccess()).as(reply.body()).isTrue();
    }
}
