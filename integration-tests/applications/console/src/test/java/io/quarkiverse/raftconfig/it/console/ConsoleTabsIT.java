package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

/** Many tabs of one browser, which has six connections to a server for all of them. */
@Tag("browser")
class ConsoleTabsIT {
    private static final int TABS = 10;

    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void tenTabsAreLiveAndCanSave() {
        CONSOLE.nodes().put("alice", "tabs.saved", "by nobody");
        tenTabsAreLiveAndCanSave(CONSOLE.visitor("alice"));
    }

    /** There, browsers have no locks, so tabs can't share a watch. */
    @Test
    void tenTabsOverPlainHttpAreLiveAndCanSave() {
        CONSOLE.nodes().put("alice", "tabs.saved", "by nobody");
        tenTabsAreLiveAndCanSave(CONSOLE.visitorOverPlainHttp("alice"));
    }

    private static void tenTabsAreLiveAndCanSave(Visitor alice) {
        // given ten tabs with the console, and a page of the application
        alice.select("tabs.saved");
        List<Page> tabs = new ArrayList<>(List.of(alice.page()));
        while (tabs.size() < TABS) {
            tabs.add(alice.newTab(alice.page().url()));
        }
        Page shop = alice.newTab("/shop");
        assertThat(shop.locator("body")).containsText("pay by");

        // when one after the other saves a value, then all show it
        for (int i = 0; i < TABS; i += 3) {
            String value = "by tab " + i;
            tabs.get(i).getByLabel("Value", new Page.GetByLabelOptions().setExact(true)).fill(value);
            tabs.get(i).getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Save").setExact(true)).click();
            for (Page tab : tabs) {
                assertThat(tab.getByLabel("Value", new Page.GetByLabelOptions().setExact(true))).hasValue(value);
                assertThat(tab.getByText("Live", new Page.GetByTextOptions().setExact(true))).isVisible();
            }
        }

        // and the application answers too
        Assertions.assertThat(Objects.requireNonNull(shop.reload()).ok()).isTrue();
    }

    @Test
    void aHiddenTabLeavesTheWatchToAnother() {
        // given two tabs, one of which has a watch
        CONSOLE.nodes().put("alice", "tabs.hidden", "no");
        Visitor alice = CONSOLE.visitor("alice");
        alice.select("tabs.hidden");
        Page other = alice.newTab(alice.page().url());
        assertThat(other.getByText("Live", new Page.GetByTextOptions().setExact(true))).isVisible();

        // when that one is hidden, then the other one watches
        other.waitForRequest("**/watch?**", () -> alice.hide(true));
        CONSOLE.nodes().put("alice", "tabs.hidden", "yes");
        assertThat(other.getByLabel("Value", new Page.GetByLabelOptions().setExact(true))).hasValue("yes");
        assertThat(alice.value()).hasValue("no");

        // and it is current again as soon as it is shown
        alice.hide(false);
        assertThat(alice.value()).hasValue("yes");
    }
}
