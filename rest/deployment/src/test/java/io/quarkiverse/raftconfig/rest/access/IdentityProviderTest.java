package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.notNullValue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.ApiOperations;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** An application where users log in at an identity provider, and programs send its tokens. The provider does not answer. */
@Tag("applications")
class IdentityProviderTest {
    private static final String API = "/raft-config/v1";

    /** Bound and not listening: connections are refused, and nobody else can get the port. */
    private static final Socket PROVIDER = new Socket();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(AdminPassword.class, ApiOperations.class, WithoutLogin.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-oidc", Version.getVersion())))
            .overrideConfigKey("quarkus.raft-config.rest.security", "required")
            .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE)
            .overrideConfigKey("quarkus.http.auth.permission.all.paths", "/*")
            .overrideConfigKey("quarkus.http.auth.permission.all.policy", "authenticated")
            .overrideConfigKey("quarkus.oidc.application-type", "hybrid")
            .overrideConfigKey("quarkus.oidc.auth-server-url", "http://127.0.0.1:" + reservedPort())
            .overrideConfigKey("quarkus.oidc.client-id", "shop")
            .overrideConfigKey("quarkus.oidc.credentials.secret", "of-the-shop-and-long-enough-to-encrypt")
            .overrideConfigKey("quarkus.oidc.discovery-enabled", "false")
            .overrideConfigKey("quarkus.oidc.authorization-path", "/authorize")
            .overrideConfigKey("quarkus.oidc.token-path", "/token")
            .overrideConfigKey("quarkus.oidc.jwks-path", "/keys")
            .overrideConfigKey("quarkus.oidc.jwks.resolve-early", "false");

    static int reservedPort() {
        try {
            if (!PROVIDER.isBound()) {
                PROVIDER.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            }
            return PROVIDER.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void thePasswordOfAdminNeedsNoProvider() {
        AdminPassword.opensTheApiAndTheConsole();
        AdminPassword.othersOpenNothing();
    }

    @Test
    void onlyThePageRedirectsToTheLogin() throws IOException, InterruptedException {
        given().redirects().follow(false).get("/raft-config/").then().statusCode(302)
                .header("Location", containsString("/authorize"));
        WithoutLogin.everyRouteReturnsAnError(API);
    }

    @Test
    void aTokenThatCantBeCheckedIsNotCalledInvalid() {
        String token = part("{\"alg\":\"RS256\",\"kid\":\"1\"}") + "." + part("{\"sub\":\"alice\",\"exp\":4000000000}") + "."
                + part("signature");

        given().header("Authorization", "Bearer " + token).get(API + "/status").then().statusCode(503)
                .contentType("application/problem+json").header("Retry-After", notNullValue())
                .body("type", containsString("authentication-unavailable"));
    }

    @Test
    void aMalformedTokenIsInvalid() {
        for (String token : List.of("a.b.c", part("{") + "." + part("{") + "." + part("signature"))) {
            given().header("Authorization", "Bearer " + token).get(API + "/status").then().statusCode(401);
        }
    }

    private static String part(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
