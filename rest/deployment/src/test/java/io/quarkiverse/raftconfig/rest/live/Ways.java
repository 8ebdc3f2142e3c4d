package io.quarkiverse.raftconfig.rest.live;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.util.Map;
import java.util.TreeMap;

import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.JavaArchive;

import io.quarkiverse.raftconfig.rest.ConfigResource;
import io.restassured.common.mapper.TypeRef;

/** Checks the table in docs/concepts/live-or-restart.md with a running application. */
public final class Ways {
    private Ways() {
    }

    public static void application(JavaArchive jar) {
        jar.addClasses(Ways.class, WaysResource.class, ConfigResource.class)
                .addAsResource(new StringAsset(WaysResource.PROPERTY + "=old"), "application.properties");
    }

    /** Changes the property, and checks which ways of injection return the new value. */
    static void assertTable(String newValue) {
        // given an application that has read its initial value
        assertThat(seen()).hasSize(10).allSatisfy((way, value) -> assertThat(value).isEqualTo("old"));

        // when the property changes
        given().body(newValue).put("/config/" + WaysResource.PROPERTY).then().statusCode(204);

        // then suppliers and lookups return the new value, and fields keep the old one
        Map<String, String> expected = new TreeMap<>();
        for (String live : new String[] { "LiveValue", "LiveValue of a mapping", "Supplier", "Provider", "Instance",
                "Config.getValue", "field for a request" }) {
            expected.put(live, newValue);
        }
        for (String frozen : new String[] { "field", "field, optional", "mapping" }) {
            expected.put(frozen, "old");
        }
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(seen()).isEqualTo(expected));
    }

    private static Map<String, String> seen() {
        return when().get("/ways").then().statusCode(200).extract().as(new TypeRef<Map<String, String>>() {
        });
    }
}
