package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

import jakarta.inject.Inject;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.it.PathSpellings;
import io.quarkiverse.raftconfig.rest.GreetingResource;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;

/** An application without a login of its own. */
class AdminPasswordTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(AdminPassword.class, GreetingResource.class, PathSpellings.class,
                    Guards.class))
            .overrideConfigKey("quarkus.raft-config.rest.security", "required")
            .overrideConfigKey("greeting", "Hi")
            .overrideConfigKey("quarkus.http.access-log.enabled", "true")
            .overrideConfigKey("quarkus.http.access-log.pattern", "%u %s %U")
            .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE);

    @Inject
    Guards guards;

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
    void aBrowserIsNotAskedForThePasswordOverPlainHttp() {
        for (String path : List.of(AdminPassword.PAGE, AdminPassword.PAGE + "?admin", AdminPassword.API + "status")) {
            AdminPassword.browserAt("config.test:8080").get(path).then().statusCode(401)
                    .header("WWW-Authenticate", nullValue()).body(containsString("https://"));
        }
    }

    @Test
    void itIsAskedAtLoopbackAndBehindAProxyWithTlsAndSoIsAProgram() {
        Stream.of(AdminPassword.browserAt("localhost:8080"), AdminPassword.browserAt("127.0.0.1:8090"),
                AdminPassword.browserAt("[::1]:8080"),
                AdminPassword.browserAt("config.test").header("X-Forwarded-Proto", "https"),
                AdminPassword.browserAt("config.test:8080").header("Sec-Fetch-Site", "none"),
                given().header("Host", "config.test:8080"))
                .forEach(request -> request.get(AdminPassword.PAGE).then().statusCode(401)
                        .header("WWW-Authenticate", startsWith("Basic ")));
    }

    @Test
    void noSpellingOfAPathGetsPastTheLogin() throws IOException {
        assertThat(PathSpellings.notRejected(RestAssured.port, "/raft-config/v1")).isEmpty();
    }

    @Test
    void theGuardsOfTheApplicationStillApply() {
        Guards.stopAdmin(AdminPassword.API + "properties", "order -50", "order -1", "filter", "route");
        Guards.stopAdmin(AdminPassword.PAGE, "order -50", "order -1", "filter", "route");
    }

    @Test
    void noRouteOfTheApplicationGetsTheIdentity() {
        guards.noneGetsTheIdentityOfAdmin();
    }

    @Test
    void restFiltersSeeTheUser() {
        guards.restFiltersSeeAdmin();
    }

    @Test
    void theAccessLogNamesTheUser() {
        Guards.theAccessLogNamesAdmin();
    }

    @Test
    void theRoutesOfTheApplicationStayOpen() {
        get("/greeting").then().statusCode(200);
        AdminPassword.as("admin", "wrong").get("/greeting").then().statusCode(200);
    }
}
