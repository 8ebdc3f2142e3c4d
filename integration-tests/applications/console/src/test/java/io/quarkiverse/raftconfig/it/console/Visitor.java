package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.SelectOption;

/** A user at a browser, who finds things by what they are called. */
final class Visitor {
    static final String REWORDED = "Other words";

    /** Longer than a trial, and than a request that times out with its repetition. It costs time only in a test that fails. */
    private static final double PATIENCE_MILLIS = 60_000;
    private static final Set<String> IN_DOCS = Set.of("flags", "flags-dark", "overview", "overview-dark", "team", "team-dark");

    private final BrowserContext context;
    private final Page page;
    private final List<String> errors = new ArrayList<>();
    private final URI node;

    /** @param node the address of the application */
    Visitor(BrowserContext context, URI node) {
        this.context = context;
        this.page = context.newPage();
        this.node = node;
        context.setDefaultTimeout(PATIENCE_MILLIS);
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
        page.onPageError(errors::add);
        page.onDialog(dialog -> {
            errors.add("dialog: " + dialog.message());
            dialog.dismiss();
        });
    }

    /** Goes to the console, which leads to the login page of the application, and back. */
    void logIn(String user) {
        page.navigate(node.resolve("/raft-config").toString());
        fillIn(user);
    }

    /** @param place in the console, such as {@code #/history}; empty for its first page */
    Visitor open(String place) {
        page.navigate(node.resolve("/raft-config/") + place.replace("%", "%25"));
        return this;
    }

    /** Logs in on the login page, which is shown now. */
    void fillIn(String user) {
        fillIn(page, user);
        page.waitForURL("**/raft-config/**");
    }

    static void fillIn(Page loginPage, String user) {
        loginPage.getByLabel("User").fill(user);
        loginPage.getByLabel("Password").fill("of " + user);
        loginPage.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Log in")).click();
    }

    /** As if the time of the login were over. */
    void loseLogin() {
        context.clearCookies();
    }

    /**
     * Opens a page in the same browser.
     *
     * @param address within the application, or the whole one
     */
    Page newTab(String address) {
        Page tab = context.newPage();
        tab.onPageError(errors::add);
        tab.navigate(node.resolve(address).toString());
        return tab;
    }

    /** As if another tab were in front of this one. */
    void hide(boolean hidden) {
        page.evaluate("""
                hidden => {
                    Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
                    document.dispatchEvent(new Event('visibilitychange'));
                }""", hidden);
    }

    /**
     * From the next page on, each sentence of the server reaches the console as {@link #REWORDED}, as if a release had changed
     * them all. Codes, arguments and other data stay.
     */
    Visitor withRewordedServer() {
        context.addInitScript("""
                const sentences = ['message', 'detail', 'title', 'hint', 'reason', 'explanation', 'allowed', 'constraints'];
                const reword = (key, value) =>
                    !sentences.includes(key) ? value : Array.isArray(value) ? value.map(() => '%1$s') : '%1$s';
                const parse = JSON.parse;
                JSON.parse = (text, reviver = reword) => parse(text, reviver);
                Response.prototype.json = async function () {
                    return JSON.parse(await this.text());
                };""".formatted(REWORDED));
        return this;
    }

    Page page() {
        return page;
    }

    Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    /** The elements with this CSS selector that contain {@code text}. */
    Locator find(String selector, String text) {
        return page.locator(selector).filter(new Locator.FilterOptions().setHasText(text));
    }

    Locator dialogButton(String name) {
        return page.getByRole(AriaRole.DIALOG)
                .getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    /** The line of a property in the tree. */
    Locator line(String text) {
        return page.getByRole(AriaRole.TREEITEM, new Page.GetByRoleOptions().setName(text));
    }

    void go(String link) {
        page.getByRole(AriaRole.NAVIGATION)
                .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(link).setExact(true)).click();
    }

    /** @param frame an application, {@code Shared values} or {@code All applications} */
    void choose(String frame) {
        page.locator("#application").selectOption(new SelectOption().setLabel(frame));
    }

    /** Chooses a file with these properties on the page for files. */
    void upload(String properties) {
        upload("application.properties", properties);
    }

    void upload(String fileName, String content) {
        page.locator("input[type=file]").first()
                .setInputFiles(new FilePayload(fileName, "text/plain", content.getBytes(StandardCharsets.UTF_8)));
    }

    /** Finds a property and selects it. */
    void select(String name) {
        go("Properties");
        page.getByRole(AriaRole.SEARCHBOX).fill(name);
        // A map is followed by the group of its entries, which has the same name.
        line(name.substring(name.lastIndexOf('.') + 1)).first().click();
        assertThat(page.getByRole(AriaRole.HEADING, new Page.GetByRoleOptions().setName(name).setExact(true))).isVisible();
    }

    Locator value() {
        return page.getByLabel("Value", new Page.GetByLabelOptions().setExact(true));
    }

    void sees(String text) {
        // The list of applications has their names too, but shows only one.
        assertThat(page.getByText(text).and(page.locator(":not(#application option)")).first()).isVisible();
    }

    void doesNotSee(String text) {
        assertThat(page.getByText(text)).hasCount(0);
    }

    void screenshot(Path file) {
        page.screenshot(new Page.ScreenshotOptions().setPath(file));
    }

    /** In light, in dark, and on a phone, where nothing may be wider than the screen. */
    void pictures(String name) {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        picture(name + "-dark");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
        picture(name);
        page.setViewportSize(375, 820);
        picture(name + "-phone");
        Assertions.assertThat(page.locator("main").evaluate("main => main.scrollWidth <= innerWidth")).isEqualTo(true);
        page.setViewportSize(1200, 820);
    }

    void picture(String name) {
        String directory = IN_DOCS.contains(name) ? System.getProperty("console.pictures") : "target/pictures";
        screenshot(Path.of(directory, name + ".png"));
    }

    /** @param failure the name of a test that has failed; a picture shows what the user has seen last */
    void leave(@Nullable String failure) {
        if (failure != null) {
            screenshot(Path.of("target", "failures", failure.replaceAll("\\W+", "-") + ".png"));
        }
        // The handler of a route would fail for a request that arrives while the page closes.
        context.pages().forEach(Page::unrouteAll);
        context.close();
        Assertions.assertThat(errors).as("errors of scripts").isEmpty();
    }
}
