package io.quarkiverse.raftconfig.it.cluster.applications;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.accepted;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SharedStore;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** A wrong value of an opened setting is rejected, or the application starts with it. */
@Tag("restarts")
class WrongSettingsIT {

    private static final String SETTING = SharedStore.SETTING;
    private static final int COUNT = Integer.getInteger("cluster.settings", 50);
    /** As in the {@code application.properties} of the application. */
    private static final List<String> OPENED = List.of("quarkus.datasource.", "quarkus.http.limits.", "quarkus.thread-pool.",
            "quarkus.vertx.", "quarkus.scheduler.");
    private static final List<String> WRONG_VALUES = List.of("-1", "0", "no such thing", "99999999999");
    /** "What no check can know" in {@code docs/reference/checks.md} has the kind of each. */
    private static final Set<String> NOT_CHECKED = Set.of(
            // Of the right type, but outside of a range that only the library knows.
            "quarkus.http.limits.max-chunk-size=99999999999", "quarkus.http.limits.header-table-size=99999999999",
            "quarkus.http.limits.max-concurrent-streams=-1", "quarkus.datasource.jdbc.login-timeout=-1",
            "quarkus.vertx.cluster.port=-1", "quarkus.vertx.cluster.ping-interval=0",
            "quarkus.vertx.cluster.ping-reply-interval=0", "quarkus.vertx.warning-exception-time=0",
            "quarkus.vertx.growth-resistance=-1", "quarkus.vertx.max-worker-execute-time=-1");

    @Test
    void seededSettingsWithWrongValues() throws IOException {
        Path directory = ThreeReplicas.directory(WrongSettingsIT.class);
        try (Cluster cluster = Cluster.of(ThreeReplicas.app(), directory, LongLimits.JVM_WITH_EXPIRING_LIMITS, 1);
                Followers followers = new Followers(cluster, directory, LongLimits.JVM_WITH_EXPIRING_LIMITS)) {
            // given a store, and an instance that checks the values
            Replica store = cluster.replicas().getFirst();
            store.set(SETTING + "followers.settings", "true");
            cluster.start();
            Operator operator = new Operator(store);
            assertThat(starts(orders(followers))).isTrue();

            // when each setting gets a wrong value
            List<String> stored = new ArrayList<>();
            List<String> stopping = new ArrayList<>();
            for (String change : wrongChanges(operator.get("applications/orders/schema"))) {
                if (operator.verdict("%orders." + change).status() != 422) {
                    long before = operator.get("properties").path("revision").asLong();
                    operator.write("%orders." + change);
                    stored.add(change);
                    try (Replica next = orders(followers)) {
                        if (!starts(next)) {
                            stopping.add(change);
                        }
                    }
                    accepted(operator.rollBack(before));
                }
            }

            // then only the known ones stop the next start
            System.out.println(
                    "Of " + COUNT + " wrong values, these were stored: " + stored + ". These stop the start: " + stopping);
            assertThat(stored).hasSizeBetween(1, COUNT - 1);
            assertThat(stopping).isSubsetOf(NOT_CHECKED);
        }
    }

    private static List<String> wrongChanges(JsonNode schema) {
        List<String> names = new ArrayList<>(schema.path("declarations").valueStream()
                .filter(it -> it.path("effect").asText().equals("restart")
                        && it.path("declaredBy").asText().contains("io.quarkus."))
                .map(it -> it.path("name").asText())
                .filter(name -> !name.contains("*") && OPENED.stream().anyMatch(name::startsWith))
                // The named data sources have the same settings as the default one.
                .filter(name -> !name.contains("archive") && !name.contains("unused"))
                .distinct().sorted().toList());
        assertThat(names).hasSizeGreaterThan(COUNT);
        Random random = new Random(1);
        Collections.shuffle(names, random);
        return names.subList(0, COUNT).stream()
                .map(name -> name + "=" + WRONG_VALUES.get(random.nextInt(WRONG_VALUES.size()))).toList();
    }

    private static Replica orders(Followers followers) {
        Replica instance = followers.make("orders-" + followers.count());
        instance.useApp(Path.of(ThreeReplicas.required("cluster.live")));
        instance.set(SETTING + "application", "orders");
        return instance;
    }

    /** By its log, because a limit of HTTP may reject each request. */
    private static boolean starts(Replica instance) {
        instance.start();
        soon().until(() -> !instance.isAlive() || instance.logTail(100).contains("Installed features"));
        return instance.isAlive();
    }
}
