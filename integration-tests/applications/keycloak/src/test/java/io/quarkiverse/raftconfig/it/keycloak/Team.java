package io.quarkiverse.raftconfig.it.keycloak;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** The owner of one application at a browser, and its service. */
final class Team implements AutoCloseable {
    static final double PATIENCE_MILLIS = 60_000;

    final String application;
    final String user;
    final Page page;
    final Replica service;
    private final String store;
    private final List<String> errors = new ArrayList<>();

    Team(String application, String user, Browser browser, Replica store, Path directory) {
        this.application = application;
        this.user = user;
        this.store = store.uri() + "/raft-config/";
        this.page = browser.newContext(new Browser.NewContextOptions().setLocale("en-US").setViewportSize(1200, 820)).newPage();
        page.setDefaultTimeout(PATIENCE_MILLIS);
        page.onPageError(errors::add);
        // Both teams run the same build. It gets its name from the token, and not from this profile.
        this.service = new Replica(application + "-1", Ports.free(), directory.resolve(application),
                Path.of(System.getProperty("keycloak.service")), Cluster.SMALL_JVM,
                Map.of("quarkus.config.profile.parent", ""));
        service.set("quarkus.raft-config.data-dir", "");
    }

    void logIn() {
        page.navigate(store);
        page.getByLabel("Username or email").fill(user);
        page.getByLabel("Password", new Page.GetByLabelOptions().setExact(true)).fill("of " + user);
        button("Sign In").click();
        page.waitForURL(store + "**");
        sees(user);
    }

    /** @param place in the console, such as {@code #/history} */
    void open(String place) {
        page.navigate(store + place);
    }

    void go(String link) {
        page.getByRole(AriaRole.NAVIGATION)
                .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(link).setExact(true))
                .click();
    }

    /** Selects a property, and returns the field for its value. */
    Locator select(String name) {
        go("Properties");
        page.getByRole(AriaRole.SEARCHBOX).fill(name);
        page.getByRole(AriaRole.TREEITEM, new Page.GetByRoleOptions().setName(name.substring(name.lastIndexOf('.') + 1)))
                .click();
        assertThat(page.getByRole(AriaRole.HEADING, new Page.GetByRoleOptions().setName(name).setExact(true))).isVisible();
        return page.getByLabel("Value", new Page.GetByLabelOptions().setExact(true));
    }

    Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    void confirm(String button) {
        dialog().getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(button).setExact(true)).click();
        assertThat(dialog()).isHidden();
    }

    void sees(String text) {
        assertThat(page.getByText(text).first()).isVisible();
    }

    /** All text of the page, also what is hidden. */
    String text() {
        return String.valueOf(page.locator("main")
                .evaluate("main => [...main.getRootNode().children].map(it => it.textContent).join()"));
    }

    /** Calls the HTTP API with the session of the user. */
    APIResponse call(String method, String path, String type, String body) {
        RequestOptions options = RequestOptions.create().setMethod(method).setMaxRedirects(0).setTimeout(PATIENCE_MILLIS);
        return page.request().fetch(store + "v1/" + path,
                body.isEmpty() ? options : options.setHeader("Content-Type", type).setData(body));
    }

    APIResponse get(String path) {
        return call("GET", path, "", "");
    }

    /** On a desktop, and on a phone, where the page may not be wider than the screen. */
    void pictures(String step) {
        picture(step);
        page.setViewportSize(390, 820);
        picture(step + "-phone");
        assertThat(page.locator("main").evaluate("main => main.scrollWidth <= innerWidth")).as("%s fits a phone", step)
                .isEqualTo(true);
        page.setViewportSize(1200, 820);
    }

    private void picture(String name) {
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "pictures", application + "-" + name + ".png")));
    }

    @Override
    public void close() {
        try (service) {
            picture("last");
        }
        page.context().close();
        assertThat(errors).as("errors of scripts").isEmpty();
    }
}
