package io.quarkiverse.raftconfig.it.console;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import com.microsoft.playwright.Browser;

import io.quarkiverse.raftconfig.it.cluster.Replica;

/** Gives tests {@link Nodes} that all run, and browsers of several users. */
final class Console implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback {

    private final List<Visitor> visitors = new ArrayList<>();
    private @Nullable Nodes nodes;
    private @Nullable Browser browser;

    @Override
    public void beforeAll(ExtensionContext context) {
        browser = Chromium.browser(context);
        nodes = Chromium.ofThisJvm(context).computeIfAbsent(Nodes.class, it -> new Nodes(), Nodes.class);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        nodes().restart();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        visitors.forEach(it -> it.leave(context.getExecutionException().isPresent() ? context.getDisplayName() : null));
        visitors.clear();
    }

    Nodes nodes() {
        return Objects.requireNonNull(nodes);
    }

    /** A user who has logged in, and sees the properties. */
    Visitor visitor(String user) {
        return visitor(user, nodes().any(), new Browser.NewContextOptions().setLocale("en-US"));
    }

    /** At an address that is no secure context for browsers, unlike localhost. */
    Visitor visitorOverPlainHttp(String user) {
        URI node = URI.create("http://" + Chromium.OTHER_HOST + ":" + nodes().any().httpPort());
        return visitor(user, node, new Browser.NewContextOptions().setLocale("en-US"));
    }

    Visitor visitor(String user, Replica at, Browser.NewContextOptions options) {
        return visitor(user, at.uri(), options);
    }

    private Visitor visitor(String user, URI at, Browser.NewContextOptions options) {
        Visitor visitor = new Visitor(Objects.requireNonNull(browser).newContext(options), at);
        visitors.add(visitor);
        visitor.logIn(user);
        return visitor;
    }
}
