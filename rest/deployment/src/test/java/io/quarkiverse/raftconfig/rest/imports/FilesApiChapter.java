package io.quarkiverse.raftconfig.rest.imports;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.oneOf;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.spi.Converter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.rest.ShortHistoryTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.config.EncoderConfig;
import io.restassured.config.RestAssuredConfig;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithConverter;
import io.smallrye.config.WithDefault;

/** Exports and imports of property files. */
@Chapter(of = ShortHistoryTest.class)
public class FilesApiChapter {
    private static final String V1 = "/raft-config/v1";
    private static final String LIST = V1 + "/properties";
    private static final String ONE = LIST + "/{name}";
    private static final String EXPORT = V1 + "/export";
    private static final String IMPORT = V1 + "/import";
    private static final String YAML = "application/yaml";

    @Inject
    Checked checked;

    @Inject
    ConfigStore store;

    /** Each test begins with an empty store. */
    @BeforeEach
    void removeAll() {
        store.list("").forEach(property -> store.delete(property.name()));
    }

    @Test
    void anExportCanBeImportedAgain() {
        // given properties that are hard to write in each format
        List<String> values = List.of("1.10", "yes", " blank ", "two\nlines", "ä€ 𝄞", "# no comment", "a: b", "", "null",
                "\\u0041", "\u001b[1m", "\u0085", "\u2028");
        for (int i = 0; i < values.size(); i++) {
            put("out." + (char) ('a' + i), values.get(i));
        }
        for (String format : List.of("properties", "json", "yaml")) {
            // when they are exported, removed, and imported
            Response export = given().queryParam("format", format).queryParam("prefix", "out.").get(EXPORT);
            export.then().statusCode(200).contentType(type(format)).header("ETag", containsString("\""));
            assertThat(export.asString()).as("escapes for a terminal").doesNotContainPattern("[\\x00-\\x1f&&[^\n]]");
            removeAll();
            take(format, export.asByteArray(), etag()).statusCode(200).body("changes", hasSize(values.size()));

            // then they are unchanged
            assertThat(given().queryParam("prefix", "out.").get(LIST).jsonPath().getList("properties.value")).as(format)
                    .isEqualTo(values);
        }
    }

    @Test
    void theFormatsOfOneUrlHaveDifferentETags() {
        // given an export in each format, which the client names only in Accept
        put("tags.a", "1");
        List<String> etags = Stream.of("text/plain", "application/json", "application/yaml")
                .map(it -> given().accept(it).get(EXPORT).header("ETag")).toList();
        assertThat(etags).doesNotHaveDuplicates().startsWith(etag());

        // then each ETag is accepted for an import
        for (String etag : etags) {
            given().spec(body("properties", "tags.a=2".getBytes(StandardCharsets.UTF_8))).header("If-Match", etag)
                    .queryParam("dryRun", true).post(IMPORT).then().statusCode(200);
        }
    }

    @Test
    void anImportWritesTheDifferencesAsOneRevision() {
        put("in.same", "1");
        put("in.changed", "1");
        put("in.other", "1");
        String file = "in.same=1\nin.changed=2\nin.new=3\n";

        // when it is a dry run, then nothing changes
        String etag = etag();
        given().spec(body("properties", file.getBytes(StandardCharsets.UTF_8))).header("If-Match", etag)
                .queryParam("dryRun", true).post(IMPORT)
                .then().statusCode(200).body("dryRun", equalTo(true)).body("changes.name", contains("in.changed", "in.new"))
                .body("changes.type", contains("UPDATE", "NEW")).body("changes.old", contains("1", null));
        assertThat(etag()).isEqualTo(etag);

        // when it is imported, then it is one revision, and other properties are kept
        int revision = take("properties", file.getBytes(StandardCharsets.UTF_8), etag).statusCode(200).extract()
                .path("revision");
        given().get(V1 + "/revisions/{n}", revision).then().body("changes.name", contains("in.changed", "in.new"));
        given().get(ONE, "in.other").then().statusCode(200);

        // when nothing differs, then there is no new revision
        take("properties", file.getBytes(StandardCharsets.UTF_8), etag()).statusCode(200).body("changes", empty())
                .body("revision", equalTo(revision));
    }

    @Test
    void onlyAFileWithTheFirstElementReplacesTheList() {
        for (int i = 0; i < 3; i++) {
            put("list[" + i + "]", "old");
        }
        put("text", "a,b,c");

        // when a file has another element, then only that changes
        take("json", "{\"list[1]\": \"new\"}".getBytes(StandardCharsets.UTF_8), etag()).statusCode(200)
                .body("changes.name", contains("list[1]"));
        given().get(LIST).then().body("properties.value", contains("old", "new", "old", "a,b,c"));

        // when it has the first one, then the others are removed
        take("json", "{\"list[0]\": \"new\"}".getBytes(StandardCharsets.UTF_8), etag()).statusCode(200);
        given().get(LIST).then().body("properties.name", contains("list[0]", "text"));

        // and an element can't replace a list that is stored as one value
        for (String value : List.of("new", "${expression}")) {
            problem(take("json", "{\"text[1]\": \"%s\"}".formatted(value).getBytes(StandardCharsets.UTF_8), etag()), 422,
                    "refused")
                    .body("violations.field", contains("text[1]")).body("detail", containsString("Add the whole list"));
        }
    }

    @Test
    void replaceRemovesPropertiesThatTheFileDoesNotHave() {
        put("gone.a", "1");
        put("kept.password", "canary-1");
        given().spec(body("json", "{\"new\": {\"a\": \"1\", \"list\": [true, 2]}}".getBytes(StandardCharsets.UTF_8)))
                .header("If-Match", etag())
                .queryParam("mode", "replace").post(IMPORT).then().statusCode(200)
                .body("changes.name", contains("new.a", "new.list[0]", "new.list[1]", "gone.a"));
        given().get(LIST).then().body("properties.name", contains("kept.password", "new.a", "new.list[0]", "new.list[1]"));
    }

    @Test
    void anImportKeepsSecretsWithoutAValue() {
        put("out.password", "canary-1");
        put("out.user", "u");
        for (String format : List.of("properties", "json", "yaml")) {
            Response export = given().queryParam("format", format).get(EXPORT);
            export.then().statusCode(200).body(containsString("password")).body(not(containsString("canary")));
            given().spec(body(format, export.asByteArray())).header("If-Match", etag()).queryParam("mode", "replace")
                    .post(IMPORT).then().statusCode(200).body("changes", empty());
        }
        take("json", "{\"out.password\": \"canary-2\"}".getBytes(StandardCharsets.UTF_8), etag()).statusCode(200)
                .body("changes.masked", contains(true)).body(not(containsString("canary")));
    }

    @Test
    void aDryRunDoesNotRevealWhetherAGuessedSecretIsCorrect() {
        put("out.password", "canary-1");
        for (String guess : List.of("canary-0", "canary-1")) {
            given().spec(body("properties", ("out.password=" + guess).getBytes(StandardCharsets.UTF_8)))
                    .header("If-Match", etag()).queryParam("dryRun", true).post(IMPORT).then().statusCode(200)
                    .body("changes.name", contains("out.password"));
        }
    }

    @Test
    void anImportNeedsIfMatch() {
        String etag = etag();
        problem(given().spec(body("properties", "a=1".getBytes(StandardCharsets.UTF_8))).post(IMPORT).then(), 428,
                "precondition-required");
        put("other", "1");
        problem(take("properties", "a=1".getBytes(StandardCharsets.UTF_8), etag), 412, "revision-mismatch").header("ETag",
                etag());
        problem(take("properties", "a=1".getBytes(StandardCharsets.UTF_8), "\"999999\""), 412, "revision-mismatch");
        problem(given().spec(body("properties", "a=1".getBytes(StandardCharsets.UTF_8))).header("If-Match", "*")
                .header("Idempotency-Key", "any").post(IMPORT).then(), 400, "invalid-request");
        // 422 comes before 428
        problem(given().spec(body("properties", "quarkus.http.port=1".getBytes(StandardCharsets.UTF_8))).post(IMPORT).then(),
                422, "refused");
    }

    /** {@code If-Match: *} applies the import to the state at the time of the write, not of the check. */
    @ParameterizedTest
    @CsvSource({ "merge, 'checked.value,in.a', 'checked.value,in.a,in.new'",
            "replace, 'checked.value,in.a,in.new', 'checked.value,in.a'" })
    void anImportForAnyRevisionIsDoneThoughOthersWriteMeanwhile(String mode, String changed, String there) {
        for (boolean dryRun : new boolean[] { true, false }) {
            // given a file that does not change one of the properties
            put("in.a", "1");
            RequestSpecification file = body("properties", "checked.value=2\nin.a=1\n".getBytes(StandardCharsets.UTF_8));

            // when this property is changed and another one created while the import is checked
            Meanwhile.writes = () -> {
                Meanwhile.writes = () -> {
                };
                put("in.a", "2");
                put("in.new", "1");
            };
            ValidatableResponse response = given().spec(file).header("If-Match", "*").queryParam("mode", mode)
                    .queryParam("dryRun", dryRun).post(IMPORT).then();

            // then the response includes them
            response.statusCode(200).body("changes.name", containsInAnyOrder((Object[]) changed.split(",")))
                    .body("changes.find { it.name == 'in.a' }.old", equalTo("2"));
        }
        given().get(LIST).then().body("properties.name", contains((Object[]) there.split(",")));
        given().get(ONE, "in.a").then().body("value", equalTo("1"));
    }

    @Test
    void anImportForAnyRevisionFailsIfOthersKeepWriting() {
        Meanwhile.writes = () -> put("in.busy", "1");
        // On a busy machine, the timeout may end during an attempt, which is another problem.
        await().atMost(ONE_MINUTE)
                .untilAsserted(() -> problem(given()
                        .spec(body("properties", "checked.value=2".getBytes(StandardCharsets.UTF_8))).header("If-Match", "*")
                        .queryParam("timeout", "300ms").post(IMPORT).then(), 429, "too-many-requests")
                        .header("Retry-After", "1"));
        Meanwhile.writes = () -> {
        };
        given().get(ONE, "checked.value").then().statusCode(404);
    }

    @Test
    void aRepetitionGetsTheFirstOutcome() {
        RequestSpecification once = body("properties", "once.a=1".getBytes(StandardCharsets.UTF_8)).header("If-Match", etag())
                .header("Idempotency-Key", "import-once");
        String first = given().spec(once).post(IMPORT).then().statusCode(200).extract().asString();
        put("once.a", "2");
        given().spec(once).post(IMPORT).then().statusCode(200).body(equalTo(first));
        given().get(ONE, "once.a").then().body("value", equalTo("2"));
    }

    @Test
    void aRepetitionGetsTheFirstOutcomeAfterTheHistoryIsDropped() {
        // given an import
        String etag = etag();
        byte[] file = "long-ago.a=1".getBytes(StandardCharsets.UTF_8);
        RequestSpecification once = body("properties", file).header("If-Match", etag)
                .header("Idempotency-Key", "import-long-ago");
        int revision = given().spec(once).post(IMPORT).then().statusCode(200).extract().path("revision");

        // when it is repeated after its revision was dropped from the history
        for (int i = 0; i < 25; i++) {
            put("long-ago.a", String.valueOf(i));
        }

        // then its outcome is the same, but without the changes
        given().spec(once).post(IMPORT).then().statusCode(200).body("revision", equalTo(revision))
                .body("$", not(hasKey("changes"))).header("ETag", "\"" + revision + "\"");

        // and an import that is not a repetition is rejected
        problem(take("properties", file, etag), 412, "revision-mismatch").header("ETag", etag());
        problem(given().spec(once).queryParam("dryRun", true).post(IMPORT).then(), 412, "revision-mismatch");
    }

    @Test
    void anImportMayBeLargerThanATransaction() {
        StringBuilder many = new StringBuilder();
        for (int i = 0; i < 1000; i++) {
            many.append("many.p").append(i).append("=1\n");
        }
        take("properties", many.toString().getBytes(StandardCharsets.UTF_8), etag()).statusCode(200).body("changes",
                hasSize(1000));
        problem(take("properties", ("big=" + "x".repeat(100 << 10)).getBytes(StandardCharsets.UTF_8), etag()), 413,
                "too-large");
        problem(take("properties", ("big=" + "x".repeat(65 << 10)).getBytes(StandardCharsets.UTF_8), etag()), 413, "too-large");
    }

    /** A small file with nested names can expand to a very large one. */
    @Test
    void aSmallFileCanNotExpandToALargeOne() {
        String way = "a".repeat(200);
        String values = "1,".repeat(1_000) + "1";
        for (String format : List.of("json", "yaml")) {
            byte[] file = ("{\"" + way + "\": [" + values + "]}").getBytes(StandardCharsets.UTF_8);
            problem(take(format, file, etag()), 413, "too-large").body("detail",
                    containsString("more than 102400 bytes"));
        }
    }

    @Test
    void aliasesCanNotExpandASmallFileToALargeOne() {
        for (String leaf : List.of("{}", "[]", "x", "{b: x}")) {
            StringBuilder file = new StringBuilder("a0: &a0 ").append(leaf).append('\n');
            for (int i = 1; i < 9; i++) {
                file.append('a').append(i).append(": &a").append(i).append(" [").append(("*a" + (i - 1) + ",").repeat(6))
                        .append("]\n");
            }
            problem(take("yaml", file.toString().getBytes(StandardCharsets.UTF_8), etag()), 413, "too-large");
        }
    }

    @Test
    void anOlderRevisionCanBeExported() {
        int revision = put("past.a", "1");
        put("past.a", "2");
        given().queryParam("revision", revision).get(EXPORT).then().statusCode(200).contentType("text/plain")
                .body(equalTo("past.a=1\n")).header("ETag", "\"" + revision + "\"");
        given().queryParam("revision", revision - 1).queryParam("prefix", "past.").get(EXPORT).then().statusCode(200)
                .contentType("text/plain").body(equalTo(""));
    }

    @Test
    void anInvalidFileIsRejectedWithoutQuotingIt() {
        for (String[] wrong : new String[][] { { "json", "{\"a\": \"canary\"" }, { "json", "[\"canary\"]" },
                { "json", "{\"a\": \"canary\", \"a\": \"1\"}" }, { "json", "{\"a\": null}" },
                { "json", "{\"a\": \"canary\"} {}" },
                { "yaml", "a: canary\n b: [" }, { "yaml", "- canary" }, { "yaml", "a: &x {~: *x}\nb: canary" },
                { "yaml", "a: &x {<<: *x, b: canary}" }, { "yaml", "? [canary]\n: 1" }, { "yaml", "a: {<<: canary}" },
                { "yaml", "a: !!java.net.URL [canary]" }, { "yaml", "a: !!binary canary" },
                { "yaml", "a: \"canary \\Uffffffff\"" }, { "yaml", "a: \"canary \\U00110000\"" },
                { "properties", "a=\\u12" }, { "properties", "no*name=canary" } }) {
            problem(take(wrong[0], wrong[1].getBytes(StandardCharsets.UTF_8), etag()), 400, "invalid-request")
                    .body(not(containsString("canary")));
        }
        problem(take("properties", "ä=1".getBytes(StandardCharsets.ISO_8859_1), etag()), 400, "invalid-request");
        problem(given().queryParam("format", "xml").get(EXPORT).then(), 400, "invalid-request")
                .body("violations.field", hasItem("format"));
        problem(given().queryParam("format", "json").accept("text/plain").get(EXPORT).then(), 406, "not-acceptable");
        problem(given().contentType("application/xml").body("<a/>").post(IMPORT).then(), 415, "unsupported-media-type");
        problem(given().get(IMPORT).then(), 405, "method-not-allowed").header("Allow", "POST");
        problem(given().post(EXPORT).then(), 405, "method-not-allowed").header("Allow", "GET, HEAD");
    }

    @Test
    void theDataOfAConfigMapIsImported() {
        // given entries that are properties, and whole files
        String map = """
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: shop
                data:
                  map.size: "20"
                  application.properties: |
                    map.a=1
                    map.b=two words
                  application-prod.yaml: |
                    map:
                      a: 3
                """;

        take("yaml", map.getBytes(StandardCharsets.UTF_8), etag()).statusCode(200)
                .body("changes.name", contains("%prod.map.a", "map.a", "map.b", "map.size"))
                .body("changes.value", contains("3", "1", "two words", "20"));

        // when it is another object or has no data, then the message says so
        for (String other : List.of(map.replace("ConfigMap", "Service"), map.replaceAll("(?s)data:.*", "data: [1, 2]\n"),
                map.replaceAll("(?s)data:.*", "data:\n"))) {
            problem(take("yaml", other.getBytes(StandardCharsets.UTF_8), etag()), 400, "invalid-request").body("detail",
                    containsString("Only a ConfigMap with data can be imported"));
        }
    }

    @Test
    void theHistoryShowsWhyAFileWasImported() {
        int revision = given().spec(body("json", "{\"why\": \"1\"}".getBytes(StandardCharsets.UTF_8)))
                .header("If-Match", etag()).queryParam("comment", "moved from Consul").post(IMPORT)
                .then().statusCode(200).extract().path("revision");
        given().get(V1 + "/revisions/{n}", revision).then().body("comment", equalTo("moved from Consul"));
    }

    private static RequestSpecification body(String format, byte[] file) {
        EncoderConfig asItIs = EncoderConfig.encoderConfig().appendDefaultContentCharsetToContentTypeIfUndefined(false)
                .encodeContentTypeAs(YAML, io.restassured.http.ContentType.TEXT);
        return given().config(RestAssuredConfig.config().encoderConfig(asItIs)).contentType(type(format)).body(file);
    }

    private static ValidatableResponse take(String format, byte[] file, String etag) {
        return given().spec(body(format, file)).header("If-Match", etag).post(IMPORT).then();
    }

    private static String type(String format) {
        return format.equals("properties") ? "text/plain" : format.equals("json") ? "application/json" : YAML;
    }

    private static String etag() {
        return given().get(LIST).header("ETag");
    }

    private static int put(String name, String value) {
        Response response = given().contentType("text/plain;charset=UTF-8").body(value).put(ONE, name);
        response.then().statusCode(oneOf(200, 201));
        return response.jsonPath().getInt("revision");
    }

    private static ValidatableResponse problem(ValidatableResponse response, int status, String type) {
        return response.statusCode(status).contentType("application/problem+json")
                .body("type", equalTo("urn:raft-config:problem:" + type));
    }

    /** Declares one property. */
    @ConfigMapping(prefix = "checked")
    public interface Checked {
        /** Checking it writes other properties. */
        @WithConverter(Meanwhile.class)
        @WithDefault("0")
        int value();
    }

    /** Writes while a value is checked, which is after an import has read the state and before it writes. */
    public static final class Meanwhile implements Converter<Integer> {
        private static final long serialVersionUID = 1L;

        static volatile Runnable writes = () -> {
        };

        @Override
        public Integer convert(String value) {
            writes.run();
            return Integer.valueOf(value);
        }
    }
}
