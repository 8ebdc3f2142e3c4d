package io.quarkiverse.raftconfig.it.console;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;

/** One browser for all test classes of a JVM. Each visitor has a context of its own in it. */
final class Chromium implements AutoCloseable {
    /** For the browser, another name of this machine. */
    static final String OTHER_HOST = "shop.test";
    /** The first has no windows and toolbars to draw, so it opens a context sooner. */
    private static final List<String> PROGRAMS = List.of("chromium-headless-shell", "chromium", "google-chrome");
    /** Without most of these, Chromium calls servers of its makers. */
    private static final List<String> OPTIONS = List.of("--disable-background-networking", "--disable-component-update",
            "--disable-sync", "--no-first-run", "--host-resolver-rules=MAP " + OTHER_HOST + " 127.0.0.1");

    private final Playwright playwright = Playwright.create();
    private final Browser browser;

    private Chromium(Path program) {
        browser = playwright.chromium().launch(new BrowserType.LaunchOptions().setExecutablePath(program).setArgs(OPTIONS));
    }

    static Browser browser(ExtensionContext context) {
        return ofThisJvm(context).computeIfAbsent(Chromium.class, it -> new Chromium(program()), Chromium.class).browser;
    }

    /**
     * With several JVMs, Failsafe runs each class by itself. So the store of the root context would last for only one class.
     */
    static Store ofThisJvm(ExtensionContext context) {
        return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.GLOBAL);
    }

    /** Fails if no browser is installed: Maven would not show why a whole class was skipped. */
    private static Path program() {
        return PROGRAMS.stream().flatMap(name -> Stream.of(System.getenv("PATH").split(":")).map(it -> Path.of(it, name)))
                .filter(Files::isExecutable).findFirst()
                .orElseThrow(() -> new IllegalStateException("Install Chromium (Debian: apt install chromium-headless-shell)"));
    }

    @Override
    public void close() {
        playwright.close();
    }
}
