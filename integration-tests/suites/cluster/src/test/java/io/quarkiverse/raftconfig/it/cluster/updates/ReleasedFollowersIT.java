package io.quarkiverse.raftconfig.it.cluster.updates;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.API;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.DRY_RUN;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.accepted;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.rejected;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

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
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * A rolling update of a shared store, and the way back. Each follower is an application of its own, and accepts only numbers as
 * banner.
 *
 * <pre>
 * a ← orders
 * a ← billing (released) ← stock
 * b ← till (released, with its own token)
 * c ← reports (with its own token)
 * </pre>
 */
@Tag("alone")
@Tag("update")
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
    void valuesArriveAndRejectionsReachTheWriterThroughEachMixOfVersions() throws IOException {
        // given members of the released version, and followers of both versions
        startMembers();
        first.write("shop.banner=0");
        Path current = followers.withNumberAsBanner();
        Path released = followers.withNumberAs("shop.banner", ReleasedApp.jar());
        follower("orders", current, members.get(0));
        Replica billing = follower("billing", released, members.get(0));
        Followers.serve(billing);
        follower("stock", current, billing);
        giveOwnToken(follower("till", released, members.get(1)));
        giveOwnToken(follower("reports", current, members.get(2)));
        applications.forEach(Replica::start);
        applications.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        assertTypesAreCheckedAndValuesArrive();

        // when the members and a follower are updated one by one, and the members go back, then each step keeps all checks
        members.forEach(it -> update(it, ThreeReplicas.app()));
        update(billing, current);
        members.forEach(it -> update(it, ReleasedApp.jar()));

        // and no node has closed a link because of what another one has sent
        assertNoLinkWasClosedAsMalformed();
    }

    private void giveOwnToken(Replica follower) {
        Reply created = first.member().ask(Cluster.START_TIMEOUT, "POST", API + "applications/" + follower + "/tokens", null);
        follower.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", accepted(created).required("token").textValue());
        follower.unset(SETTING + "peer.secret");
    }

    private void assertNoLinkWasClosedAsMalformed() throws IOException {
        for (Replica node : Stream.concat(members.stream(), applications.stream()).toList()) {
            assertThat(Files.readAllLines(node.log())).as(node.id())
                    .noneMatch(it -> it.matches("(?i).*(can't be read|can't read|malformed).*"));
        }
    }

    private void startMembers() {
        for (Replica member : members) {
            member.set(SETTING + "followers.settings", "true");
            member.set(SETTING + "followers.write", "%orders.,%billing.,%stock.,%till.,%reports.");
            logClosedLinks(member);
        }
        cluster.start();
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
            writes.report(node + " is replaced");
            writes.assertNoErrors();
            members.forEach(writes::assertNothingLostAt);
            assertTypesAreCheckedAndValuesArrive();
            assertNamesAreChecked();
            applications.forEach(writes::assertNothingLostAt);
        }
    }

    /** Through each member, and through the follower itself, which also undoes its write. */
    private void assertTypesAreCheckedAndValuesArrive() {
        for (Replica application : applications) {
            String name = "%" + application + ".shop.banner";
            for (Replica through : Stream.concat(members.stream(), Stream.of(application)).toList()) {
                Operator operator = new Operator(through);
                soon().untilAsserted(
                        () -> assertThat(rejected(operator.patch(DRY_RUN, name + "=banana"))).doesNotContain("banana"));
                String value = String.valueOf(++banner);
                long revision = operator.write(name + "=" + value);
                soon().until(() -> Requests.injectedBanner(application), value::equals);
                if (through.equals(application)) {
                    assertUndoes(operator, revision);
                } else {
                    operator.write(name);
                }
            }
        }
    }

    private void assertUndoes(Operator through, long revision) {
        accepted(through.undo(DRY_RUN, revision));
        JsonNode made = accepted(through.undo("", revision)).path("revision");
        assertThat(first.get("revisions/" + made).path("cause"))
                .hasToString("{\"kind\":\"undo\",\"revision\":" + revision + "}");
    }

    /** Each application rejects a typo below a mapping. */
    private void assertNamesAreChecked() {
        for (Replica application : applications) {
            String typo = "%" + application + ".seller.nmae=Cups";
            soon().untilAsserted(
                    () -> assertThat(rejected(first.patch(DRY_RUN, typo))).contains("the application " + application));
            assertThat(first.get("applications/" + application + "/schema").path("declarations")).isNotEmpty();
        }
    }
}
