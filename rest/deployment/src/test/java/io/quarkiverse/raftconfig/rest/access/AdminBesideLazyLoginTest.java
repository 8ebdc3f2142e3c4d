package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.get;
import static org.hamcrest.Matchers.equalTo;

import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** As {@link AdminBesideBasicTest}, but a policy for all paths asks for the login. */
@Tag("applications")
class AdminBesideLazyLoginTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = Logins
            .required(new QuarkusUnitTest(), Map.of("admin", "user", "ann", "raft-config-read"))
            .withApplicationRoot(jar -> jar.addClasses(Logins.class, AdminPassword.class, AccountResource.class))
            .overrideConfigKey("quarkus.http.auth.proactive", "false")
            .overrideConfigKey("quarkus.http.auth.permission.all.paths", "/*")
            .overrideConfigKey("quarkus.http.auth.permission.all.policy", "authenticated")
            .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE);

    @Test
    void opensOnlyTheApiAndTheConsole() {
        AdminPassword.opensTheApiAndTheConsole();
        AdminPassword.othersOpenNothing();
        AdminPassword.isUnknownTo(AccountResource.PATHS);
        AdminPassword.as("admin", AdminPassword.VALUE).get("/account").then().statusCode(401);
    }

    @Test
    void theUsersOfTheApplicationKeepTheirRights() {
        get("/account").then().statusCode(401);
        AdminPassword.as("admin", "admin").get("/account").then().statusCode(200).body(equalTo("admin"));
        AdminPassword.as("admin", "admin").get(AdminPassword.API + "properties").then().statusCode(403);
        AdminPassword.as("ann", "ann").get(AdminPassword.API + "properties").then().statusCode(200);
    }
}
