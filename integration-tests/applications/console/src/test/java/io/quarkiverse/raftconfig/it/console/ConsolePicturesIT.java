package io.quarkiverse.raftconfig.it.console;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;

/** Makes the pictures of the documentation. They are saved in {@code console.pictures}. */
@Tag("browser")
class ConsolePicturesIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void eachPageInLightAndDark() {
        // given the configuration of a shop
        Nodes nodes = CONSOLE.nodes();
        nodes.put("bob", "%25dev.mail.host", "localhost");
        nodes.put("alice", "mail.host", "smtp.example.com");
        nodes.put("alice", "mail.password", "changeit");
        nodes.put("bob", "pricing.currency", "EUR");
        nodes.put("bob", "pricing.vat.de", "19");
        nodes.request(nodes.any(), "POST", "import?source=acme/config&commit=3f2a1b9&drift=overwrite",
                "shop.banner=Winter sale until Sunday\nshop.discount-percent=15", "If-Match", "*");
        nodes.request(nodes.any(), "PUT", "properties/shop.discount-percent",
                "{\"value\": \"20\", \"comment\": \"Winter sale\"}", "Content-Type", "application/json");

        for (ColorScheme scheme : new ColorScheme[] { ColorScheme.LIGHT, ColorScheme.DARK }) {
            var options = new Browser.NewContextOptions().setLocale("en-US").setViewportSize(1200, 820).setColorScheme(scheme)
                    .setDeviceScaleFactor(1.5);
            Visitor alice = CONSOLE.visitor("alice", nodes.followers().getFirst(), options);
            alice.select("shop.discount-percent");
            Locator search = alice.page().getByLabel("Search properties");

            search.fill("");
            search.blur();
            alice.page().getByRole(AriaRole.TREEITEM).nth(1).waitFor();
            alice.page().getByRole(AriaRole.TREE).evaluate("tree => tree.scrollTo(0, tree.scrollHeight)");
            alice.page().mouse().move(0, 0);
            alice.sees("uses this value");
            picture(alice, "properties", scheme);
            alice.go("History");
            alice.sees("Winter sale");
            picture(alice, "history", scheme);
            alice.go("Cluster");
            alice.sees("can be reached");
            picture(alice, "cluster", scheme);
        }
    }

    private static void picture(Visitor visitor, String name, ColorScheme scheme) {
        String suffix = scheme == ColorScheme.DARK ? "-dark" : "";
        visitor.screenshot(Path.of(System.getProperty("console.pictures"), name + suffix + ".png"));
    }
}
