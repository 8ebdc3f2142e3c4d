package io.quarkiverse.raftconfig.rest.imports;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;
import io.restassured.config.EncoderConfig;
import io.restassured.config.RestAssuredConfig;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.smallrye.config.ConfigValue;

/**
 * Imports configuration files of other projects, which are not part of this repository, with one command each.
 * docs/contributing/running-tests.md
 * has the command that runs this test.
 */
@EnabledIfSystemProperty(named = "raft.public-files", matches = ".+", disabledReason = "runs by hand, with -Draft.public-files=DIR")
class PublicFilesTest {
    private static final String V1 = "/raft-config/v1";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication();

    @Inject
    Config config;

    @Test
    void eachFileCanBeImportedAndIsUsedAsTheApiShows() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(Path.of(System.getProperty("raft.public-files")))) {
            files = all.filter(it -> it.toString().matches(".*\\.(properties|ya?ml)")).sorted().toList();
        }
        int checked = 0;
        for (Path file : files) {
            // given an empty store
            removeAll();

            // when the file is imported unchanged
            JsonPath imported = given()
                    .config(RestAssuredConfig.config().encoderConfig(EncoderConfig.encoderConfig()
                            .appendDefaultContentCharsetToContentTypeIfUndefined(false)
                            .encodeContentTypeAs("application/yaml", ContentType.TEXT)))
                    .contentType(file.toString().endsWith(".properties") ? "text/plain" : "application/yaml")
                    .header("If-Match", "*").queryParam("skip", "refused").body(Files.readAllBytes(file))
                    .post(V1 + "/import").jsonPath();
            if (imported.get("violations") != null) {
                // It has nothing that can be stored, or a condition of Spring that names can't express.
                assertThat(imported.getString("detail")).as(file.toString())
                        .containsAnyOf("no property with a value that can be imported", "a list of profiles");
                continue;
            }

            // then the API shows for each property what the application gets
            List<Map<String, Object>> properties = effective();
            assertThat(properties).as(file.toString()).hasSameSizeAs(imported.getList("changes"));
            properties.forEach(it -> assertAgrees(file, it));
            checked += properties.size();
            System.out.printf("%s: %d properties imported, %d skipped%n", file, properties.size(),
                    imported.getList("skipped").size());
        }
        assertThat(checked).as("properties imported from %d files", files.size()).isPositive();
    }

    private void assertAgrees(Path file, Map<String, Object> property) {
        String name = String.valueOf(property.get("name"));
        ConfigValue seen = (ConfigValue) config.getConfigValue(name.replaceFirst("^%[^.]+\\.", ""));
        boolean replicated = "raft-config".equals(seen.getSourceName());
        if (Boolean.TRUE.equals(property.get("effective"))) {
            assertThat(replicated).as("%s: the application gets %s from the store", file, name).isTrue();
            if (property.get("value") != null) {
                assertThat(seen.getValue()).as("%s: %s", file, name).isEqualTo(property.get("value"));
            }
        } else {
            assertThat(replicated && seen.getNameProfiled().equals(name))
                    .as("%s: the application gets %s from elsewhere", file, name)
                    .isFalse();
        }
    }

    private static List<Map<String, Object>> effective() {
        String node = given().get(V1 + "/status").jsonPath().getString("nodeId");
        List<Map<String, Object>> properties = new ArrayList<>();
        String after = null;
        do {
            JsonPath page = given().queryParams(after == null ? Map.of() : Map.of("after", after))
                    .get(V1 + "/nodes/{id}/effective", node).then().statusCode(200).extract().jsonPath();
            properties.addAll(page.getList("properties"));
            after = page.getString("next");
        } while (after != null);
        return properties;
    }

    private static void removeAll() {
        effective().forEach(it -> given().delete(V1 + "/properties/{name}", it.get("name")).then().statusCode(200));
    }
}
