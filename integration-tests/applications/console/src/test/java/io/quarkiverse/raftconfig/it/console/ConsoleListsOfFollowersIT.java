package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** As {@link ConsoleListsIT}, for an application that follows the store. */
@Tag("browser")
class ConsoleListsOfFollowersIT {
    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    @BeforeAll
    static void startTheApplication() {
        // While the application runs, it rejects this value.
        STORE.put("bob", "%orders.shipping.rates", "fr=9");
        Replica orders = STORE.follower("orders", "orders-1");
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);
    }

    @Test
    void ownElementsAreShownInPlaceOfTheSharedValue() {
        STORE.put("bob", "warehouse.regions", "IT,ES");
        STORE.put("bob", "%orders.warehouse.regions[0]", "SE");
        STORE.put("bob", "%orders.warehouse.regions[1]", "DK");

        assertThat(applied("warehouse.regions")).containsText("orders uses SE, DK, CH");
    }

    @Test
    void aMapShowsItsEntriesAndNotTheValueThatItsMappingIgnores() {
        Locator applied = applied("shipping.rates");
        assertThat(applied.locator(".entries .value")).hasText(new String[] { "7", "5" });

        STORE.put("bob", "%orders.shipping.rates.ch", "12");
        assertThat(applied.locator(".entries .value")).hasText(new String[] { "7", "12", "5" });
    }

    private static Locator applied(String name) {
        return STORE.visitor("alice").open("#/applications/orders/properties/%orders." + name).page().locator(".applied");
    }
}
