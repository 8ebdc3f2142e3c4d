package io.quarkiverse.raftconfig.rest.applications;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.LoginsTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.quarkus.arc.Unremovable;
import io.restassured.path.json.JsonPath;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The values of properties that the application declares and nobody has stored. */
@Tag("applications")
@Chapter(of = LoginsTest.class)
public class OtherValuesChapter {
    private static final String EFFECTIVE = "/raft-config/v1/nodes/a/effective";

    /** Declares the others. */
    @Unremovable
    @ApplicationScoped
    public static class Terms {
        @Inject
        Pool pool;

        @ConfigProperty(name = "terms.of-code", defaultValue = "10")
        int ofCode;

        @ConfigProperty(name = "terms.of-file", defaultValue = "10")
        int ofFile;

        @ConfigProperty(name = "terms.of-process", defaultValue = "10")
        int ofProcess;

        @ConfigProperty(name = "terms.link")
        String link;

        @ConfigProperty(name = "terms.password")
        String password;

        @ConfigProperty(name = "terms.tags")
        List<String> tags;
    }

    /** Has a default value. */
    @ConfigMapping(prefix = "pool")
    public interface Pool {
        /** How many connections there are. */
        @WithDefault("5")
        int size();

        /** By user. */
        Map<String, Limit> limits();
    }

    /** An element with two parts. */
    public interface Limit {
        /** It logs a warning. */
        @WithDefault("7")
        int soft();

        /** It refuses more. */
        int hard();
    }

    private static Map<String, Map<String, Object>> valuesFor(String user, String prefix) {
        String json = given().auth().preemptive().basic(user, user).queryParam("prefix", prefix).get(EFFECTIVE)
                .then().statusCode(200).extract().asString();
        assertThat(json).doesNotContain("canary");
        List<Map<String, Object>> all = JsonPath.from(json).getList("notStored");
        return all.stream().collect(Collectors.toMap(it -> (String) it.get("name"), it -> it));
    }

    @Test
    void showTheSourceAndNeverASecretOrWhatAnExpressionRefersTo() {
        Map<String, Map<String, Object>> terms = valuesFor("rae", "terms.");

        assertThat(terms.keySet()).containsExactlyInAnyOrder("terms.of-code", "terms.of-file", "terms.of-process", "terms.link",
                "terms.password", "terms.tags", "terms.tags[0]", "terms.tags[1]", "terms.secret-link");
        assertThat(terms.get("terms.of-code")).containsEntry("value", "10").containsEntry("source",
                "DefaultValuesConfigSource");
        assertThat(terms.get("terms.of-file")).containsEntry("value", "20").extractingByKey("source").asString()
                .contains("application.properties");
        assertThat(terms.get("terms.link")).containsEntry("value", "${terms.secret-link}");
        assertThat(terms.get("terms.password")).containsEntry("value", null).containsEntry("masked", true);
        assertThat(terms.get("terms.tags[1]")).containsEntry("value", "b");
        assertThat(valuesFor("rae", "pool.").get("pool.size")).containsEntry("value", "5");
    }

    @Test
    void showWhatANewElementOfAMapHasWithoutBeingStored() {
        Map<String, Map<String, Object>> parts = valuesFor("rae", "pool.limits.\"a.b\".");

        assertThat(parts.keySet()).containsExactlyInAnyOrder("pool.limits.\"a.b\".soft", "pool.limits.\"a.b\".hard");
        assertThat(parts.get("pool.limits.\"a.b\".soft")).containsEntry("value", "7");
        assertThat(parts.get("pool.limits.\"a.b\".hard")).containsEntry("source", null);
    }

    @Test
    void thoseOfTheEnvironmentAreForAdministrators() {
        System.setProperty("terms.of-process", "30");
        try {
            assertThat(valuesFor("rae", "terms.of-p").get("terms.of-process")).containsEntry("value", null)
                    .containsEntry("masked", true).containsEntry("ordinal", 400);
            assertThat(valuesFor("root", "terms.of-p").get("terms.of-process")).containsEntry("value", "30");

            // and the same holds if the value overrides a stored one
            given().auth().preemptive().basic("root", "root").contentType("text/plain").body("40")
                    .put("/raft-config/v1/properties/terms.of-process").then().statusCode(201);
            assertThat(shadow("rae")).containsEntry("value", null).containsEntry("masked", true);
            assertThat(shadow("root")).containsEntry("value", "30");
        } finally {
            System.clearProperty("terms.of-process");
            given().auth().preemptive().basic("root", "root").delete("/raft-config/v1/properties/terms.of-process");
        }
    }

    @Test
    void aStoredPropertyShowsWhatWouldBeThereWithoutIt() {
        given().auth().preemptive().basic("root", "root").contentType("text/plain").body("40")
                .put("/raft-config/v1/properties/terms.of-file").then().statusCode(201);

        Map<String, Object> deployed = given().auth().preemptive().basic("rae", "rae").queryParam("prefix", "terms.of-f")
                .get(EFFECTIVE).then().statusCode(200).extract().jsonPath().getMap("properties[0].deployed");
        assertThat(deployed).containsEntry("value", "20").extractingByKey("source").asString()
                .contains("application.properties");

        given().auth().preemptive().basic("root", "root").delete("/raft-config/v1/properties/terms.of-file").then()
                .statusCode(200);
    }

    @Test
    void aValueForAProfileIsFoundByTheNameForWhichTheApplicationAsks() {
        String name = "%test.terms.of-file";
        given().auth().preemptive().basic("root", "root").contentType("text/plain").body("50")
                .put("/raft-config/v1/properties/{name}", name).then().statusCode(201);

        assertThat(valuesFor("rae", "terms.of-f").get("terms.of-file")).containsEntry("storedAs", name)
                .doesNotContainKey("value");

        given().auth().preemptive().basic("root", "root").delete("/raft-config/v1/properties/{name}", name).then()
                .statusCode(200);
    }

    private static Map<String, Object> shadow(String user) {
        return given().auth().preemptive().basic(user, user).queryParam("prefix", "terms.of-p").get(EFFECTIVE)
                .then().statusCode(200).extract().jsonPath().getMap("properties[0].shadowedBy");
    }
}
