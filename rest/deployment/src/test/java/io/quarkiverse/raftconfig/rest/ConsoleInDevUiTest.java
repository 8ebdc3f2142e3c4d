package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import java.util.logging.Level;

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
    void theLogHasOneLineThatPointsToIt() {
        // A busy machine may cause warnings, such as that of a slow disk.
        assertThat(APPLICATION.getLogRecords()).filteredOn(it -> it.getLevel().intValue() == Level.INFO.intValue())
                .map(new PatternFormatter("%m")::format).singleElement().asString().contains("RAFTCFG01261", "Dev UI");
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
