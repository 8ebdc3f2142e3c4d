package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.get;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.startsWithIgnoringCase;

import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** An application with passwords of its own, also for a user called {@code admin}. */
@Tag("slow")
class AdminBesideBasicTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = Logins
            .required(new QuarkusUnitTest(), Map.of("admin", "user", "ann", "raft-config-read"))
            .withApplicationRoot(jar -> jar.addClasses(Logins.class, AdminPassword.class, AccountResource.class))
            .overrideRuntimeConfigKey("quarkus.raft-config.console.insecure", "true")
            .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE);

    @Test
    void opensOnlyTheApiAndTheConsole() {
        AdminPassword.opensTheApiAndTheConsole();
        AdminPassword.othersOpenNothing();
        AdminPassword.isUnknownTo(AccountResource.PATHS);
        AdminPassword.as("admin", AdminPassword.VALUE).get("/account").then().statusCode(401);
    }

    @Test
    void aConsoleThatIsMarkedAsInsecureAsksOverPlainHttp() {
        AdminPassword.browserAt("config.test").get(AdminPassword.PAGE).then().statusCode(401)
                .header("WWW-Authenticate", startsWithIgnoringCase("basic"));
    }

    @Test
    void theUsersOfTheApplicationKeepTheirRights() {
        get("/account").then().statusCode(401);
        AdminPassword.as("admin", "admin").get("/account").then().statusCode(200).body(equalTo("admin"));
        AdminPassword.as("admin", "admin").get(AdminPassword.API + "properties").then().statusCode(403);
        AdminPassword.as("ann", "ann").get(AdminPassword.API + "properties").then().statusCode(200);
    }
}
