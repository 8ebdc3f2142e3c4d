package io.quarkiverse.raftconfig.it.secured;

import static io.quarkiverse.raftconfig.it.secured.Api.basic;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient.Version;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
        Api api = new Api("/raft-config/v1", Version.HTTP_1_1);

        for (String caller : new String[] { "", basic("guest") }) {
            assertThat(api.send(caller, "PUT /properties/x", "1", "Content-Type", "text/plain").json().get("modifiedBy")
                    .textValue())
                    .isEqualTo(caller.isEmpty() ? "" : "guest");
        }
        assertThat(api.get("", "/backup").status()).isEqualTo(200);
    }

    @Test
    void soHasAChangeThatTheApplicationMakesForAUser() {
        Api application = new Api("/prices", Version.HTTP_1_1);

        for (String path : new String[] { "PUT /tea", "PUT /tea/reactive" }) {
            assertThat(application.send(basic("guest"), path, "3").text()).isEqualTo("guest");
            assertThat(application.send("", path, "3").text()).as("nobody has logged in").isEqualTo("secured");
        }
    }
}
