package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.function.Consumer;
import java.util.regex.Pattern;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * The page repeats a read that has failed, or that a node has answered too early. The browser's clock stands still, so the
 * refresh that becomes due every nine seconds can't hide a missing repetition.
 */
@Tag("browser")
class ConsoleLostAnswersIT {
    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    private static final String BANNER = "#/properties/%orders.shop.banner";
    private static final Consumer<Route> NO_ANSWER = Route::abort;

    @BeforeAll
    static void startTheApplication() {
        STORE.put("bob", "%orders.shop.banner?comment=For the winter", "Winter sale");
        Replica orders = STORE.follower("orders", "orders-1");
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);
    }

    @Test
    void anApplicationThatHasMissedAQuestionIsAskedAgain() {
        // given an instance that has lost its connection together with a question
        Visitor alice = visitorWith("**/applications/orders/effective?*prefix=shop.banner*",
                json(409, "{\"status\": 409}"));
        alice.open(BANNER).sees("orders did not answer");

        // when it answers again, then the page shows its value
        answerAgain(alice);
        alice.sees("orders uses Winter sale");
    }

    @Test
    void anAnswerFromBeforeTheLastChangeIsNotFinal() {
        Visitor alice = visitorWith("**/applications/orders/effective?*prefix=shop.banner*",
                json(200, "{\"revision\": 0, \"properties\": []}"));
        alice.open(BANNER).sees("orders has no value");

        answerAgain(alice);

        alice.sees("orders uses Winter sale");
    }

    @Test
    void theHistoryOfAPropertyIsReadAgain() {
        Visitor alice = visitorWith("**/properties/*/history?*", NO_ANSWER);
        alice.open(BANNER).sees("orders uses Winter sale");

        answerAgain(alice);

        assertThat(alice.page().locator(".past > li")).containsText("For the winter");
    }

    @Test
    void theListOfAllChangesIsReadAgain() {
        Visitor alice = visitorWith("**/revisions?*", NO_ANSWER);
        alice.open(BANNER).sees("orders uses Winter sale");
        alice.go("History");
        alice.sees("The store does not answer.");

        answerAgain(alice);

        assertThat(alice.page().locator(".timeline > li")).containsText("For the winter");
    }

    @Test
    void aStoreThatIsDownIsNotTakenForTheApplication() {
        Visitor alice = STORE.visitor("alice");
        alice.open(BANNER).sees("orders uses Winter sale");

        alice.page().route("**/v1/**", NO_ANSWER);

        assertThat(alice.page().locator(".banner")).containsText("The store does not answer.");
        assertThat(alice.page().locator(".applied")).containsText("can’t be asked now");
    }

    @Test
    void aTrialWithoutAnInstanceIsNotShownAsOne() {
        // given an application that does not run
        STORE.put("alice", "%billing.greeting", "Hello");
        Visitor alice = STORE.visitor("alice").open("#/applications/billing/properties/%billing.greeting");

        // when a user wants its instances to try a value
        alice.value().fill("Untried");
        alice.button("Save options…").click();
        alice.page().getByLabel("Try on one instance first").check();
        alice.page().getByText("Intended effects").click();
        alice.page().getByLabel("Requests take longer").check();
        alice.dialogButton("Save 1 change").click();
        Locator unchecked = alice.button("Save unchecked");
        Locator saved = alice.find(".toast", "saved as revision");
        assertThat(unchecked.or(saved)).isVisible();
        if (unchecked.isVisible()) {
            unchecked.click();
        }
        String message = saved.innerText();

        // then neither the history nor the page claims a trial
        JsonNode history = STORE.request("alice", "GET", "revisions?prefix=%billing.");
        Assertions.assertThat(history.toString()).contains("Untried").doesNotContain("\"tried\"", "latency");
        Assertions.assertThat(message).contains("No instance has tried it.");
        alice.go("History");
        assertThat(alice.find(".timeline > li", "Untried")).not().containsText(Pattern.compile("tried first|its trial"));
    }

    private static Visitor visitorWith(String requests, Consumer<Route> answer) {
        Visitor alice = STORE.visitor("alice");
        alice.page().clock().setFixedTime(System.currentTimeMillis());
        alice.page().route(requests, answer);
        return alice;
    }

    /** After the next poll, when the page has loaded and has no other cause to read anything again. */
    private static void answerAgain(Visitor visitor) {
        visitor.page().waitForResponse("**/v1/status", () -> {
        });
        visitor.page().unrouteAll();
    }

    private static Consumer<Route> json(int status, String body) {
        return route -> route.fulfill(new Route.FulfillOptions().setStatus(status).setBody(body));
    }
}
