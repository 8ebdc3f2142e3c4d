package io.quarkiverse.raftconfig.rest.live;

import static io.restassured.RestAssured.when;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusDevModeTest;

/** Which ways of injection see a change, in dev mode. */
@Tag("applications")
class WaysOfInjectionDevTest {
    @RegisterExtension
    static final QuarkusDevModeTest APPLICATION = new QuarkusDevModeTest().withApplicationRoot(Ways::application);

    @Test
    void suppliersReturnTheNewValueAlsoAfterAReload() {
        Ways.assertTable("new");

        // when the property is reset, and the application is reloaded
        when().delete("/config/" + WaysResource.PROPERTY).then().statusCode(204);
        APPLICATION.modifySourceFile(WaysResource.class,
                source -> source.replace("\"field, optional\"", "\"field, optional\" + \"\""));

        // then the result is the same
        Ways.assertTable("newer");

        // The data of dev mode stays for the next run.
        when().delete("/config/" + WaysResource.PROPERTY).then().statusCode(204);
    }
}
