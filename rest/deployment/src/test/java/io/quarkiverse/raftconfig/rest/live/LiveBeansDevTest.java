package io.quarkiverse.raftconfig.rest.live;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.equalTo;

import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.ConfigResource;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusDevModeTest;

@Tag("applications")
class LiveBeansDevTest {
    @RegisterExtension
    static final QuarkusDevModeTest APPLICATION = new QuarkusDevModeTest().withApplicationRoot(jar -> jar
            .addClasses(SignsResource.class, ConfigResource.class)
            .addAsResource(new StringAsset("""
                    quarkus.raft-config.live=beans
                    quarkus.raft-config.data-dir=%s
                    """.formatted(StoredState.newDirectory())), "application.properties"));

    @Test
    void beansFollowChangesBeforeAndAfterAReload() {
        when().get("/signs").then().body(equalTo("closed and closed"));
        change("open", "open and open");

        APPLICATION.modifySourceFile(SignsResource.class, source -> source.replace("\" and \"", "\", \""));

        when().get("/signs").then().body(equalTo("open, open"));
        change("sale", "sale, sale");
    }

    private static void change(String value, String expected) {
        given().body(value).put("/config/sign").then().statusCode(204);
        await().atMost(ONE_MINUTE).untilAsserted(() -> when().get("/signs").then().body(equalTo(expected)));
    }
}
