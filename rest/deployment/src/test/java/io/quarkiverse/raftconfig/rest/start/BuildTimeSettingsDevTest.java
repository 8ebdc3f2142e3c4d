package io.quarkiverse.raftconfig.rest.start;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.startsWith;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.docs.SaleResource;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusDevModeTest;
import io.smallrye.config.ConfigMappings.ConfigClass;

/** Dev mode survives a change of each build-time setting, although it generates the classes of libraries only once. */
@Tag("applications")
class BuildTimeSettingsDevTest {
    private static final String PREFIX = "quarkus.raft-config.";
    private static final String DATA = PREFIX + "data-dir=" + StoredState.newDirectory() + "\n";
    /** The test library of Quarkus has beans of its own. */
    private static final String LIBRARY = "io.quarkus.arc.test.supplement.";
    private static final String ALWAYS = DATA + "quarkus.arc.exclude-types=" + LIBRARY + "**\n";
    /** Each is added to the settings before it, and so is a change. */
    private static final List<Map.Entry<String, String>> CHANGES = List.of(Map.entry("live", "all"), Map.entry("live", "safe"),
            Map.entry("live-exclude", SaleResource.class.getName()), Map.entry("open", "quarkus.thread-pool"),
            Map.entry("evaluate-flags", "false"), Map.entry("health.enabled", "false"), Map.entry("rest.path", "/settings"),
            Map.entry("rest.security", "required"), Map.entry("rest.logout", "/logout"), Map.entry("rest.console", "false"),
            Map.entry("rest.openapi", "true"), Map.entry("rest.enabled", "false"), Map.entry("enabled", "false"));

    @RegisterExtension
    static final QuarkusDevModeTest APPLICATION = new QuarkusDevModeTest().withApplicationRoot(
            jar -> jar.addClass(SaleResource.class).addAsResource(new StringAsset(ALWAYS), "application.properties"));

    @Test
    void eachChangeReloadsTheApplication() {
        // given a change for each setting
        assertThat(CHANGES.stream().map(it -> PREFIX + it.getKey())).containsAll(
                ConfigClass.configClass(RaftConfigBuildTimeConfig.class).getProperties().keySet().stream()
                        .map(it -> it.replace("[*]", "")).toList());
        get("/discount").then().body(startsWith("0 %"));

        // when they are made one by one, then the application answers with each new file
        for (int count = 1; count <= CHANGES.size(); count++) {
            use(count, CHANGES.subList(0, count));
        }

        // and live=safe works after that
        use(50, List.of(Map.entry("live", "safe")));
        given().contentType("text/plain").body("60").put("/raft-config/v1/properties/shop.discount-percent").then()
                .statusCode(201);
        await().atMost(ONE_MINUTE).untilAsserted(() -> get("/discount").then().body(startsWith("60 %")));
        given().delete("/raft-config/v1/properties/shop.discount-percent").then().statusCode(200);
    }

    @Test
    void aChangeOfABeanOfALibraryAsksForARestart() {
        // given a bean of a library
        APPLICATION.modifyResourceFile("application.properties", old -> DATA);
        get("/discount").then().body(startsWith("0 %"));

        // when a setting would intercept it, then the error has the way out
        APPLICATION.modifyResourceFile("application.properties", old -> DATA + PREFIX + "live=safe");
        assertThat(get("/discount").asString()).contains("Stop dev mode, and start it again", LIBRARY)
                .doesNotContain("NoSuchMethodError");

        // and the earlier settings work again
        APPLICATION.modifyResourceFile("application.properties", old -> DATA + "shop.discount-percent=1");
        get("/discount").then().body(startsWith("1 %"));
    }

    private static void use(int discount, List<Map.Entry<String, String>> settings) {
        String lines = settings.stream().map(it -> PREFIX + it.getKey() + "=" + it.getValue() + "\n")
                .collect(Collectors.joining());
        APPLICATION.modifyResourceFile("application.properties", old -> ALWAYS + lines + "shop.discount-percent=" + discount);
        assertThat(get("/discount").asString()).as(lines).startsWith(discount + " %");
    }
}
