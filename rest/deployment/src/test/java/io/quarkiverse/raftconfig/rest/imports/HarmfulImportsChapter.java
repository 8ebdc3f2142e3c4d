package io.quarkiverse.raftconfig.rest.imports;

import static io.quarkiverse.raftconfig.rest.imports.Imports.IMPORT;
import static io.quarkiverse.raftconfig.rest.imports.Imports.file;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.not;

import java.util.List;
import java.util.Map;

import jakarta.inject.Inject;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.rest.PlainApplicationTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** Files that would empty the store, wipe a secret, or give values to the wrong profile. */
@Chapter(of = PlainApplicationTest.class)
public class HarmfulImportsChapter {
    private static final Map<String, String> STORED = Map.of("shop.name", "Cups", "shop.town", "Ulm", "shop.token", "canary");
    private static final List<String> FORMATS = List.of("properties", "yaml", "json");

    @Inject
    ConfigStore store;

    @Inject
    Banks banks;

    /** A map whose elements have two parts. */
    @ConfigMapping(prefix = "banks")
    public interface Banks {
        /** By name. */
        Map<String, Bank> all();

        /** One element. */
        interface Bank {
            /** One part. */
            @WithDefault("none")
            String url();

            /** The other part. */
            @WithDefault("none")
            String user();
        }
    }

    @BeforeEach
    void reset() {
        store.list("").forEach(it -> store.delete(it.name()));
        store.apply(Changes.put(STORED));
    }

    @Test
    void theErrorOfAnExportReplacesNothing() {
        // given an export that has failed
        String error = given().get("/raft-config/v1/export?format=json&revision=999999").then().statusCode(404).extract()
                .asString();

        // when its response is imported, then it is rejected in every format
        for (String format : FORMATS) {
            file(format, error).post(IMPORT + "?mode=replace&skip=refused").then().statusCode(400).body("detail",
                    containsString("error response"));
        }
        assertThat(Imports.values(store)).isEqualTo(STORED);
    }

    @ParameterizedTest
    @ValueSource(strings = { "<html>\n<body>502 Bad Gateway</body>\nserver: nginx\n</html>", "no healthy upstream",
            "Error: timeout", "{\"error\": {\"code\": 403, \"message\": \"Denied\"}}",
            "{\"errors\": [\"permission denied\"]}", "{\"detail\": \"Not Found\"}", "RBAC: access denied",
            "{\"code\": \"NotFound\", \"message\": \"x\", \"request_id\": \"1\"}",
            "Forbidden", "404: Not Found", "{\"message\": \"Forbidden\"}", "{\"error\": \"invalid_token\"}",
            "{\"timestamp\": 1, \"status\": 500, \"error\": \"Internal Server Error\", \"path\": \"/\"}",
            "{\"details\": \"Error id 1\", \"stack\": \"\"}", "{\"revision\": 3, \"properties\": [{\"name\": \"a\"}]}",
            "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n",
            "a.b: 1\n<<<<<<< HEAD\nshop.name: A\n=======\nshop.name: B\n>>>>>>> other\n",
            "{\"a\": \"ENC[AES256_GCM,data:x]\", \"sops\": {\"mac\": \"ENC[x]\", \"version\": \"3.9.0\"}}" })
    void whatIsNotConfigurationIsRejected(String text) {
        for (String format : FORMATS) {
            file(format, text).post(IMPORT + "?mode=replace&skip=refused").then().statusCode(400);
        }
        assertThat(Imports.values(store)).isEqualTo(STORED);
    }

    @Test
    void propertiesMayHaveTheNamesOfAnError() {
        file("yaml", "title: Shop\nstatus: open\ntype: a").post(IMPORT).then().statusCode(200);
        file("json", "{\"message\": \"Hello\"}").post(IMPORT).then().statusCode(200);
        file("properties", "error.code=500\nerror.message=Sorry\nshop.town=Ulm").post(IMPORT).then().statusCode(200);
        file("properties", "error.code=503\nerror.message=Back soon").post(IMPORT).then().statusCode(200);
        file("yaml", "title: Shop\ncode: 450\nshop.town: Ulm").post(IMPORT).then().statusCode(200);
        file("properties", "orders.key={cipher}abc").post(IMPORT).then().statusCode(200);
        file("properties", "shop.name Saucers").post(IMPORT).then().statusCode(200);
        assertThat(Imports.values(store)).containsKeys("title", "status", "type", "message").containsEntry("shop.name",
                "Saucers");
    }

    @Test
    void aFileOfWhichNothingIsLeftIsRejected() {
        file("properties", "quarkus.http.port=1\nshop.home=${HOME}\nshop.token=")
                .post(IMPORT + "?mode=replace&skip=refused").then().statusCode(422)
                .body("violations.field", contains("body", "quarkus.http.port", "shop.home"));
        file("properties", "shop.token=").post(IMPORT + "?mode=replace").then().statusCode(422);
        assertThat(Imports.values(store)).isEqualTo(STORED);

        // but a file that is empty on purpose removes all except secrets
        file("json", "{}").post(IMPORT + "?mode=replace&skip=refused").then().statusCode(200);
        assertThat(Imports.values(store)).containsOnlyKeys("shop.token");
    }

    @Test
    void aReplaceRemovesNoMoreThanItsCallerAllows() {
        file("properties", "other=1").post(IMPORT + "?mode=replace&maxRemovals=1").then().statusCode(422)
                .body("detail", containsString("would remove 2: shop.name, shop.town"));
        file("properties", "other=1").post(IMPORT + "?mode=replace&maxRemovals=-1").then().statusCode(400);
        assertThat(Imports.values(store)).isEqualTo(STORED);

        file("properties", "other=1").post(IMPORT + "?mode=replace&maxRemovals=2").then().statusCode(200);
        assertThat(Imports.values(store)).containsOnlyKeys("other", "shop.token");
    }

    @Test
    void theConfigMapsOfAListAreImported() {
        // given what kubectl prints for a namespace
        String list = """
                apiVersion: v1
                items:
                - {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt}, data: {ca.crt: certificate}}
                - {apiVersion: v1, kind: ConfigMap, metadata: {name: empty}}
                - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {map.a: "1"}}
                - {apiVersion: v1, kind: ConfigMap, metadata: {name: b}, data: {application.properties: map.b=2}}
                kind: List
                metadata: {resourceVersion: ""}
                """;

        // then a list with other objects, with two values of one name, or without items is rejected
        for (String other : List.of(list.replace("ConfigMap, metadata: {name: a}", "Secret, metadata: {name: a}"),
                list.replace("map.b", "map.a"), list.replaceAll("(?s)items:.*kind: List", "items: []\nkind: List"))) {
            file("yaml", other).post(IMPORT + "?mode=replace").then().statusCode(400);
        }

        // and of this one, the data of the application is imported
        file("yaml", list).post(IMPORT).then().statusCode(200).body("changes.name", contains("map.a", "map.b"));
        file("json",
                """
                        {"apiVersion": "v1", "kind": "ConfigMapList", "items": [{"metadata": {"name": "c"}, "data": {"map.c": "3"}}]}""")
                .post(IMPORT).then().statusCode(200).body("changes.name", contains("map.c"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = { "properties | shop.token=", "properties | shop.token=\"\"",
            "properties | shop.token=********", "yaml | shop: {token: ''}",
            "json | {\"shop.token\": \" \"}" })
    void anEmptySecretKeepsTheStoredOne(String format, String text) {
        file(format, text).post(IMPORT).then().statusCode(200).body("changes", empty());
        assertThat(Imports.values(store)).isEqualTo(STORED);
    }

    @ParameterizedTest
    @ValueSource(strings = { "ENC[AES256_GCM,data:abc=,type:str]", "{cipher}abc", "ENC(abc)", "\"ENC[abc]\"",
            "$ANSIBLE_VAULT;1.1;abc" })
    void whatAnotherToolHasEncryptedOverwritesNothing(String value) {
        Map<String, String> files = Map.of("properties", "shop.name=Cups\nshop.token=%s", "yaml",
                "shop: {name: Cups, token: '%s'}", "json", "{\"shop.name\": \"Cups\", \"shop.token\": \"%s\"}");
        files.forEach((format, text) -> {
            file(format, text.formatted(format.equals("json") ? value.replace("\"", "\\\"") : value)).post(IMPORT).then()
                    .statusCode(422)
                    .body("detail", containsString("Decrypt the file")).body(not(containsString("abc")));
            file(format, text.formatted(format.equals("json") ? value.replace("\"", "\\\"") : value))
                    .post(IMPORT + "?skip=refused").then().statusCode(200)
                    .body("skipped.name", contains("shop.token"));
        });
        assertThat(Imports.values(store)).isEqualTo(STORED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', value = {
            "yaml; db: prod~---~db: mine~spring: {config: {activate: {on-profile: dev}}}; %dev.db",
            "yaml; db: prod~---~spring.config.activate.on-profile: dev | qa~db: mine; %dev.db %qa.db",
            "yaml; db: prod~---~spring: {config.activate.onProfile: [dev, qa]}~db: mine; %dev.db %qa.db",
            "yaml; spring: {profiles: dev}~db: mine~---~db: prod; %dev.db",
            "yaml; db: prod~---~spring.config.activate.on-profile: dev,qa~'%dev': {db: mine}; %dev.db",
            "properties; db=prod~#---~spring.config.activate.on-profile=dev,qa~db=mine; %dev.db %qa.db" })
    void aDocumentOfSpringIsOnlyForItsProfiles(String format, String lines, String names) {
        file(format, lines.replace('~', '\n')).post(IMPORT + "?mode=replace").then().statusCode(200);

        Map<String, String> values = Imports.values(store);
        assertThat(values.remove("db")).isEqualTo("prod");
        assertThat(values.remove("shop.token")).isEqualTo("canary");
        assertThat(values).containsOnlyKeys(names.split(" ")).doesNotContainValue("prod");
    }

    @Test
    void aLaterDocumentOfSpringOverridesAnEarlierOneForAProfile() {
        file("yaml", """
                spring.config.activate.on-profile: dev,qa
                db: mine
                hosts: [a, b]
                ports: [1, 2]
                ---
                db: prod
                hosts: [c]
                ---
                spring.config.activate.on-profile: qa
                ports: [3]
                """).post(IMPORT + "?mode=replace").then().statusCode(200);

        assertThat(Imports.values(store))
                .isEqualTo(Map.of("db", "prod", "hosts[0]", "c", "%dev.ports[0]", "1", "%dev.ports[1]", "2",
                        "%qa.ports[0]", "3", "shop.token", "canary"));
    }

    @Test
    void aNameInADocumentOfSpringMayOnlyHaveAProfileOfThatDocument() {
        String document = "spring.config.activate.on-profile=dev\n";

        file("properties", document + "%prod.db=other").post(IMPORT).then().statusCode(400);
        file("properties", document + "%dev.db=mine\ndb=weaker").post(IMPORT).then().statusCode(200);

        assertThat(Imports.values(store)).containsEntry("%dev.db", "mine").hasSize(STORED.size() + 1);
    }

    @Test
    void aNameWithAProfileWinsInAndAfterItsDocument() {
        file("properties", """
                spring.config.activate.on-profile=dev,qa
                %dev,qa.db=mine
                db=weaker
                #---
                db=prod
                """).post(IMPORT).then().statusCode(200);

        assertThat(Imports.values(store)).containsAllEntriesOf(Map.of("%dev.db", "mine", "%qa.db", "mine", "db", "prod"));
    }

    @Test
    void otherConditionsOfSpringAreRejected() {
        for (String condition : List.of("on-profile: '!prod'", "on-profile: a & b", "on-profile: default",
                "on-cloud-platform: kubernetes")) {
            file("yaml", "db: prod\n---\ndb: mine\nspring.config.activate." + condition).post(IMPORT + "?skip=refused").then()
                    .statusCode(400).body("detail", containsString("list of profiles"));
        }
        // and a file for one profile does not replace the values of all
        file("json", "{\"spring.config.activate.on-profile\": \"dev\", \"db\": \"mine\"}").post(IMPORT + "?mode=replace").then()
                .statusCode(400);
        assertThat(Imports.values(store)).isEqualTo(STORED);
    }

    @Test
    void anExpressionForAnotherProfileLeavesOutOnlyWhatBelongsToThatProfile() {
        file("properties", """
                db.url=prod
                %dev.db.url=${URL}
                banks.all.one.url=prod
                %dev.banks.all.one.url=${URL}
                %dev.banks.all.one.user=me
                """).post(IMPORT + "?skip=refused").then().statusCode(200)
                .body("changes.name", contains("banks.all.one.url", "db.url"))
                .body("skipped.find { it.name == '%dev.banks.all.one.user' }.reason", containsString("%dev.banks.all.one.url"));
    }

    /** A stored value overrides the application's own file, whatever the profiles are. */
    @Test
    void aValueDoesNotReplaceTheExpressionForAnActiveProfile() {
        file("properties", "db.url=localhost\n%test.db.url=${URL}\ndb.url.timeout=1").post(IMPORT + "?skip=refused").then()
                .statusCode(200).body("changes.name", contains("db.url.timeout"))
                .body("skipped.find { it.name == 'db.url' }.reason", containsString("%test.db.url, which is for an active"));
    }
}
