package io.quarkiverse.raftconfig.it.secured;

import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.API;
import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.basic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.http.Reply;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;

/** A {@code @ConfigScoped} bean with a secret that is encrypted and needs approval. */
@QuarkusTest
@TestProfile(ApprovedSecretTest.Guarded.class)
@Tag("applications")
class ApprovedSecretTest {
    private static final String TOKEN = "a-token-of-the-bank";

    /** With the users, because a packaged application does not have those of the profile {@code test}. */
    public static final class Guarded implements QuarkusTestProfile {
        static final String AUDIT_FILE = "target/guarded-audit.log";

        @Override
        public Map<String, String> getConfigOverrides() {
            Map<String, String> settings = new HashMap<>(Map.of("quarkus.raft-config.names.approval", "payments.*",
                    "quarkus.raft-config.secrets.key", "only-for-the-tests-of-approved-secrets",
                    "quarkus.log.handler.file.audit.path", AUDIT_FILE, "ALICE_PASSWORD", "alice",
                    "quarkus.http.host", "localhost"));
            Map.of("writer", "raft-config-write", "seller", "sales").forEach((user, role) -> {
                settings.put("quarkus.security.users.embedded.users." + user, "of " + user);
                settings.put("quarkus.security.users.embedded.roles." + user, role);
            });
            return settings;
        }
    }

    @Test
    void theBeanGetsItWhenASecondPersonHasApprovedIt() {
        // given a proposal, which its author can't approve
        Reply proposed = API.as(basic("writer")).send("PUT /properties/payments.token", TOKEN, "Content-Type", "text/plain");
        assertThat(proposed.status()).isEqualTo(202);
        String approval = "POST /proposals/" + proposed.json().findValue("revision") + "/approval";
        assertThat(API.as(basic("writer")).send(approval, "").status()).isEqualTo(403);
        assertThat(accepts("first")).isTrue();

        // when somebody else approves it
        assertThat(API.as(basic("alice")).send(approval, "").status()).isEqualTo(200);

        // then the bean has it in clear text, and neither the responses nor a backup have it
        await().atMost(Duration.ofSeconds(60)).until(() -> accepts(TOKEN));
        for (String path : List.of("/properties/payments.token", "/properties/payments.token/history", "/backup")) {
            assertThat(API.as(basic("alice")).get(path).body()).contains("payments.token").doesNotContain(TOKEN);
        }
    }

    private static boolean accepts(String token) {
        return API.below("/payments").send("GET ", "", "Bank-Token", token).json().booleanValue();
    }
}
