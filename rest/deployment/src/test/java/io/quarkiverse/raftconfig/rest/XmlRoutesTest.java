package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.util.List;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import jakarta.xml.bind.annotation.XmlRootElement;
import jakarta.xml.bind.annotation.XmlTransient;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** A service that speaks XML answers as it does without the HTTP API of the store. */
@Tag("applications")
class XmlRoutesTest {

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Users.class, User.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-rest-jaxb", Version.getVersion())));

    @Test
    void aRouteWithoutProducesAnswersXml() {
        given().get("/users/ann").then().statusCode(200).contentType(containsString("xml"))
                .body(containsString("<name>Ann</name>"), not(containsString("canary")));
        given().accept("application/xml").get("/users/wrapped").then().statusCode(200)
                .body(containsString("<name>Ann</name>"), not(containsString("canary")));
    }

    @Test
    void noRequestGetsATransientField() {
        for (String path : List.of("/users/ann", "/users/wrapped")) {
            for (String type : List.of("*/*", "application/json")) {
                given().accept(type).get(path).then().body(not(containsString("canary")));
            }
        }
    }

    @Test
    void aRouteWithoutConsumesReadsOnlyXml() {
        given().contentType("application/xml").body("<user><name>Ben</name></user>").put("/users").then().body(is("Ben"));
        given().contentType("application/json").body("{\"name\": \"Ben\"}").put("/users").then().statusCode(415);
    }

    @Test
    void theApiOfTheStoreSpeaksJson() {
        given().contentType("application/merge-patch+json").body("{\"greeting\": \"Hello\"}")
                .patch("/raft-config/v1/properties").then().statusCode(200).body("changes[0].value", is("Hello"));
    }

    @XmlRootElement
    public static class User {
        public String name = "Ann";
        @XmlTransient
        public String passwordHash = "canary";
    }

    @Path("/users")
    public static class Users {

        @GET
        @Path("ann")
        public User ann() {
            return new User();
        }

        @GET
        @Path("wrapped")
        public Response wrapped() {
            return Response.ok(new User()).build();
        }

        @PUT
        public String put(User user) {
            return user.name;
        }
    }
}
