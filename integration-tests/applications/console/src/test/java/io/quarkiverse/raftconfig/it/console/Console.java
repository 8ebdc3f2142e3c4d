package io.quarkiverse.raftconfig.it.console;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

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
    private final Function<ExtensionContext, Nodes> start;
    private @Nullable Nodes nodes;
    private @Nullable Browser browser;

    Console() {
        this(context -> Chromium.ofThisJvm(context).computeIfAbsent(Nodes.class, it -> new Nodes(), Nodes.class));
    }

    private Console(Function<ExtensionContext, Nodes> start) {
        this.start = start;
    }

    /** With a node that only this test class uses. */
    static Console ofOneMember(Map<String, String> settings) {
        return new Console(context -> context.getStore(ExtensionContext.Namespace.create(Console.class))
                .computeIfAbsent(Nodes.class, it -> new Nodes(settings), Nodes.class));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        browser = Chromium.browser(context);
        nodes = start.apply(context);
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
