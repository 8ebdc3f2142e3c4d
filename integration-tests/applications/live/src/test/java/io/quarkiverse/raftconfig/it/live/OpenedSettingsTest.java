package io.quarkiverse.raftconfig.it.live;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static io.quarkiverse.raftconfig.it.live.LiveApplication.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.stream.Stream;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logmanager.ExtHandler;
import org.jboss.logmanager.handlers.ConsoleHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.agroal.api.AgroalDataSource;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe;
import io.quarkiverse.raftconfig.it.http.Api;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.quarkiverse.raftconfig.runtime.extensions.CredentialsTrialProbe;
import io.quarkiverse.raftconfig.runtime.trial.ReadinessTrialProbe;
import io.quarkus.agroal.DataSource;
import io.quarkus.arc.Arc;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;

/** The application {@code shop} has opened some prefixes. */
@QuarkusTest
@TestProfile(OpenedSettingsTest.Opened.class)
class OpenedSettingsTest {

    @Inject
    Config config;
    @Inject
    @DataSource("ledger")
    AgroalDataSource ledger;
    @Inject
    @ConfigProperty(name = "quarkus.till.limit", defaultValue = "1")
    Supplier<Integer> limit;

    public static class Opened implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of("quarkus.raft-config.application", "shop",
                    "quarkus.raft-config.open", "quarkus.datasource,quarkus.http,kafka",
                    "quarkus.raft-config.names.protected", "!quarkus.till.*",
                    "quarkus.http.tcp-cork", "${till.cork:false}",
                    "quarkus.datasource.ledger.db-kind", "h2",
                    "quarkus.datasource.ledger.jdbc.url", "jdbc:h2:mem:${ledger.database:ledger};DB_CLOSE_DELAY=-1",
                    "quarkus.datasource.ledger.credentials-provider", "ledger",
                    "quarkus.datasource.ledger.credentials-provider-name", "raft-config");
        }
    }

    private static Reply put(String name, String value) {
        return API.put("%shop." + name, value);
    }

    @AfterEach
    void removeValues() {
        API.removeAll("quarkus.", "kafka", "ledger.");
    }

    @ParameterizedTest
    @CsvSource({ "quarkus.datasource.jdbc.url, jdbc:h2:mem:other", "quarkus.datasource.username, ann",
            "quarkus.datasource.\"archive\".jdbc.max-lifetime, 5M", "quarkus.http.idle-timeout, 7M", "kafka.acks, all" })
    void anOwnSettingIsStoredForTheNextStart(String name, String value) {
        assertThat(put(name, value).expect(201).json().path("effect").asText()).isEqualTo("restart");

        assertThat(config.getValue(name, String.class)).isEqualTo(value);
        assertThat(API.put(name, value).expect(200).json().path("name").asText()).isEqualTo("%shop." + name);
    }

    @Test
    void aChangedSettingWaitsForARestart() {
        put("quarkus.datasource.jdbc.url", "jdbc:h2:mem:other").expect(201);

        assertThat(API.restartPending()).contains("quarkus.datasource.jdbc.url");
    }

    @Test
    void aSettingCanBeTemporaryOrPlanned() {
        String name = "quarkus.http.read-timeout";
        String path = Api.pathOf("%shop." + name);
        API.send("PUT " + path + "?at=1h", "soon", "Content-Type", "text/plain").expect(422);

        API.send("PUT " + path + "?until=2s", "3M", "Content-Type", "text/plain").expect(201);

        soon().until(() -> API.get(path).status() == 404);
        soon().untilAsserted(() -> assertThat(API.restartPending()).doesNotContain(name));
    }

    @Test
    void aSettingCannotBeTried() {
        assertThat(API.put("%shop.kafka.acks", "?trial=10s", "all").expect(422).body())
                .contains("takes effect after a restart");
    }

    @Test
    void whatIsLiveStaysLive() {
        assertThat(put("quarkus.datasource.jdbc.max-size", "3").expect(201).json().path("effect").asText()).isEqualTo("live");
        assertThat(put("quarkus.datasource.\"archive\".jdbc.max-size", "2").json().path("effect").asText()).isEqualTo("live");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { "quarkus.datasource.db-kind | postgresql | is fixed by the build",
            "quarkus.datasource.jdbc.driver | a.B | is fixed by the build",
            "quarkus.http.root-path | /a | is fixed by the build",
            "quarkus.datasource.jdbc.urll | jdbc:h2:mem:a | Did you mean %shop.quarkus.datasource.jdbc.url?",
            "quarkus.rest-client.stok.url | http://a | Did you mean %shop.quarkus.rest-client.stock.url?",
            "quarkus.rest-client.warehouse.url | http://a | has no such client",
            "quarkus.datasource.jdbc.url | h2:mem:a | a JDBC driver",
            "quarkus.datasource.jdbc.url | jdbc:oracle:thin:@a | a JDBC driver",
            "quarkus.http.port | abc | must be", "quarkus.http.so-reuse-port | ture | true or false",
            "quarkus.datasource.archive.username | ann | with quotes" })
    void aSettingIsCheckedFirst(String name, String value, String reason) {
        assertThat(put(name, value).expect(422).body()).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.http.auth.basic", "quarkus.http.auth.permission.a.paths", "quarkus.http.\"auth\".basic",
            "quarkus.http.ssl.client-auth", "quarkus.http.ssl.certificate.files", "quarkus.http.tls-configuration-name",
            "quarkus.http.insecure-requests", "quarkus.http.proxy.trusted-proxies", "quarkus.http.cors.origins",
            "quarkus.datasource.jdbc.additional-jdbc-properties.sslmode", "kafka.sasl.jaas.config", "kafka.SASL.jaas.config",
            "kafka.security.protocol", "kafka.security_protocol", "kafka.\"ssl.keystore.location\"", "kafka.ssl_cipher_suites",
            "KAFKA_SASL_JAAS_CONFIG", "quarkus.raft-config.open", "quarkus.config.locations", "quarkus.profile" })
    void noSettingOfSecurityIsOpened(String name) {
        assertThat(put(name, "true").expect(422).body()).contains("is protected");
    }

    @Test
    void aNameToWhichABooleanRefersIsCheckedAsOne() {
        assertThat(put("till.cork", "ture").expect(422).body()).contains("true or false");
        API.put("%shop.till.cork", "?dryRun=true", "on").expect(200);
    }

    @Test
    void aUrlWithAPasswordIsASecret() {
        String url = "jdbc:h2:mem:other;USER=ann;PASSWORD=canary";

        Reply written = put("quarkus.datasource.jdbc.url", url).expect(201);

        assertThat(
                List.of(written, API.get("/properties"), API.get("/export"), API.get("/revisions"), API.effective(""))
                        .toString())
                .doesNotContain("canary");
        assertThat(config.getValue("quarkus.datasource.jdbc.url", String.class)).isEqualTo(url);
    }

    @Test
    void anOwnPropertyBelowQuarkusIsInTheSchema() {
        assertThat(put("quarkus.till.limit", "2").expect(201).json().path("effect").asText()).isEqualTo("live");
        assertThat(limit.get()).isEqualTo(2);

        JsonNode typo = put("quarkus.till.limt", "2").json();
        assertThat(typo.path("effect").asText()).isEqualTo("unused");
        assertThat(typo.path("didYouMean").asText()).isEqualTo("%shop.quarkus.till.limit");
    }

    @Test
    void theLevelOfAHandlerIsLoweredButNeverRaised() {
        Handler console = handlersBelow(Logger.getLogger("").getHandlers()).filter(ConsoleHandler.class::isInstance).findFirst()
                .orElseThrow();
        assertThat(console.getLevel().getName()).isEqualTo("INFO");

        assertThat(put("quarkus.log.console.level", "DEBUG").json().path("effect").asText()).isEqualTo("live");
        soon().until(() -> console.getLevel().getName(), "DEBUG"::equals);

        assertThat(put("quarkus.log.console.level", "ERROR").json().has("shadowedBy")).isTrue();
        soon().until(() -> console.getLevel().getName(), "INFO"::equals);
    }

    private static Stream<Handler> handlersBelow(Handler[] handlers) {
        return Arrays.stream(handlers).flatMap(it -> Stream.concat(Stream.of(it),
                it instanceof ExtHandler outer ? handlersBelow(outer.getHandlers()) : Stream.empty()));
    }

    @Test
    void aPasswordIsRotatedWhileEachRequestOpensAConnection() throws SQLException {
        // given two users that take turns
        execute("CREATE USER green PASSWORD 'second' ADMIN");
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicInteger served = new AtomicInteger();
        CompletableFuture<Void> requests = CompletableFuture.runAsync(() -> {
            while (!isOver.get()) {
                ledger.flush(AgroalDataSource.FlushMode.IDLE);
                user();
                served.incrementAndGet();
            }
        });

        try {
            // when the other user is stored, and the first one loses its password
            JsonNode written = API
                    .patch("?application=shop&await=applied", "{\"ledger.user\": \"green\", \"ledger.password\": \"second\"}")
                    .expect(200).json();
            assertThat(written.findValuesAsText("effect")).containsOnly("live");
            soon().until(this::user, "GREEN"::equals);
            int before = served.get();
            soon().until(() -> requests.isDone() || served.get() > before + 1);
            execute("ALTER USER blue SET PASSWORD 'third'");
            soon().until(() -> requests.isDone() || served.get() > before + 20);
        } finally {
            isOver.set(true);
        }

        // then no request has failed
        requests.join();
        execute("ALTER USER blue SET PASSWORD 'first'");
    }

    @Test
    void aLoginThatTheDatabaseRefusesIsRejected() throws SQLException {
        execute("CREATE USER pink PASSWORD 'right' ADMIN");

        assertThat(writeLogin("", "pink", "canary").expect(422).body())
                .contains("login-refused", "the data source ledger", "SQLSTATE 28000", "broken=accept")
                .doesNotContain("canary");
        writeLogin("&dryRun=true", "pink", "canary").expect(200);
        assertThat(writeLogin("", "pink", "right").expect(200).json().has("notRehearsed")).isFalse();
        assertThat(API.put("%shop.ledger.user", "nobody").expect(422).body()).contains("login-refused");
        API.put("%shop.ledger.user", "?broken=accept", "nobody").expect(200);
    }

    @Test
    void aLoginForANewUrlIsNotTriedOnTheOldOne() {
        // The test profile overrides a stored URL, so the write changes a part of it.
        JsonNode written = API.patch("?application=shop", """
                {"ledger.database": "moved",
                 "ledger.user": "mover", "ledger.password": "there"}""").expect(200).json();

        assertThat(written.at("/notRehearsed/0/message").asText()).contains("changes the URL");
    }

    @Test
    void aDatabaseThatTakesNoConnectionsIsReported() throws SQLException {
        execute("CREATE USER teal PASSWORD 'right' ADMIN");
        try (Connection only = ledger.getConnection(); Statement statement = only.createStatement()) {
            statement.execute("SET EXCLUSIVE 1");
            try {
                JsonNode written = writeLogin("", "teal", "right").expect(200).json();

                assertThat(written.at("/notRehearsed/0/message").asText()).contains("the data source ledger", "SQLSTATE 90135");
                assertThat(written.path("partlyChecked")).hasToString("[\"shop\"]");
            } finally {
                statement.execute("SET EXCLUSIVE 0");
            }
        }
    }

    @Test
    void aTrialOfCredentialsOpensANewConnection() throws SQLException {
        // given another user, and a pool that needs no new connection
        execute("CREATE USER red PASSWORD 'right' ADMIN");
        try (Connection old = ledger.getConnection()) {
            String user = old.getMetaData().getUserName();

            // when a wrong password or a wrong user is tried, then the trial fails
            for (Reply failed : List.of(tryCredentials("red", "canary"), tryCredentials("nobody", "right"))) {
                assertThat(failed.expect(422).body()).contains("can't connect to the data source ledger", "SQLSTATE 28000")
                        .doesNotContain("canary");
            }

            // and the right ones pass, while the pool keeps its connection
            tryCredentials("red", "right").expect(200);
            assertThat(old.isValid(10)).isTrue();
            assertThat(old.getMetaData().getUserName()).isEqualTo(user);
        }
    }

    @Test
    void aTrialLooksAtTheLoginFirstAndAtHealthChecksLast() {
        List<TrialHealthProbe> probes = Arc.container().select(TrialHealthProbe.class).stream().toList();

        assertThat(probes).first().isInstanceOf(CredentialsTrialProbe.class);
        assertThat(probes).last().isInstanceOf(ReadinessTrialProbe.class);
    }

    @Test
    void noConnectionKeepsALoginThatWasOnlyTried() throws SQLException {
        // given a pool that has connected during a trial
        execute("CREATE USER grey PASSWORD 'tried' ADMIN");
        execute("CREATE USER black PASSWORD 'written' ADMIN");
        var trial = CompletableFuture.supplyAsync(() -> tryCredentials("grey", "tried"));
        soon().until(() -> config.getOptionalValue("ledger.user", String.class).orElse(""), "grey"::equals);
        soon().until(Arc.container().select(CredentialsTrialProbe.class).get()::hasSeenWork);
        ledger.flush(AgroalDataSource.FlushMode.IDLE);
        soon().until(this::user, "GREY"::equals);

        // when the trial ends without its write
        API.patch("?application=shop", "{\"ledger.user\": \"black\", \"ledger.password\": \"written\"}").expect(200);
        trial.join().expect(412);

        // then
        soon().until(this::user, "BLACK"::equals);
    }

    /** Only the trial finds a wrong login. */
    private static Reply tryCredentials(String user, String password) {
        return writeLogin("&trial=10s&broken=accept", user, password);
    }

    private static Reply writeLogin(String options, String user, String password) {
        return API.patch("?application=shop" + options,
                "{\"ledger.user\": \"" + user + "\", \"ledger.password\": \"" + password + "\"}");
    }

    private String user() {
        try (Connection connection = ledger.getConnection()) {
            return connection.getMetaData().getUserName();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = ledger.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
