package io.quarkiverse.raftconfig.rest.imports;

import static io.quarkiverse.raftconfig.rest.imports.Imports.body;
import static io.quarkiverse.raftconfig.rest.imports.Imports.type;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import jakarta.inject.Inject;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.rest.PlainApplicationTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithParentName;

/** Imports of configuration files as projects and editors write them. */
@Tag("applications")
@Chapter(of = PlainApplicationTest.class)
public class ProjectFilesApiChapter {
    private static final String V1 = "/raft-config/v1";
    private static final String LIST = V1 + "/properties";
    private static final String IMPORT = V1 + "/import";

    @Inject
    Shop shop;

    /** What the application declares. */
    @ConfigMapping(prefix = "shop")
    public interface Shop {
        /** A number. */
        @WithDefault("0")
        int discountPercent();

        /** All others. */
        @WithParentName
        Map<String, String> others();
    }

    /** Each test begins with an empty store. */
    @BeforeEach
    void removeAll() {
        take("json", "{}", "mode", "replace").statusCode(200);
        properties().keySet().forEach(name -> given().delete(LIST + "/{name}", name).then().statusCode(200));
        assertThat(properties()).isEmpty();
    }

    @Test
    void aProjectFileCanBeImportedWithoutItsForbiddenProperties() {
        // given a file with 30 Quarkus settings, an expression, an invalid value, and one that is too large
        StringBuilder file = new StringBuilder("shop:\n  url: http://localhost\n  home: ${user.home}/canary\n");
        file.append("  discount-percent: canary\n  large: canary").append("x".repeat(64 << 10)).append('\n');
        file.append("\"%dev,test\":\n  shop:\n    url: http://test\nquarkus:\n  log:\n    category:\n");
        for (int i = 0; i < 30; i++) {
            file.append("      \"org.acme.c").append(i).append("\": {level: CANARY}\n");
        }

        // when it is imported unchanged, then it is rejected with a complete list of the violations and the solution
        take("yaml", file.toString().replaceFirst("  large.*\n", "")).statusCode(422).body("violations", hasSize(32))
                .body("detail", containsString("skip=refused")).body(not(containsString("canary")));
        assertThat(properties()).isEmpty();

        // when the import skips them, then the others are imported, and the response lists the skipped ones without values
        for (boolean dryRun : new boolean[] { true, false }) {
            take("yaml", file.toString(), "skip", "refused", "dryRun", String.valueOf(dryRun)).statusCode(200)
                    .body("skipped", hasSize(33)).body("changes", hasSize(3))
                    .body("skipped.find { it.name == 'shop.home' }.reason", containsString("expression"))
                    .body("skipped.find { it.name == 'shop.discount-percent' }.reason", containsString("Shop"))
                    .body("skipped.find { it.name == 'shop.large' }.reason", containsString("limits.value-size"))
                    .body("skipped.find { it.name.contains('org.acme.c0') }.reason", containsString("log level"))
                    .body(not(containsString("canary"))).body(not(containsString("CANARY")));
        }
        assertThat(properties()).isEqualTo(Map.of("shop.url", "http://localhost", "%dev.shop.url", "http://test",
                "%test.shop.url", "http://test"));
    }

    @Test
    void invalidNamesAreListedWithTheOtherViolations() {
        String file = "a*b=1\nquarkus.http.port=1\nok=1\n";
        take("properties", file).statusCode(400).body("violations.field", contains("a*b", "quarkus.http.port"));
        take("properties", file, "skip", "refused").statusCode(200).body("skipped.name", contains("a*b", "quarkus.http.port"));
        take("properties", file, "skip", "all").statusCode(400);
        assertThat(properties()).isEqualTo(Map.of("ok", "1"));
    }

    @Test
    void aRepetitionListsTheSameSkippedProperties() {
        RequestSpecification once = body("properties", "once=1\nquarkus.a=1".getBytes(StandardCharsets.UTF_8))
                .queryParam("skip", "refused").header("If-Match", given().get(LIST).header("ETag"))
                .header("Idempotency-Key", "skipping");
        String first = given().spec(once).post(IMPORT).then().statusCode(200).body("skipped", hasSize(1)).extract().asString();
        given().spec(once).post(IMPORT).then().statusCode(200).body(equalTo(first));
    }

    /** {@code curl} may send an empty body for a mistyped {@code @file}, and a failed export leaves an empty file. */
    @ParameterizedTest
    @ValueSource(strings = { "", "\n \n", "# shop.a=1\n", "#a\n---\n# b\n...\n", "shop:\n#  a: 1\n", "\ufeff" })
    void anEmptyFileRemovesNothing(String file) {
        take("properties", "shop.a=1").statusCode(200);
        for (String format : List.of("yaml", "properties", "json")) {
            if (format.equals("yaml") || !file.matches("(?s).*(:|---).*")) {
                take(format, file, "mode", "replace").statusCode(400).body("detail",
                        anyOf(containsString("empty"), containsString("no property"), containsString("JSON")));
            }
        }
        assertThat(properties()).isEqualTo(Map.of("shop.a", "1"));

        // but a file that is empty on purpose is accepted
        take("yaml", "{}").statusCode(200).body("changes", empty());
        take("yaml", "{}", "mode", "replace").statusCode(200).body("changes.name", contains("shop.a"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            // a shorter list, in each format
            "yaml | h: {hosts: [good, bad]} | yaml | h: {hosts: [good]} | h.hosts[0]=good",
            "yaml | h: {hosts: [good, bad]} | json | {\"h\": {\"hosts\": [\"good\"]}} | h.hosts[0]=good",
            "yaml | h: {hosts: [good, bad]} | properties | h.hosts[0]=good | h.hosts[0]=good",
            // another form of it
            "yaml | h: {hosts: [good, bad]} | properties | h.hosts=good | h.hosts=good",
            "properties | h.hosts=good,bad | yaml | h: {hosts: [good]} | h.hosts[0]=good",
            // an empty one
            "yaml | h: {hosts: [good, bad]} | yaml | h: {hosts: []} | h.hosts=",
            "yaml | h: {hosts: [good, bad]} | json | {\"h\": {\"hosts\": []}} | h.hosts=",
            // of mappings, where other lists and secrets are kept
            "yaml | h: {users: [{name: a, nick.name: b}, {name: c, age: 1}], other: d} | yaml | h: {users: [{name: e}]} | h.other=d h.users[0].name=e",
            "yaml | h: {users: [{name: a, password: b}], x: 1} | yaml | h: {users: [{name: a}], x: 2} | h.users[0].name=a h.users[0].password=null h.x=2",
            // with the secrets of a removed element
            "yaml | h: {tokens: [a, b]} | yaml | h: {tokens: [a]} | h.tokens[0]=null",
            "yaml | h: {users: [{name: a, password: b}, {name: c, password: d}]} | yaml | h: {users: [{name: c, password: d}]} | h.users[0].name=c h.users[0].password=null",
            // names that only look like another form of the list
            "yaml | h: {servers: 2} | yaml | h: {servers: [{host: a}]} | h.servers=2 h.servers[0].host=a",
            // a list for a profile is a different list
            "yaml | h: {hosts: [good, bad]} | yaml | \"%dev\": {h: {hosts: [dev]}} | %dev.h.hosts[0]=dev h.hosts[0]=good h.hosts[1]=bad" })
    void aListInAFileIsTheWholeList(String format, String before, String nextFormat, String next, String after) {
        take(format, before).statusCode(200);
        take(nextFormat, next).statusCode(200);
        assertThat(properties().entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()))
                .containsExactly(after.split(" "));
    }

    @Test
    void anElementNeverGetsTheSecretOfAnother() {
        // given users with passwords, and a file without the first user
        take("yaml", "users: [{name: alice, password: pa}, {name: bob, password: pb}]").statusCode(200);
        String without = "users: [{name: bob, password: }]\nother: 1";

        // when the file has no password for the other user, then the list is unchanged
        take("yaml", without).statusCode(422).body("violations.field", contains("users[0].password"));
        take("yaml", without, "skip", "refused").statusCode(200).body("changes.name", contains("other"))
                .body("skipped.name", contains("users[0].password", "users[0].name"));
        assertThat(properties()).containsEntry("users[0].name", "alice").containsEntry("users[1].name", "bob");
    }

    @Test
    void aListIsImportedWholeOrNotAtAll() {
        take("yaml", "allow: [good, bad, worse]").statusCode(200);
        take("yaml", "allow: [better, '${OTHER}']\nother: 1", "skip", "refused").statusCode(200)
                .body("changes.name", contains("other"))
                .body("skipped.name", contains("allow[1]", "allow[0]"));
        assertThat(properties()).isEqualTo(Map.of("allow[0]", "good", "allow[1]", "bad", "allow[2]", "worse", "other", "1"));
    }

    /** As properties, nested YAML would become names without their path. */
    @Test
    void yamlThatIsSentAsPropertiesIsRejected() {
        for (String file : List.of("shop:\n  url: a\n", "a: 1\nshop:\n\n  # b\n  tags:\n    - x\n", "shop: \r\n\turl: a\r\n")) {
            take("properties", file, "skip", "refused").statusCode(400).body("detail", containsString("application/yaml"));
        }
        take("properties", "a:\nb: 1\n  c = 2\n").statusCode(200);
        assertThat(properties()).isEqualTo(Map.of("a", "", "b", "1", "c", "2"));
    }

    @Test
    void anExportHasTheCurrentFormOfAList() {
        // given a list that was imported by element and then written as one value
        take("yaml", "tags: [a, b]").statusCode(200);
        given().contentType("text/plain").body("c").put(LIST + "/tags").then().statusCode(201);
        given().contentType("application/json").body("{\"value\": \"a\\u0000b\"}").put(LIST + "/nul").then().statusCode(201);

        for (String format : List.of("properties", "yaml", "json")) {
            // when it is exported and imported again
            byte[] export = given().queryParam("format", format).get("/raft-config/v1/export").asByteArray();
            removeAll();
            take(format, export).statusCode(200);

            // then it still has that value
            assertThat(properties()).as(format).isEqualTo(Map.of("tags", "c", "nul", "a\0b"));
        }
    }

    @Test
    void aNameThatIsTooLongIsRejectedOrSkipped() {
        String file = "shop.town=Ulm\na[1]=1\na" + "[0]".repeat(20_000) + "=1";

        take("properties", file).statusCode(400).body("violations.code", contains("name-too-long"));

        Imports.file("properties", file).post(Imports.IMPORT + "?skip=refused").then().statusCode(200)
                .body("changes.name", contains("shop.town"))
                .body("skipped.code", contains("name-too-long", "list-not-importable"));
    }

    @Test
    void readsFilesInAnyEncoding() throws Exception {
        Map<String, String> files = Map.of("properties", "a.text=Gr\u00fc\u00dfe\r\n", "yaml",
                "a:\r\n  text: Gr\u00fc\u00dfe\r\n",
                "json", "{\"a\": {\"text\": \"Gr\u00fc\u00dfe\"}}");
        for (Map.Entry<String, String> file : files.entrySet()) {
            String format = file.getKey();
            for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE")) {
                // with a byte order mark, as editors on Windows and PowerShell write it
                ByteArrayOutputStream marked = new ByteArrayOutputStream();
                marked.write("\ufeff".getBytes(Charset.forName(charset)));
                marked.write(file.getValue().getBytes(Charset.forName(charset)));
                assertRead(body(format, marked.toByteArray()));
                assertRead(body(format, marked.toByteArray()).contentType(type(format) + ";charset=ISO-8859-1"));
            }
            // in the encoding that the request names
            for (String charset : List.of("ISO-8859-1", "windows-1252", "UTF-16")) {
                assertRead(body(format, file.getValue().getBytes(Charset.forName(charset)))
                        .contentType(type(format) + ";charset=" + charset));
            }
            // in another encoding
            take(format, file.getValue().getBytes(StandardCharsets.ISO_8859_1)).statusCode(400)
                    .body("detail", containsString("not valid UTF-8 text")).body("detail", containsString("charset="));
            take(format, file.getValue().replaceAll("\u00fc\u00df", "").getBytes(StandardCharsets.UTF_16LE)).statusCode(400)
                    .body("detail", containsString("UTF-16"));
        }
    }

    /** Many old files have such comments. */
    @Test
    void aCommentInAnotherEncodingIsRejectedWithItsLineUnlessThatIsDeclared() {
        for (String format : List.of("properties", "yaml")) {
            byte[] file = ((format.equals("yaml") ? "a: 1" : "a=1") + "\n\n# Gr\u00fc\u00dfe\n#\n")
                    .getBytes(StandardCharsets.ISO_8859_1);
            take(format, file).statusCode(400).body("detail", containsString("not valid UTF-8 text: see line 3"));

            given().spec(body(format, file).contentType(type(format) + ";charset=ISO-8859-1")).header("If-Match", "*")
                    .post(IMPORT).then().statusCode(200);
            assertThat(properties()).isEqualTo(Map.of("a", "1"));
            given().delete(LIST + "/a").then().statusCode(200);
        }
    }

    private void assertRead(RequestSpecification file) {
        given().spec(file).header("If-Match", "*").post(IMPORT).then().statusCode(200);
        assertThat(properties()).isEqualTo(Map.of("a.text", "Gr\u00fc\u00dfe"));
        given().delete(LIST + "/a.text").then().statusCode(200);
    }

    @Test
    void aSingleValueIsDecodedInTheSameWay() {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            given().spec(body("properties", "\ufeffGr\u00fc\u00dfe".getBytes(charset))).put(LIST + "/a").then()
                    .body("value",
                            equalTo("Gr\u00fc\u00dfe"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "client/mp-rest/url", "routes.\"/api/orders\"", "labels.\"app.kubernetes.io/name\"", "a/history",
            "properties/a", "v1/properties/x", "a/", "/", "labels.Content Type", "a+b", "a.\"100%25\"" })
    void aNameMayHaveASlash(String name) {
        // when it is encoded, then every operation on a property accepts it
        given().contentType("text/plain").body("1").put(LIST + "/{name}", name).then().statusCode(201).body("name",
                equalTo(name));
        given().get(LIST + "/{name}", name).then().statusCode(200).body("name", equalTo(name)).body("value", equalTo("1"));
        given().get(LIST + "/{name}/history", name).then().statusCode(200).body("name", equalTo(name));
        given().head(LIST + "/{name}", name).then().statusCode(200);
        given().post(LIST + "/{name}", name).then().statusCode(405).header("Allow", "GET, HEAD, PUT, DELETE");
        assertThat(properties()).containsOnlyKeys(name);
        given().delete(LIST + "/{name}", name).then().statusCode(200);
        given().get(LIST + "/{name}", name).then().statusCode(404);
    }

    @Test
    void aSlashDoesNotGiveAccessToProtectedNames() {
        for (String name : List.of("quarkus.http.\"a/b\"", "quarkus.log/level", "client/mp-rest/hostnameVerifier",
                "%prod.client/mp-rest/trustStore")) {
            given().contentType("text/plain").body("1").put(LIST + "/{name}", name).then().statusCode(422);
        }
        // and a slash that is not encoded is part of the path
        given().contentType("text/plain").body("1").put(LIST + "/client/mp-rest/url").then().statusCode(404);
    }

    /** In files for Quarkus, two dollars stand for one. */
    @Test
    void twoDollarsStandForOneAsInQuarkus() {
        take("properties", "a=pa$$word\nb=$5\nc=pa\\\\$word").statusCode(200);
        assertThat(properties()).isEqualTo(Map.of("a", "pa$word", "b", "$5", "c", "pa$word"));
        take("yaml", "a: 'x$$y'").statusCode(200);
        assertThat(properties()).containsEntry("a", "x$y");
        take("json", "{\"a\": \"x$$y\"}").statusCode(200);
        assertThat(properties()).containsEntry("a", "x$$y");
    }

    private static ValidatableResponse take(String format, String file, String... parameters) {
        RequestSpecification request = body(format, file.getBytes(StandardCharsets.UTF_8)).header("If-Match", "*");
        for (int i = 0; i < parameters.length; i += 2) {
            request.queryParam(parameters[i], parameters[i + 1]);
        }
        return request.post(IMPORT).then();
    }

    private static ValidatableResponse take(String format, byte[] file) {
        return body(format, file).header("If-Match", "*").post(IMPORT).then();
    }

    /** All properties in the store, by name. */
    private static Map<String, String> properties() {
        Map<String, String> values = new TreeMap<>();
        List<Map<String, String>> list = given().queryParam("limit", 1000).get(LIST).jsonPath().getList("properties");
        list.forEach(it -> values.put(it.get("name"), it.get("value")));
        return values;
    }
}
