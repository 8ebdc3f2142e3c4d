package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** The search finds all that {@code raft-config list --effective} shows. */
@Tag("browser")
class ConsoleChangeableIT {

    private static final String LIVE = "The application uses a change at once.";
    private static final String RESTART = "The application uses a change after a restart.";

    @RegisterExtension
    static final Console CONSOLE = new Console();

    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    @BeforeAll
    static void startTheFollower() {
        Replica orders = STORE.follower("orders", "orders-1");
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);
    }

    @Test
    void inAnEmbeddedStore() {
        findsAllThatCanBeChanged(CONSOLE.visitor("alice"));
    }

    @Test
    void forAFollower() {
        findsAllThatCanBeChanged(STORE.visitor("alice").open("#/applications/orders/properties"));
    }

    private static void findsAllThatCanBeChanged(Visitor alice) {
        // The own properties are in sight, and the settings are folded.
        assertThat(alice.line("pool-size").first()).isVisible();
        assertThat(alice.line("expire-after-write")).hasCount(0);

        find(alice, "depot opens", "opens", "text");
        alice.sees("Depot");
        find(alice, "rates maximum-size", "maximum-size", LIVE);
        assertThat(alice.line("maximum-size").first()).containsText("500");
        find(alice, "rest-client connection-pool-size", "connection-pool-size", RESTART);
        alice.sees("a whole number");
        find(alice, "log console", "level", LIVE);
    }

    private static void find(Visitor visitor, String words, String line, String described) {
        visitor.page().getByRole(AriaRole.SEARCHBOX).fill(words);
        visitor.find(".line.property", line).first().click();
        assertThat(visitor.page().locator(".detail .title")).containsText(line);
        assertThat(visitor.page().locator(".detail dl")).containsText(described);
    }
}
