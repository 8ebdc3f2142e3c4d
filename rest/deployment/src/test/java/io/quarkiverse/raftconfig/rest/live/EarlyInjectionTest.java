package io.quarkiverse.raftconfig.rest.live;

import static io.restassured.RestAssured.given;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusUnitTest;

/** Values that are injected before the node starts do not prevent the application from starting, whatever the store has. */
@Tag("applications")
class EarlyInjectionTest {
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Discounts.class, StoredState.class))
            .setBeforeAllCustomizer(() -> StoredState.write(DIRECTORY, "a", List.of(), Map.of(
                    "early.discount", "20",
                    "early.plain", "20",
                    "early.place", "elsewhere")))
            .overrideConfigKey("early.place", DIRECTORY.toString())
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", "${early.place}");

    @Test
    void aSupplierReturnsTheReplicatedValueAndAFieldTheDeployedOne() {
        given().get("/raft-config/v1/status").then().statusCode(200).header("Discount", "20").header("Plain", "0");
    }

    /** Quarkus REST creates it before the node starts. */
    @Provider
    public static class Discounts implements ContainerResponseFilter {
        @ConfigProperty(name = "early.discount", defaultValue = "0")
        Supplier<Integer> discount;

        @ConfigProperty(name = "early.plain", defaultValue = "0")
        int plain;

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Discount", discount.get());
            response.getHeaders().add("Plain", plain);
        }
    }
}
