package io.quarkiverse.raftconfig.it.cluster.applications;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.app;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.directory;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.restassured.http.ContentType;

/** Values that the store accepts, but with which the application does not start. */
@Tag("processes")
class FailedStartIT {
    private static final String EXPRESS = "catalog.fees.express.percent";
    private static final String TAX_CODE = "catalog.fees.express.tax-code";
    private static final String TOO_MUCH = "98765";
    private static final String STARTUP_VALUES = "QUARKUS_RAFT_CONFIG_STARTUP_VALUES";
    private static final int ROUNDS = Integer.getInteger("cluster.repeat", 1);

    private final Cluster cluster = Cluster.of(app(), directory(FailedStartIT.class), LongLimits.JVM, 3);
    private final Followers followers = new Followers(cluster, directory(FailedStartIT.class), LongLimits.JVM);
    private final Replica healthy = cluster.replicas().get(0);

    @BeforeEach
    void startMembers() {
        cluster.start();
        writeFee("express", "5");
    }

    @AfterEach
    void stopAll() {
        followers.close();
        cluster.close();
    }

    @Test
    void replicasStartAtTheFirstAttemptAfterTheCorrection() throws IOException {
        // given a member, a follower with a data directory, and one without
        Replica member = cluster.replicas().get(2);
        Replica keeping = followers.make("keeping");
        keeping.set("quarkus.raft-config.data-dir", keeping.dataDirectory().toString());
        Replica forgetting = followers.make("forgetting");
        List<Replica> others = List.of(member, keeping, forgetting);
        start(List.of(keeping, forgetting));

        for (int round = 0; round < ROUNDS; round++) {
            // when the application's own code fails with a value, then the log names it, but not the value
            writeEverywhere(TOO_MUCH);
            failToStart(others);
            assertThat(explanation(member)).contains("Changed since the application last started on this node", EXPRESS)
                    .doesNotContain(TOO_MUCH);

            // and when it is corrected elsewhere, then all start at the next attempt
            healthy.api().write(EXPRESS, "5");
            start(others);

            // when a new deployment sets only a part of a fee, then the configuration can't be built
            String gift = "gift-" + round;
            others.forEach(it -> it.set("catalog.fees." + gift + ".percent", "1"));
            failToStart(others);
            assertThat(explanation(member)).contains("no replicated property has changed");

            // and when the store gets the whole fee, then all start at the next attempt
            writeFee(gift, "2");
            start(others);
        }
    }

    @Test
    void allReplicasComeBackWithTheValuesThatTheLogNames() throws IOException {
        // given a value with which no replica starts
        writeEverywhere(TOO_MUCH);
        failToStart(cluster.replicas());

        // when a majority starts with the variable that the log names, then the value can be corrected
        Matcher named = Pattern.compile(STARTUP_VALUES + "=(\\w+)").matcher(explanation(healthy));
        assertThat(named.find()).isTrue();
        List<Replica> majority = cluster.replicas().subList(0, 2);
        majority.forEach(it -> it.set(STARTUP_VALUES, named.group(1)));
        start(majority);
        healthy.api().write(EXPRESS, "5");

        // then all start without it
        majority.forEach(Replica::stop);
        majority.forEach(it -> it.unset(STARTUP_VALUES));
        // With the default, the election ends while the third replica waits for the current values.
        cluster.replicas().forEach(it -> it.set("quarkus.raft-config.election-timeout", "1s"));
        start(cluster.replicas());
    }

    @Test
    void aStricterVersionWaitsForItsValues() throws IOException {
        // given a follower, and a next version that requires another part of each fee
        Path next = Path.of(ThreeReplicas.required("cluster.next-version"));
        assumeTrue(Files.exists(next), "Package the next version of the shop with -Pstages.");
        Replica first = cluster.replicas().get(2);
        Replica follower = followers.make("follower");
        start(List.of(follower));

        // when a rolling update begins, then the first replica fails, and its log names what is missing
        first.useApp(next);
        failToStart(List.of(first));
        assertThat(explanation(first)).contains("correct it through the HTTP API of another replica", "catalog.fees.express");
        assertThat(first.logTail(100)).contains(TAX_CODE + " is required");

        // and the others go on
        healthy.api().write(EXPRESS, "6");
        List<Replica> others = List.of(cluster.replicas().get(1), healthy, follower);
        others.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));

        // when one of them gets what is missing, then the first starts at the next attempt, and the update goes on
        healthy.api().write(TAX_CODE, "S1");
        start(List.of(first));
        for (Replica replica : others) {
            replica.stop();
            replica.useApp(next);
            start(List.of(replica));
        }
        Requests.at(healthy).delete(Requests.property(TAX_CODE)).then().statusCode(422);
    }

    private void writeFee(String name, String percent) {
        Requests.at(healthy).contentType("application/merge-patch+json")
                .body("{\"catalog.fees.%s.percent\": \"%s\", \"catalog.fees.%1$s.label\": \"Fee\"}".formatted(name, percent))
                .patch("/raft-config/v1/properties").then().statusCode(200);
    }

    /** On return all members and followers have the value, and find it at their next start. */
    private void writeEverywhere(String percent) {
        Requests.at(healthy).queryParam("await", "applied").queryParam("timeout", "60s").contentType(ContentType.TEXT)
                .body(percent)
                .put(Requests.property(EXPRESS)).then().statusCode(200).body("notYetOn", empty());
    }

    private static void start(List<Replica> replicas) {
        replicas.forEach(Replica::start);
        replicas.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
    }

    /** Restarts all, and waits until their processes have ended. */
    private static void failToStart(List<Replica> replicas) {
        replicas.forEach(Replica::stop);
        replicas.forEach(Replica::start);
        Awaitility.await().atMost(Cluster.START_TIMEOUT).until(() -> replicas.stream().noneMatch(Replica::isAlive));
    }

    /** Of the last failed start. */
    private static String explanation(Replica replica) throws IOException {
        try (Stream<String> lines = Files.lines(replica.log())) {
            return lines.filter(it -> it.contains("RAFTCFG01226")).reduce((earlier, later) -> later).orElseThrow();
        }
    }
}
