package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The page of a list shows the whole list, as the application reads it. */
@Tag("browser")
class ConsoleListsIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    /** Other classes use the same nodes. */
    @AfterEach
    void removeTheList() {
        Nodes nodes = CONSOLE.nodes();
        Stream.of("warehouse.regions", "%25prod.warehouse.regions%5B1%5D", "%25prod.warehouse.regions%5B0%5D")
                .forEach(name -> nodes.request(nodes.any(), "DELETE", "properties/" + name, null));
    }

    @Test
    void elementsForAProfileAreShownTogether() {
        // given one value, and elements for the active profile that win against it
        Nodes nodes = CONSOLE.nodes();
        nodes.put("bob", "warehouse.regions", "IT,ES");
        nodes.put("bob", "%25prod.warehouse.regions%5B0%5D", "SE");
        nodes.put("bob", "%25prod.warehouse.regions%5B1%5D", "DK");
        nodes.allReturn("/warehouse/regions", "SE,DK,CH");

        // then the page has all of them
        Visitor alice = CONSOLE.visitor("alice").open("#/properties/warehouse.regions");
        assertThat(alice.page().locator(".applied .value")).hasText(new String[] { "SE", "DK", "CH" });

        // and also without that value
        nodes.request(nodes.any(), "DELETE", "properties/warehouse.regions", null);
        nodes.put("bob", "%25prod.warehouse.regions%5B1%5D", "NO");
        assertThat(alice.page().locator(".applied .value")).hasText(new String[] { "SE", "NO", "CH" });
    }
}
