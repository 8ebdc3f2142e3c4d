package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

import com.fasterxml.jackson.databind.ObjectMapper;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * The check of a release says what the real start then does. The first version of the shop stores the values. The check gets
 * their export, and the real start their backup.
 */
@Tag("processes")
class ReleaseCheckIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(ReleaseCheckIT.class);
    private static final Path NEXT = Path.of(ThreeReplicas.required("cluster.next-version"));
    /** Has jobs, Fault Tolerance, and code that calls {@code Config}. */
    private static final Path LIVE = Path.of(ThreeReplicas.required("cluster.live"));
    private static final Map<String, String> KEY = Map.of("QUARKUS_RAFT_CONFIG_SECRETS_KEY", Cluster.secret());
    private static final Replica STORE = new Replica("store", Ports.free(), DIRECTORY.resolve("store"), ThreeReplicas.jar(),
            LongLimits.JVM, KEY);
    private static final String FEE = "catalog.fees.express.";
    private static final String OFFICE = "io.quarkiverse.raftconfig.it.shop.TaxOffice";
    private static final int WOULD_FAIL = 5;

    /** Of both the check and the real start. */
    private final Map<String, String> variables = new HashMap<>();
    private Path directory = DIRECTORY;
    private Path release = NEXT;

    @BeforeAll
    static void startTheFirstVersion() {
        Cluster.delete(DIRECTORY);
        STORE.start();
        STORE.awaitReady(Cluster.START_TIMEOUT);
    }

    @AfterAll
    static void stop() {
        STORE.close();
    }

    @BeforeEach
    void removeAllValues(TestInfo test) {
        STORE.api().removeAll("");
        directory = DIRECTORY.resolve(test.getTestMethod().orElseThrow().getName());
    }

    @Test
    void anAddedPropertyIsMissing() throws IOException {
        store(Map.of(FEE + "percent", "5", FEE + "label", "Express"));

        assertThat(check(WOULD_FAIL)).contains("Missing:\n  " + FEE + "tax-code is required by").doesNotContain("Invalid");
        assertThat(logOfFailedStart()).contains(FEE + "tax-code is required");
    }

    @Test
    void aValueDoesNotFitItsNewType() throws IOException {
        store(Map.of("tax.months", "quarterly"));

        assertThat(check(WOULD_FAIL)).contains("Invalid:\n  tax.months (stored) must be", OFFICE + "#months declares int")
                .doesNotContain("quarterly");
        assertThat(logOfFailedStart()).contains("It can't use the stored value of tax.months.");
    }

    @Test
    void aValueBreaksATighterConstraint() throws IOException {
        store(Map.of("tax.months", "20"));

        assertThat(check(WOULD_FAIL)).contains("Invalid:\n  tax.months (stored) must be less than or equal to 12");
        try (Replica next = start()) {
            next.awaitServing(Cluster.START_TIMEOUT);
            assertThat(next.get("/q/health/ready").expect(503).body()).contains("invalid for this application: tax.months");
        }
    }

    @Test
    void renamedAndRemovedPropertiesAreListedAndDoNotPreventTheStart() throws IOException {
        // given the former name of catalog.vat-rate, and a name that the next version has dropped
        store(Map.of("catalog.vat", "7", "tax.office-hours", "9-12"));

        assertThat(check(0)).endsWith("""
                with the profile prod and 2 stored values.
                Stored, but not declared by this build:
                  catalog.vat
                  tax.office-hours
                Not checked:
                  temporary and planned values, and the settings quarkus.raft-config.*
                Nothing that was checked prevents the start.
                """);
        assertThat(logOfGoodStart()).contains("19 percent are due");
    }

    @Test
    void theProfileTheVariablesAndBothLayersCountAndASecretNeedsNoValue() throws IOException {
        // given wrong values that a profile, an own property and a variable hide, and a group of which one part is secret
        store(Map.of("tax.months", "20", "%eu.tax.months", "9", "catalog.vat-rate", "high", "%shop.catalog.vat-rate", "7",
                "tax.office", "Atlantis", FEE + "label", "Express", FEE + "percent", "5"));
        STORE.api().put(FEE + "percent", "?secret=true", "6").expect(200);
        variables.putAll(Map.of("QUARKUS_PROFILE", "prod,eu", "QUARKUS_RAFT_CONFIG_APPLICATION", "shop", "TAX_OFFICE", "Vienna",
                "CATALOG_FEES_EXPRESS_TAX_CODE", "A1"));

        assertThat(check(0)).contains("with the profile prod,eu", "Not checked:\n  " + FEE + "percent is secret\n");
        assertThat(logOfGoodStart()).contains("7 percent are due every 9 months");
    }

    @Test
    void noBeanRunsAndNoNodeStarts() throws IOException {
        // given values that only beans reject, and members without their secret
        store(Map.of("opening.fails-by", "exception", "tax.office", "Atlantis"));
        variables.put("QUARKUS_RAFT_CONFIG_MEMBERS", "a=127.0.0.1:" + Ports.free() + ",b=127.0.0.1:" + Ports.free());

        assertThat(check(0))
                .contains("Not checked:\n  tax.office (stored) has a constraint that needs the running application");
        assertThat(directory.resolve("check")).isEmptyDirectory();
    }

    @Test
    void aNewJobCannotParseItsSchedule() throws IOException {
        release = LIVE;
        store(Map.of("jobs.tick", "at noon"));

        assertThat(check(WOULD_FAIL)).contains("Invalid:\n  jobs.tick (stored) can't be used by @Scheduled(cron)")
                .doesNotContain("noon");
        assertThat(logOfFailedStart()).contains("cron");
    }

    @Test
    void aNewRetryCannotUseItsSetting() throws IOException {
        release = LIVE;
        store(Map.of("Retry/maxRetries", "-7"));

        assertThat(check(WOULD_FAIL)).contains("Invalid:\n  Retry/maxRetries (stored) can't be used by Fault Tolerance")
                .containsOnlyOnce("Retry/maxRetries");
        assertThat(logOfFailedStart()).contains("maxRetries");
    }

    @Test
    void validSchedulesAndSettingsPassAndSoDoesASecretSchedule() throws IOException {
        release = LIVE;
        store(Map.of("jobs.report", "1h", "Retry/maxRetries", "1", "notice.lines", "2",
                "quarkus.http.access-log.enabled", "true"));
        STORE.api().put("jobs.tick", "?secret=true&unknown=accept", "0 0 12 * * ?").expect(201);

        assertThat(check(0)).contains("jobs.tick is secret").doesNotContain("not declared", "Scheduler", "Tolerance");
        logOfGoodStart();
    }

    @Test
    void aMemberIgnoresALimitThatOnlyFollowersTake() throws IOException {
        String export = "%shop.quarkus.http.limits.max-body-size=large\n";
        variables.put("QUARKUS_RAFT_CONFIG_APPLICATION", "shop");
        assertThat(check(export, 0)).contains("max-body-size is protected, so its stored value is ignored");

        variables.put("QUARKUS_RAFT_CONFIG_FOLLOW", "127.0.0.1:" + Ports.free());
        assertThat(check(export, WOULD_FAIL)).contains("Invalid:\n  quarkus.http.limits.max-body-size (stored)");
    }

    @Test
    void aFollowerDoesNotTakeTheSettingsOfTheMembersForItsOwn() throws IOException {
        variables.putAll(Map.of("QUARKUS_RAFT_CONFIG_FOLLOW", "127.0.0.1:" + Ports.free(), "QUARKUS_RAFT_CONFIG_APPLICATION",
                "shop"));

        assertThat(check("quarkus.http.idle-timeout=never\n", 0)).contains("idle-timeout is protected",
                "whether the export has all stored values");
    }

    @Test
    void aSecretAddressOfAClientIsNotTakenForAWrongOne() throws IOException {
        release = LIVE;

        assertThat(check("# quarkus.rest-client.stock.url is secret and not shown\n", 0))
                .contains("Stock needs the value of a secret").doesNotContain("Invalid");
    }

    @Test
    void anOptionInTheWrongPlaceStartsNothing() throws IOException {
        Shell shell = new Shell(Files.createDirectories(directory));

        assertThat(shell.run(java() + " -Dquarkus.profile=eu raft-config-tool check export").failure(2))
                .contains("must be the first argument");
    }

    private String java() {
        return "\"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -jar '" + release.toAbsolutePath() + "'";
    }

    private static void store(Map<String, String> values) throws IOException {
        STORE.api().patch("?unknown=accept", new ObjectMapper().writeValueAsString(values)).expect(200);
    }

    private String check(int exitCode) throws IOException {
        new Shell(Files.createDirectories(directory)).run("raft-config export stored.properties --store " + STORE.uri())
                .success();
        return check(Files.readString(directory.resolve("stored.properties")), exitCode);
    }

    private String check(String export, int exitCode) throws IOException {
        Shell shell = new Shell(Files.createDirectories(directory.resolve("check")));
        Files.writeString(directory.resolve("export"), export);
        variables.forEach(shell::set);
        return shell.run(java() + " raft-config-tool check - < ../export").failure(exitCode);
    }

    private Replica start() throws IOException {
        Path backup = Files.write(directory.resolve("backup"),
                Requests.at(STORE).get("/raft-config/v1/backup").then().statusCode(200).extract().asByteArray());
        Replica next = new Replica("next", Ports.free(), directory.resolve("next"), release, LongLimits.JVM, KEY);
        next.set("QUARKUS_RAFT_CONFIG_STARTUP_BACKUP", backup.toAbsolutePath().toString());
        variables.forEach(next::set);
        next.start();
        return next;
    }

    private String logOfGoodStart() throws IOException {
        try (Replica next = start()) {
            next.awaitReady(Cluster.START_TIMEOUT);
            return Files.readString(next.log());
        }
    }

    private String logOfFailedStart() throws IOException {
        try (Replica next = start()) {
            soon().atMost(Cluster.START_TIMEOUT).until(() -> !next.isAlive());
            return Files.readString(next.log());
        }
    }
}
