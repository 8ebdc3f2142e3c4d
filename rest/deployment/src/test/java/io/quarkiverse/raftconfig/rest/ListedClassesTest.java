package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import java.util.Set;
import java.util.logging.Level;

import jakarta.ws.rs.core.Application;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** A warning is logged if the application lists its resources and the HTTP API is missing. */
@Tag("slow")
class ListedClassesTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Listed.class, GreetingResource.class))
            .overrideConfigKey("greeting", "hello")
            .setLogRecordPredicate(record -> record.getLevel().intValue() >= Level.WARNING.intValue())
            .assertLogRecords(records -> assertThat(records).anySatisfy(record -> assertThat(record.getMessage())
                    .contains("jakarta.ws.rs.core.Application", "quarkus.raft-config.rest.enabled=false")));

    @Test
    void theApplicationIsNotAffected() {
        given().get("/greeting").then().statusCode(200).body(equalTo("hello, world"));
        given().get("/raft-config/v1/status").then().statusCode(404);
    }

    public static class Listed extends Application {
        @Override
        public Set<Class<?>> getClasses() {
            return Set.of(GreetingResource.class);
        }
    }
}
