package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.nullValue;

import java.util.List;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/**
 * The application protects its forms with {@code quarkus-rest-csrf}. The API has its own protection, {@link CrossSiteRequests}.
 */
@Tag("applications")
class CsrfFilterTest {
    private static final String API = "/raft-config/v1";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(Form.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-rest-csrf", Version.getVersion())));

    @Path("/form")
    public static class Form {
        @POST
        public String submit(String text) {
            return text;
        }
    }

    @Test
    void theApiNeedsNoTokenOfAForm() {
        given().contentType("text/plain").body("1").put(API + "/properties/csrf.a").then().statusCode(201);
        given().get(API + "/export").then().statusCode(200).header("Set-Cookie", nullValue());
        given().delete(API + "/properties/csrf.a").then().statusCode(200);
    }

    @Test
    void formsOfTheApplicationStillNeedIt() {
        given().contentType("text/plain").body("1").post("/form").then().statusCode(400);
    }
}
