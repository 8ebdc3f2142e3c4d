package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import org.jboss.logmanager.formatters.PatternFormatter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusDevModeTest;

/** The Dev UI has a card that shows the web console. */
@Tag("applications")
class ConsoleInDevUiTest {
    private static final String DEV_UI = "/q/dev-ui/";

    @RegisterExtension
    static final QuarkusDevModeTest APPLICATION = new QuarkusDevModeTest().withEmptyApplication()
            .setLogRecordPredicate(it -> it.getLoggerName().startsWith("io.quarkiverse.raftconfig"));

    @Test
    void theLogNamesItsAddress() {
        assertThat(APPLICATION.getLogRecords()).map(new PatternFormatter("%m")::format)
                .anyMatch(it -> it.endsWith("http://localhost:8080/raft-config/"));
    }

    @Test
    void theCardLoadsTheComponentFromTheApplication() {
        when().get(DEV_UI + "devui-data.js").then().statusCode(200).body(containsString("qwc-raft-config-console.js"))
                .body(not(containsString("qwc-raft-config-properties.js")));
        when().get(DEV_UI + "quarkus-raft-config-data.js").then().statusCode(200)
                .body(containsString("\"/raft-config/\""));
        when().get("/raft-config/console.js").then().statusCode(200).body(containsString("raft-config-console"));
    }
}
