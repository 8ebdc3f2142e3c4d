package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.nio.file.Path;
import java.util.Map;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** A value with which a live bean can't be created is saved only if the user insists. */
@Tag("browser")
class ConsoleRehearsalIT {
    private static final String PATTERN = "%orders.lanes.pattern";
    /** A busy machine must not make the application miss a check. */
    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1, Map.of("quarkus.raft-config.checks.timeout", "30s"));

    @BeforeAll
    static void startTheApplication() {
        STORE.put("bob", PATTERN, "[a-z]*");
        Replica orders = STORE.follower("orders", "orders-1");
        orders.useApp(Path.of(System.getProperty("console.live")));
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);
    }

    @Test
    void aValueThatFailsTheRehearsalIsSavedOnlyOnRequest() {
        // given a pattern that the beans can't compile, as the page says before it is saved
        Visitor alice = STORE.visitor("alice").open("#/applications/orders/properties/" + PATTERN);
        alice.value().fill("[a-z");
        alice.sees("PatternSyntaxException");

        // when a user saves it, then she is asked, with the bean and the cause
        alice.button("Save").click();
        Locator question = alice.page().getByRole(AriaRole.ALERTDIALOG);
        assertThat(question).containsText("Save a value that has failed its check?");
        assertThat(question).containsText("Lane1");
        assertThat(question).containsText("PatternSyntaxException");

        // when she cancels, then nothing is stored
        question.getByText("Cancel").click();
        assertThat(question).hasCount(0);
        Assertions.assertThat(STORE.values()).containsEntry(PATTERN, "[a-z]*");

        // when she insists, then it is
        alice.button("Save").click();
        alice.button("Save anyway").click();
        alice.sees("Saved as revision");
        Assertions.assertThat(STORE.values()).containsEntry(PATTERN, "[a-z");
    }
}
