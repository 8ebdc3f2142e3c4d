package io.quarkiverse.raftconfig.it.cluster.updates;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.API;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.DRY_RUN;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.accepted;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.rejected;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.Reply;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Api;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * A rolling update of a shared store from a version that has followers. Each follower is an application of its own, and
 * accepts only numbers as banner.
 *
 * <pre>
 * a ← orders
 * a ← billing (released) ← stock
 * b
 * c ← reports
 * </pre>
 */
@Tag("alone")
@Tag("update")
@Tag("all-updates")
class ReleasedFollowersIT {
    private static final String SETTING = "quarkus.raft-config.";

    private final Path directory = ThreeReplicas.directory(ReleasedFollowersIT.class);
    private final Cluster cluster = Cluster.of(ReleasedApp.jar(), directory, Cluster.SMALL_JVM, 3);
    private final Followers followers = new Followers(cluster, directory, Cluster.SMALL_JVM);
    private final List<Replica> members = cluster.replicas();
    private final List<Replica> applications = new ArrayList<>();
    private final Operator first = new Operator(members.get(0));
    private int banner;

    @AfterEach
    void stopAll() {
        followers.close();
        cluster.close();
    }

    @Test
    void eachMixOfVersionsChecksWhatItCanAndListsTheRest() throws IOException {
        // given members of a released version whose followers check only types, such as 35473508, and followers of both versions
        startMembers();
        assumeFalse(hasAllChecks(), "This version already makes all checks.");
        first.write("shop.banner=0");
        Path current = followers.withNumberAsBanner();
        Replica orders = follower("orders", current, members.get(0));
        Replica billing = follower("billing", followers.withNumberAs("shop.banner", ReleasedApp.jar()), members.get(0));
        billing.set("quarkus.config.profile.parent", "billing");
        Followers.serve(billing);
        Replica stock = follower("stock", current, billing);
        Replica reports = follower("reports", current, members.get(2));
        applications.forEach(Replica::start);
        applications.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        assertTypesAreCheckedAndValuesArrive();

        // when one member is updated, then only the follower with no released node on the way makes all checks
        update(members.get(0), ThreeReplicas.app());
        assertFullyChecked(List.of(orders));
        assertThat(texts(first.get("applications").path("missingMembers"))).containsExactly("b", "c");
        soon().untilAsserted(() -> accepted(first.patch("trial=10s&unjudged=accept", "%reports.shop.banner=0")));

        // when the others are, then the released follower still limits itself and the one behind it
        update(members.get(1), ThreeReplicas.app());
        update(members.get(2), ThreeReplicas.app());
        assertFullyChecked(List.of(orders, reports));
        soon().untilAsserted(() -> assertThat(first.get("applications").path("unknown").asInt()).isEqualTo(2));

        // when it is updated too, then all make all checks
        update(billing, current);
        assertFullyChecked(List.of(orders, reports, billing, stock));
        soon().untilAsserted(() -> assertThat(first.get("applications").path("applications").findValuesAsText("name"))
                .containsExactly("billing", "orders", "reports", "shop", "stock"));

        assertNoLinkWasClosedAsMalformed();
    }

    @Test
    void rejectionsReachTheWriterThroughEachMixOfVersions() throws IOException {
        // given members of a released version that makes all checks, and followers of both versions
        startMembers();
        assumeTrue(hasAllChecks(), "This version checks only types.");
        boolean lacksRestarts = restart("shop").status() != 200;
        first.write("shop.banner=0");
        Path current = followers.withNumberAsBanner();
        follower("orders", current, members.get(0));
        Replica billing = follower("billing", followers.withNumberAs("shop.banner", ReleasedApp.jar()), members.get(0));
        Followers.serve(billing);
        follower("stock", current, billing);
        follower("reports", current, members.get(2));
        applications.forEach(Replica::start);
        applications.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        assertTypesAreCheckedAndValuesArrive();

        // when the nodes are updated one by one, then each application still rejects wrong values and names
        for (Replica member : members) {
            update(member, ThreeReplicas.app());
            assertFullyChecked(applications);
            if (lacksRestarts) {
                assertRestartIsLeftToPeople("stock");
            }
            if (lacksRestarts && member != members.get(2)) {
                assertRestartIsLeftToPeople("shop");
            }
        }
        update(billing, current);
        assertFullyChecked(applications);

        assertNoLinkWasClosedAsMalformed();
    }

    /** An instance of a version without restarts, or one that follows it, gets no roll call, and is not called done. */
    private void assertRestartIsLeftToPeople(String application) {
        soon().untilAsserted(() -> {
            JsonNode step = restart(application).json();
            assertThat(step.path("state").asText()).as("%s", step).isEqualTo("incomplete");
            assertThat(step.path("detail").asText()).contains("earlier version", "by hand");
        });
    }

    private Reply restart(String application) {
        return first.member().ask(Cluster.START_TIMEOUT, "POST", API + "restarts?application=" + application, "{}",
                "Content-Type", "application/json");
    }

    private boolean hasAllChecks() {
        return first.member().get(API + "applications").status() != 404;
    }

    private void assertNoLinkWasClosedAsMalformed() throws IOException {
        for (Replica node : Stream.concat(members.stream(), applications.stream()).toList()) {
            assertThat(Files.readAllLines(node.log())).as(node.id())
                    .noneMatch(it -> it.matches("(?i).*(can't be read|can't read|malformed).*"));
        }
    }

    private void startMembers() {
        for (Replica member : members) {
            member.set(SETTING + "peer.insecure", "true");
            member.set(SETTING + "followers.write", "%orders.,%billing.,%stock.,%reports.");
            member.set(SETTING + "idempotency.keys", "100000");
            logClosedLinks(member);
        }
        cluster.start();
        // From their update on. Otherwise they would check the names of the released follower as their own.
        members.forEach(it -> it.set(SETTING + "followers.settings", "true"));
        assumeTrue(first.member().status().json().has("followers"), "This version has no followers.");
    }

    private Replica follower(String application, Path app, Replica source) {
        Replica follower = followers.make(application, List.of(source));
        follower.useApp(app);
        follower.set(SETTING + "application", application);
        logClosedLinks(follower);
        applications.add(follower);
        return follower;
    }

    private static void logClosedLinks(Replica node) {
        node.set("quarkus.log.category.\"io.quarkiverse.raftconfig.node.feed\".level", "DEBUG");
    }

    /** Replaces {@code node} while writes go on. No node loses one of them. */
    private void update(Replica node, Path app) {
        try (SteadyWrites writes = SteadyWrites.through(cluster.allBut(node))) {
            writes.awaitMore(20);
            node.stop();
            node.useApp(app);
            node.start();
            node.awaitReady(Cluster.START_TIMEOUT);
            writes.goThrough(members);
            writes.awaitMore(50);
            writes.stop();
            writes.report(node + " is updated");
            writes.assertNoErrors();
            members.forEach(writes::assertNothingLostAt);
            assertTypesAreCheckedAndValuesArrive();
            applications.forEach(writes::assertNothingLostAt);
        }
    }

    /** Through each member, and through the follower itself. */
    private void assertTypesAreCheckedAndValuesArrive() {
        for (Replica application : applications) {
            String name = "%" + application + ".shop.banner";
            for (Replica through : Stream.concat(members.stream(), Stream.of(application)).toList()) {
                Operator operator = new Operator(through);
                soon().untilAsserted(
                        () -> assertThat(rejected(operator.patch(DRY_RUN, name + "=banana"))).doesNotContain("banana"));
                String value = String.valueOf(++banner);
                operator.write(name + "=" + value);
                soon().until(() -> Api.injectedBanner(application), value::equals);
                // A released follower must not take a removal for a text.
                operator.write(name);
            }
        }
    }

    /** A typo below a mapping is rejected by {@code updated}. For the other applications, the response admits the gap. */
    private void assertFullyChecked(List<Replica> updated) {
        for (Replica application : applications) {
            String typo = "%" + application + ".seller.nmae=Cups";
            String schema = "applications/" + application + "/schema";
            if (updated.contains(application)) {
                soon().untilAsserted(
                        () -> assertThat(rejected(first.patch(DRY_RUN, typo))).contains("the application " + application));
                assertThat(first.get(schema).path("declarations")).isNotEmpty();
            } else {
                // The released version has no setting for the name.
                boolean hasName = !application.id().equals("billing");
                soon().untilAsserted(() -> assertThat(texts(accepted(first.patch(DRY_RUN, typo)).path("partlyChecked")))
                        .contains(hasName ? application.id() : "shop"));
                assertThat(first.member().get(API + schema).status()).isEqualTo(hasName ? 409 : 404);
            }
        }
    }
}
