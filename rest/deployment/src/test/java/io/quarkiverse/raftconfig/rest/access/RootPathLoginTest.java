package io.quarkiverse.raftconfig.rest.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.it.PathSpellings;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;

/** An application with a root path, a path for its resources, and a login of its own. */
@Tag("slow")
class RootPathLoginTest {
    private static final String API = "/shop/api/raft-config/v1";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = Logins.required(new QuarkusUnitTest(), Map.of("ann", "raft-config-read"))
            .withApplicationRoot(jar -> jar.addClasses(Logins.class, AdminPassword.class, PathSpellings.class))
            .overrideConfigKey("quarkus.http.root-path", "/shop")
            .overrideConfigKey("quarkus.rest.path", "/api")
            .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE);

    @Test
    void noSpellingOfAPathGetsPastTheLogin() throws IOException {
        assertThat(PathSpellings.notRejected(RestAssured.port, API)).isEmpty();
    }

    @Test
    void bothLoginsOpenTheApi() {
        AdminPassword.as("ann", "ann").basePath(API).get("/status").then().statusCode(200);
        AdminPassword.as("admin", AdminPassword.VALUE).basePath(API).get("/status").then().statusCode(200);
    }
}
