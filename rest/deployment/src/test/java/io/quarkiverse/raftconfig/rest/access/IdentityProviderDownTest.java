package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.notNullValue;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** An application that was started while its identity provider is down. */
@Tag("applications")
class IdentityProviderDownTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(AdminPassword.class, IdentityProviderTest.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-oidc", Version.getVersion())))
            .overrideConfigKey("quarkus.raft-config.rest.security", "required")
            .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE)
            .overrideConfigKey("quarkus.oidc.application-type", "hybrid")
            .overrideConfigKey("quarkus.oidc.auth-server-url", "http://127.0.0.1:" + IdentityProviderTest.reservedPort())
            .overrideConfigKey("quarkus.oidc.client-id", "shop")
            .overrideConfigKey("quarkus.oidc.credentials.secret", "of-the-shop-and-long-enough-to-encrypt");

    @Test
    void thePasswordOfAdminNeedsNoProvider() {
        AdminPassword.opensTheApiAndTheConsole();
        AdminPassword.othersOpenNothing();
    }

    @Test
    void thePageSaysWhyNobodyCanLogIn() {
        // without a session, and with one that began before
        for (Map<String, String> cookies : List.of(Map.<String, String> of(), Map.of("q_session", "id|access|refresh"))) {
            given().cookies(cookies).redirects().follow(false).get("/raft-config/").then().statusCode(503)
                    .header("Retry-After", notNullValue()).contentType("text/plain")
                    .body(containsString("identity provider does not answer"));
        }
    }
}
