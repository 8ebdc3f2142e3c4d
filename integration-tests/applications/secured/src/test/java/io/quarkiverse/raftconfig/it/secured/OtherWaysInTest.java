package io.quarkiverse.raftconfig.it.secured;

import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.API;
import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.basic;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.http.Api;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;

/** The API is also secure at other paths, and without proactive authentication. */
@QuarkusTest
@TestProfile(OtherWaysInTest.Lazy.class)
@Tag("applications")
class OtherWaysInTest {
    private static final Path AUDIT_FILE = Path.of("target", "earlier-audit.log");
    private static final String EARLIER = "written before the last start\n";

    /** Settings that have caused security holes in other APIs. */
    public static final class Lazy implements QuarkusTestProfile {
        /** Called before the application starts. */
        @Override
        public Map<String, String> getConfigOverrides() {
            try {
                Files.writeString(AUDIT_FILE, EARLIER);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return Map.of("quarkus.log.handler.file.audit.path", AUDIT_FILE.toString(),
                    "quarkus.http.auth.proactive", "false", "quarkus.http.root-path", "/v1/app", "quarkus.rest.path",
                    "/rest",
                    "quarkus.raft-config.rest.path", "/settings/", "quarkus.security.jaxrs.deny-unannotated-endpoints", "true",
                    "quarkus.raft-config.rights.prefixes.pricing.read", "**");
        }
    }

    @Test
    void aStartKeepsTheAuditLog() throws IOException {
        API.below("/v1/app/rest/settings/v1").as(basic("guest")).get("/backup");
        assertThat(Files.readString(AUDIT_FILE)).startsWith(EARLIER).contains("guest: rejected: GET /backup");
    }

    @Test
    void checksRightsWithOtherPathsAndProtocols() {
        for (Version version : List.of(Version.HTTP_1_1, Version.HTTP_2)) {
            Api api = API.below("/v1/app/rest/settings/v1").over(version);
            for (String stranger : List.of("", "Basic eDp5")) {
                Reply answer = api.as(stranger).get("/status");
                assertThat(answer.status()).isEqualTo(401);
                assertThat(answer.header("WWW-Authenticate")).isNotEmpty();
                assertThat(answer.json().get("type").textValue()).isEqualTo("urn:raft-config:problem:unauthorized");
                assertThat(api.as(stranger).open("PUT /properties/shop.x", "x".repeat(100_000), "Content-Type", "text/plain")
                        .statusCode())
                        .isEqualTo(401);
            }
            assertThat(api.as(basic("alice")).open("GET /status", "").version()).isEqualTo(version);
            assertThat(api.as(basic("alice")).send("PUT /properties/shop.x", "1", "Content-Type", "text/plain").status()).isIn(
                    200,
                    201);
            assertThat(api.as(basic("seller")).get("/properties/shop.x").status()).isEqualTo(403);
            // Any authenticated caller may read prices, including the property with the name of the prefix.
            assertThat(api.as(basic("guest")).get("/properties?prefix=pricing.").status()).isEqualTo(200);
            assertThat(api.as(basic("guest")).get("/properties/pricing").status()).isEqualTo(404);
            assertThat(api.as(basic("guest")).get("/properties/pricingx").status()).isEqualTo(403);
            assertThat(api.as(basic("guest")).get("/backup").status()).isEqualTo(403);
            Api console = API.below("/v1/app/rest/settings").over(version);
            assertThat(console.get("/").status()).isEqualTo(401);
            assertThat(console.as(basic("guest")).get("/").header("Content-Type")).startsWith("text/html");
        }
    }
}
