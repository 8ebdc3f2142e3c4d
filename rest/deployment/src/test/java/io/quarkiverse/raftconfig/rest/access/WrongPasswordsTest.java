package io.quarkiverse.raftconfig.rest.access;

import static io.quarkiverse.raftconfig.rest.access.AdminPassword.API;
import static io.quarkiverse.raftconfig.rest.access.AdminPassword.PAGE;
import static io.quarkiverse.raftconfig.rest.access.AdminPassword.as;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** Here the login of the application rejects the wrong passwords. {@code EmbeddedLoginIT} has an application without one. */
@Tag("slow")
class WrongPasswordsTest {
    private static final List<String> PATHS = List.of(PAGE, PAGE + "?admin", PAGE + "console.js", API + "status");

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = Logins.required(new QuarkusUnitTest(), Map.of("ann", "raft-config-read"))
            .withApplicationRoot(jar -> jar.addClasses(Logins.class, AdminPassword.class))
            .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE)
            .setLogRecordPredicate(record -> record.getMessage().startsWith("RAFTCFG05314"))
            .assertLogRecords(records -> assertThat(records).extracting(record -> record.getParameters()[1])
                    .containsExactly("GET " + PAGE, "GET " + PAGE, "GET " + PAGE + "console.js", "GET " + API + "status"));

    @Test
    void eachWrongPasswordIsLoggedOnceAndNoRightOne() {
        for (String path : PATHS) {
            as("admin", "wrong").get(path).then().statusCode(401);
            as("admin", AdminPassword.VALUE).get(path).then().statusCode(200);
        }
        as("ann", "ann").get(PAGE).then().statusCode(200);
        as("ann", "ann").get(API + "backup").then().statusCode(403);
    }
}
