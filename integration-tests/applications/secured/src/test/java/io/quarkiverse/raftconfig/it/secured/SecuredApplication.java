package io.quarkiverse.raftconfig.it.secured;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.it.http.Api;

/** The application under test, and its users. */
final class SecuredApplication {
    /** Without a login. */
    static final Api API = Api.at(SecuredApplication::address);

    private SecuredApplication() {
    }

    /** The {@code Authorization} header of a user in application.properties. */
    static String basic(String user) {
        // Alice has the password that docs/how-to/embed.md gives her in tests.
        String password = user.equals("alice") ? "alice" : "of " + user;
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    private static URI address() {
        return URI.create("http://localhost:" + ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class));
    }
}
