package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;

import java.util.List;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** A service that speaks XML gets Jackson with the HTTP API. The build names each route that this changes. */
@Tag("applications")
class XmlRoutesTest {

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Books.class, Declared.class, Book.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-rest-jaxb", Version.getVersion())))
            .setLogRecordPredicate(it -> String.valueOf(it.getMessage()).contains("quarkus-rest-jackson"))
            .assertLogRecords(records -> assertThat(records).singleElement().extracting(it -> it.getMessage()).asString()
                    .contains("GET /books/one", "GET /books/wrapped", "PUT /books", "@XmlTransient", "@Produces")
                    .doesNotContain("/books/xml", "/books/title", "/declared", "/raft-config/v1"));

    @Test
    void theWayOutBringsXmlBack() {
        given().get("/books/one").then().contentType(containsString("json"));
        given().get("/books/xml").then().contentType(containsString("xml")).body(containsString("<title>Emma</title>"));
    }

    public static class Book {
        public String title = "Emma";
    }

    @Path("/books")
    public static class Books {

        @GET
        @Path("one")
        public Book one() {
            return new Book();
        }

        @GET
        @Path("/wrapped")
        public Response wrapped() {
            return Response.ok(new Book()).build();
        }

        @PUT
        public String put(Book book) {
            return book.title;
        }

        @GET
        @Path("xml")
        @Produces(MediaType.APPLICATION_XML)
        public Book xml() {
            return new Book();
        }

        @GET
        @Path("title")
        public String title() {
            return "Emma";
        }
    }

    @Path("/declared")
    @Produces(MediaType.APPLICATION_JSON)
    public static class Declared {

        @GET
        public Book one() {
            return new Book();
        }
    }
}
