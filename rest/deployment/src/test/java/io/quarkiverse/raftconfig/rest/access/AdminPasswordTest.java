package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.get;
import static org.hamcrest.Matchers.startsWith;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.GreetingResource;
import io.quarkus.test.QuarkusUnitTest;

/** An application without a login of its own. */
class AdminPasswordTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(AdminPassword.class, GreetingResource.class))
            .overrideConfigKey("quarkus.raft-config.rest.security", "required")
            .overrideConfigKey("greeting", "Hi")
            .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE);

    @Test
    void opensTheApiAndTheConsole() {
        AdminPassword.opensTheApiAndTheConsole();
    }

    @Test
    void nothingElseOpensThem() {
        AdminPassword.othersOpenNothing();
        get(AdminPassword.PAGE).then().statusCode(401).header("WWW-Authenticate", startsWith("Basic "));
    }

    @Test
    void theRoutesOfTheApplicationStayOpen() {
        get("/greeting").then().statusCode(200);
        AdminPassword.as("admin", "wrong").get("/greeting").then().statusCode(200);
    }
}
