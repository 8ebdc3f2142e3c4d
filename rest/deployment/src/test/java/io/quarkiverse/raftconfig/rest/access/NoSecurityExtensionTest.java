package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** Without a login of the application, and with an empty password of {@code admin}, the API is closed. */
class NoSecurityExtensionTest {
    private static final String VARIABLE = "QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(AdminPassword.class))
            .overrideConfigKey("quarkus.raft-config.rest.security", "required")
            .overrideRuntimeConfigKey(AdminPassword.SETTING, " ")
            .setLogRecordPredicate(record -> record.getMessage().contains(VARIABLE))
            .assertLogRecords(records -> assertThat(records).hasSize(1));

    @Test
    void nobodyGetsInAndTheAnswerSaysWhy() {
        AdminPassword.othersOpenNothing();
        get(AdminPassword.API + "status").then().statusCode(401).body("detail", containsString(VARIABLE));
        get(AdminPassword.PAGE).then().statusCode(401).body(containsString(VARIABLE));
    }
}
