package io.quarkiverse.raftconfig.it.live;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static io.quarkiverse.raftconfig.it.live.LiveApplication.soon;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.http.Api;
import io.quarkus.test.junit.QuarkusTest;

/** The settings of Quarkus that a member takes from its store, although it has no name and has opened nothing. */
@QuarkusTest
class TunedSettingsTest {

    @Inject
    Config config;

    @AfterEach
    void removeValues() {
        API.removeAll("quarkus.");
    }

    @ParameterizedTest
    @CsvSource({ "quarkus.datasource.jdbc.initial-size, 2", "quarkus.datasource.\"archive\".jdbc.max-lifetime, 5M",
            "quarkus.transaction-manager.default-transaction-timeout, 20s", "quarkus.rest-client.max-chunk-size, 16K",
            "quarkus.rest-client.stock.connection-pool-size, 7", "quarkus.http.access-log.enabled, true" })
    void aSettingThatTunesIsStoredForTheNextStart(String name, String value) {
        assertThat(API.put(name, value).expect(201).json().path("effect").asText()).isEqualTo("restart");

        assertThat(config.getValue(name, String.class)).isEqualTo(value);
        assertThat(API.restartPending()).contains(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { "quarkus.datasource.jdbc.max-lifetime | soon | must be",
            "quarkus.rest-client.max-chunk-size | large | must be", "quarkus.http.access-log.enabled | ture | true or false",
            "quarkus.datasource.archive.jdbc.max-lifetime | 5M | with quotes",
            "quarkus.datasource.jdbc.max-liftime | 5M | Did you mean quarkus.datasource.jdbc.max-lifetime?" })
    void itIsCheckedFirst(String name, String value, String reason) {
        assertThat(API.put(name, value).expect(422).body()).contains(reason);
    }

    @Test
    void itCanBeTemporary() {
        String name = "quarkus.http.access-log.enabled";

        API.put(name, "?until=2s", "true").expect(201);

        soon().until(() -> API.get(Api.pathOf(name)).status() == 404);
        soon().untilAsserted(() -> assertThat(API.restartPending()).doesNotContain(name));
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.datasource.jdbc.url", "quarkus.datasource.jdbc.new-connection-sql", "quarkus.http.port",
            "quarkus.datasource.active", "quarkus.rest-client.max-redirects", "quarkus.rest-client.logging.scope",
            "quarkus.http.access-log.pattern", "quarkus.http.cors.access-control-max-age", "kafka.linger.ms" })
    void whatCanDoMoreThanTuneMustBeOpened(String name) {
        assertRejected(name, "protected-setting", "quarkus.raft-config.open");
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.http.limits.max-body-size", "quarkus.http.idle-timeout", "quarkus.shutdown.timeout",
            "quarkus.management.limits.max-connections", "quarkus.thread-pool.max-threads", "quarkus.vertx.worker-pool-size" })
    void whatCanCutOffTheStoreMustBeOpened(String name) {
        assertRejected(name, "protected-setting", "quarkus.raft-config.open");
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.datasource.db-kind", "quarkus.datasource.\"archive\".jdbc.driver",
            "quarkus.http.root-path", "quarkus.application.name", "quarkus.native.resources.includes[0]" })
    void whatTheBuildFixesNeedsAnotherBuild(String name) {
        assertRejected(name, "fixed-by-build", "build the application again");
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.raft-config.election-timeout", "quarkus.http.auth.form.timeout",
            "quarkus.tls.reload-period", "quarkus.log.file.rotation.max-backup-index" })
    void securityAndTheStoreItselfCannotBeOpened(String name) {
        assertRejected(name, "protected", "can't be opened");
    }

    private static void assertRejected(String name, String code, String way) {
        JsonNode violation = API.put(name, "1").expect(422).json().at("/violations/0");

        assertThat(violation.path("code").asText()).isEqualTo(code);
        assertThat(violation.path("message").asText()).contains(way);
    }
}
