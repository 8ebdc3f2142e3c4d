package io.quarkiverse.raftconfig.rest.openapi;

import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.GreetingResource;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** The OpenAPI document does not have the API if it is disabled. */
@Tag("applications")
class OpenApiWithoutRestTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-smallrye-openapi", Version.getVersion())))
            .withApplicationRoot(jar -> jar.addClass(GreetingResource.class))
            .overrideConfigKey("quarkus.raft-config.rest.openapi", "true")
            .overrideConfigKey("quarkus.raft-config.rest.enabled", "false")
            .overrideConfigKey("greeting", "Hello");

    @Test
    void hasOnlyTheOperationsOfTheApplication() {
        when().get("/raft-config/v1/status").then().statusCode(404);
        when().get("/q/openapi").then().statusCode(200).body(containsString("/greeting"))
                .body(not(containsString("/raft-config"))).body(not(containsString("RaftConfig")));
    }
}
