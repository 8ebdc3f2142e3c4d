package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.nullValue;

import java.io.IOException;

import io.quarkiverse.raftconfig.rest.ApiOperations;
import io.restassured.RestAssured;

/** What programs get that have no login. */
public final class WithoutLogin {
    private static final int HTTP_ERROR = 22;

    private WithoutLogin() {
    }

    /** Requests every route, as a program and with {@code curl -f}, which must be installed. */
    public static void everyRouteReturnsAnError(String api) throws IOException, InterruptedException {
        for (String operation : ApiOperations.all(api)) {
            String[] route = route(operation);
            given().redirects().follow(false).request(route[0], route[1]).then().statusCode(401)
                    .contentType("application/problem+json").header("Location", nullValue()).header("Set-Cookie", nullValue());
            assertThat(curl("-f", "--max-time", "60", "-X", route[0], "http://localhost:" + RestAssured.port + route[1]))
                    .as("exit code of curl -f for %s", operation).isEqualTo(HTTP_ERROR);
        }
    }

    private static String[] route(String operation) {
        return operation.replaceAll("\\{\\w+}", "a").split(" ", 2);
    }

    private static int curl(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(arguments);
        builder.command().addFirst("curl");
        return builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
    }
}
