package io.quarkiverse.raftconfig.it.keycloak;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.ElementHandle;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** A reader has done what {@code docs/how-to/logins.md} says. */
@Tag("keycloak")
class KeycloakIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String PROPERTIES = "/raft-config/v1/properties/";
    private static final String DISCOUNT = "pricing.discount-percent";

    private static Installation installation;
    private static Playwright playwright;
    private static Browser browser;

    private BrowserContext context;
    private Page page;

    @BeforeAll
    static void install() throws IOException {
        playwright = Playwright.create();
        browser = Installation.chromium(playwright);
        installation = new Installation();
    }

    @AfterAll
    static void remove() {
        if (playwright != null) {
            playwright.close();
        }
        if (installation != null) {
            installation.close();
        }
    }

    @BeforeEach
    void openBrowser() {
        context = browser.newContext(new Browser.NewContextOptions().setLocale("en-US").setIgnoreHTTPSErrors(true));
        page = context.newPage();
        page.setDefaultTimeout((double) PATIENCE.toMillis());
    }

    @AfterEach
    void closeBrowser(TestInfo test) {
        if (!page.url().equals("about:blank")) {
            screenshot(test.getTestMethod().orElseThrow().getName());
        }
        context.close();
    }

    @Test
    void anAdministratorChangesAValueInTheConsole() {
        // given an administrator who has logged in with Keycloak
        logIn("alice");

        // when she changes a value
        change(DISCOUNT, "15");

        // then it has her name, and all replicas use it
        sees("Changed by alice");
        allUse("15 % off");
    }

    @Test
    void aSalespersonChangesPricesOnly() {
        // given a user with a right for one prefix
        logIn("sam");

        // when he changes a price, then he may
        change(DISCOUNT, "25");
        sees("Changed by sam");
        allUse("25 % off");

        // and nothing else
        assertThat(put("shop.banner", "Sam").status()).isEqualTo(403);
    }

    @Test
    void aSessionOutlivesItsFirstToken() {
        // given a user whose token expires soon
        logIn("alice");
        String first = session();

        // when it has expired, then the session goes on with another one, on each replica
        Awaitility.await().atMost(PATIENCE).until(() -> {
            assertThat(page.request().get(address("/raft-config/v1/caller")).url()).endsWith("/caller");
            return !session().equals(first);
        });
        for (int i = 0; i < 3; i++) {
            assertThat(put("shop.banner", "Hello " + i).status()).isLessThan(300);
        }
    }

    @Test
    void aUserLogsOut() {
        // given a user who has logged in
        logIn("alice");

        // when she logs out, then Keycloak asks for her password again
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Log out")).click();
        assertThat(page.getByLabel("Username or email")).isVisible();
        assertThat(context.cookies(installation.shop())).noneMatch(it -> it.name.startsWith("q_session"));
    }

    @Test
    void logOutAfterTheEndOfTheSessionLeadsToTheLogin() {
        // given a user whose session has ended
        logIn("alice");
        ElementHandle link = page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Log out")).elementHandle();
        context.clearCookies();

        // when she logs out, then the page explains it. A request in the background may notice it first, and remove the link.
        link.dispatchEvent("click");
        sees("Your login has expired");
    }

    @Test
    void nginxPublishesNoMetrics() {
        assertThat(page.request().get(address("/q/health")).status()).isEqualTo(404);
        assertThat(page.request().get(address("/raft-config/console.js")).status()).isEqualTo(200);
    }

    @Test
    void aScriptSendsAToken() throws IOException {
        // when a script does what the page says, then the value is stored in its name
        assertThat(installation.run(KeycloakPage.block("Scripts", "shell"))).contains("service-account-shop-scripts");
        allUse("20 % off");
    }

    @Test
    void aTokenForAnotherApplicationIsRejected() throws IOException {
        // given a token of the same realm and an administrator, but for another client
        String token = installation.run("curl -sSf -d grant_type=password -d client_id=admin-cli -d username=alice "
                + "--data-urlencode \"password=$ALICE_PASSWORD\" "
                + "https://keycloak.example.com/realms/shop/protocol/openid-connect/token | jq -r .access_token").strip();
        assertThat(token).isNotEmpty();

        // then it is worth nothing here
        assertThat(page.request().get(address("/raft-config/v1/status"),
                RequestOptions.create().setHeader("Authorization", "Bearer " + token)).status()).isEqualTo(401);
    }

    @Test
    void noClientChoosesItsAddressInTheAuditLog() throws IOException {
        // when clients without a valid token claim to have another address, one at nginx and one at a replica
        String claim = "curl -sS -o claimed -H 'X-Forwarded-For: 203.0.113.7' -H 'Authorization: Bearer none' ";
        installation.run(claim + "https://shop.example.com/raft-config/v1/status");
        Replica replica = installation.cluster().replicas().getFirst();
        installation.run(claim + "--interface 127.0.0.2 " + replica.uri() + "/raft-config/v1/members");

        // then the log has their own
        assertThat(auditLog()).contains("from 127.0.0.1: GET /raft-config/v1/status")
                .contains("from 127.0.0.2: GET /raft-config/v1/members").doesNotContain("203.0.113.7");
    }

    @Test
    void theReadyMadeStoreGetsItsProviderAtRunTime(@TempDir Path directory) throws IOException {
        try (Replica store = installation.keycloak().store(directory)) {
            // given a store without passwords
            store.start();
            store.awaitReady(Cluster.START_TIMEOUT);

            // when a script writes a value, and a user changes it in the console, then it has her name
            installation
                    .run(KeycloakPage.block("Scripts", "shell").replace("https://shop.example.com", store.uri().toString()));
            logIn(store.uri().toString(), "alice");
            page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Properties").setExact(true)).click();
            change(DISCOUNT, "15");
            sees("Changed by alice");

            // when it also gets a password, then programs can use that, and browsers still go to Keycloak
            store.stop();
            store.set("QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN", "of-admin");
            store.start();
            store.awaitReady(Cluster.START_TIMEOUT);
            assertThat(installation.run("curl -sSf -u admin:of-admin " + store.uri() + PROPERTIES + DISCOUNT))
                    .contains("alice");
            assertThat(store.get("/raft-config/").header("Location")).startsWith(installation.keycloak().address());
        }
    }

    private static String auditLog() throws IOException {
        StringBuilder log = new StringBuilder();
        for (Replica replica : installation.cluster().replicas()) {
            log.append(Files.readString(replica.log()));
        }
        return log.toString();
    }

    private void logIn(String user) {
        logIn(installation.shop(), user);
    }

    private void logIn(String application, String user) {
        page.navigate(application + "/raft-config/");
        page.getByLabel("Username or email").fill(user);
        page.getByLabel("Password", new Page.GetByLabelOptions().setExact(true)).fill("of " + user);
        screenshot("login-" + user);
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Sign In")).click();
        page.waitForURL("**/raft-config/**");
        sees(user);
    }

    private void change(String name, String value) {
        page.getByRole(AriaRole.SEARCHBOX).fill(name);
        page.getByRole(AriaRole.TREEITEM, new Page.GetByRoleOptions().setName(name.substring(name.lastIndexOf('.') + 1)))
                .click();
        page.getByLabel("Value", new Page.GetByLabelOptions().setExact(true)).fill(value);
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Save").setExact(true)).click();
        sees("Saved as revision");
    }

    private void sees(String text) {
        assertThat(page.getByText(text).first()).isVisible(
                new LocatorAssertions.IsVisibleOptions().setTimeout((double) PATIENCE.toMillis()));
    }

    /** With the session of the user. */
    private APIResponse put(String name, String value) {
        return page.request().put(address(PROPERTIES + name),
                RequestOptions.create().setHeader("Content-Type", "text/plain").setData(value).setMaxRedirects(0));
    }

    private String session() {
        return context.cookies(installation.shop()).stream().filter(it -> it.name.startsWith("q_session"))
                .map(it -> it.name + it.value).sorted().reduce("", String::concat);
    }

    private static void allUse(String terms) {
        for (Replica replica : installation.cluster().replicas()) {
            Awaitility.await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(replica.get("/shop").body()).as(replica.id()).contains(terms));
        }
    }

    private static String address(String path) {
        return installation.shop() + path;
    }

    private void screenshot(String name) {
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "pictures", name + ".png")));
    }
}
