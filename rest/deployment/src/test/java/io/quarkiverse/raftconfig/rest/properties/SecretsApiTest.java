package io.quarkiverse.raftconfig.rest.properties;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasLength;
import static org.hamcrest.Matchers.nullValue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkus.test.QuarkusUnitTest;

/** With a key, secrets are in clear text only in the application, and not in responses, files or logs. */
class SecretsApiTest {
    private static final String API = "/raft-config/v1/";
    private static final String KEY = "canary-0123456789-abcdefghijklmnop";
    private static final Path DIRECTORY = newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.log.min-level", "TRACE")
            .overrideRuntimeConfigKey("quarkus.log.category.\"io.quarkiverse\".level", "TRACE")
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString())
            .overrideRuntimeConfigKey("quarkus.raft-config.secrets.key", KEY)
            .setLogRecordPredicate(record -> true)
            .assertLogRecords(records -> assertThat(records).isNotEmpty().noneMatch(record -> (record.getMessage()
                    + List.of(record.getParameters() == null ? new Object[0] : record.getParameters())).contains("canary-")));

    @Inject
    ConfigStore store;

    /** One test, because a cluster can only be restored once. */
    @Test
    void onlyTheApplicationHasTheSecretInClearText() throws IOException {
        // given a cluster that was restored from a backup with a secret in clear text
        given().contentType("application/octet-stream").body(backup("db.password", "canary-before")).post(API + "restore")
                .then()
                .statusCode(200);
        given().get(API + "status").then().body("secrets.key", hasLength(8)).body("secrets.unprotected", equalTo(1))
                .body("secrets.missingKeys", empty()).body("secrets.problem", nullValue());

        // when another secret is written, then the application reads both
        given().contentType("text/plain").header("Idempotency-Key", "1").body("canary-after").put(API + "properties/api.token")
                .then().statusCode(201);
        assertThat(store.get("api.token")).get().extracting(Property::value).isEqualTo("canary-after");
        assertThat(ConfigProvider.getConfig().getValue("api.token", String.class)).isEqualTo("canary-after");
        assertThat(ConfigProvider.getConfig().getValue("db.password", String.class)).isEqualTo("canary-before");

        // and no response and no file has the new one
        assertThat(filesWith("canary-after")).isEmpty();
        for (String path : List.of("properties", "properties/api.token", "properties/api.token/history", "revisions",
                "revisions/2",
                "diff?from=0", "export", "export?format=yaml", "backup", "status", "schema")) {
            byte[] answer = given().urlEncodingEnabled(false).get(API + path).asByteArray();
            assertThat(text(answer)).as(path).isNotEmpty().doesNotContain("canary-after", KEY)
                    .satisfies(it -> assertThat(path.equals("backup") || !it.contains("{encrypted:")).isTrue());
        }

        // when the stored secrets are encrypted
        given().contentType("application/json").body("{}").post(API + "secrets/encrypt").then().statusCode(200)
                .body("encrypted", equalTo(1)).body("revision", equalTo(3));

        // then no file and no backup has the old one, and the application still reads it
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(filesWith("canary-")).isEmpty());
        assertThat(text(given().get(API + "backup").asByteArray())).doesNotContain("canary-");
        assertThat(ConfigProvider.getConfig().getValue("db.password", String.class)).isEqualTo("canary-before");
        given().get(API + "status").then().body("secrets.unprotected", equalTo(0));

        // and it can be repeated
        given().contentType("application/json").body("{}").post(API + "secrets/encrypt").then().statusCode(200)
                .body("encrypted", equalTo(0)).body("revision", equalTo(3));

        // and a value that looks encrypted is rejected
        given().contentType("text/plain").body("${encrypted:1:00000000:AAAA}").put(API + "properties/shop.name").then()
                .statusCode(422);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static List<String> filesWith(String text) throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.filter(Files::isRegularFile).filter(it -> has(it, text)).map(it -> it.getFileName().toString())
                    .toList();
        }
    }

    private static boolean has(Path file, String text) {
        try {
            return text(Files.readAllBytes(file)).contains(text);
        } catch (IOException e) {
            // The file was removed in the meantime.
            return false;
        }
    }

    private static byte[] backup(String name, String value) {
        ConfigState state = new ConfigState();
        state.apply(1, CommandCodec.encode(new Transaction(new Transaction.Stamp(1_000, 10, Long.MAX_VALUE), "ann", null, null,
                List.of(new Transaction.Change(name, value, Expectation.none())))));
        state.publish();
        return Backup.of(state.published(), "cafe", "other", 2_000).toBytes();
    }

    private static Path newDirectory() {
        try {
            Files.createDirectories(Path.of("target"));
            return Files.createTempDirectory(Path.of("target"), "secrets-").toAbsolutePath();
        } catch (IOException e) {
            throw new IllegalStateException("there is no place for the test", e);
        }
    }
}
