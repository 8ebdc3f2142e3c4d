package io.quarkiverse.raftconfig.it.secured;

import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.API;
import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.basic;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.http.Api;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;

/** Without security, the history still has the names of callers who authenticate. */
@QuarkusTest
@TestProfile(NamedCallersTest.Open.class)
@Tag("applications")
class NamedCallersTest {
    /** As in dev and test mode. */
    public static final class Open implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of("quarkus.raft-config.rest.security", "none");
        }
    }

    @Test
    void aChangeHasTheNameOfItsCallerIfThereIsOne() {
        for (String caller : new String[] { "", basic("guest") }) {
            assertThat(API.as(caller).send("PUT /properties/x", "1", "Content-Type", "text/plain").json().get("modifiedBy")
                    .textValue())
                    .isEqualTo(caller.isEmpty() ? "" : "guest");
        }
        assertThat(API.get("/backup").status()).isEqualTo(200);
    }

    @Test
    void soHasAChangeThatTheApplicationMakesForAUser() {
        Api application = API.below("/prices");

        for (String path : new String[] { "PUT /tea", "PUT /tea/reactive" }) {
            assertThat(application.as(basic("guest")).send(path, "3").body()).isEqualTo("guest");
            assertThat(application.send(path, "3").body()).as("nobody has logged in").isEqualTo("secured");
        }
    }
}
