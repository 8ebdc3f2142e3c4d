package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** {@code DELETE /applications/orders}. */
class RetirementsTest {

    private static Exchange retire() {
        return new Exchange("DELETE", "applications/orders").query("timeout", "60s");
    }

    /** Each application has a property, a secret, a plan, a proposal and a token. */
    private static Installation withTwoApplications() {
        Installation installation = new Installation(Safeguard.APPROVED);
        for (String application : List.of("orders", "orders-eu")) {
            List.of(put("note", 1), put("db.password", "canary"), put("later", 2).query("at", "1h"), put("shop.limit", 3),
                    put("quarkus.log.level", "DEBUG").query("until", "10m"))
                    .forEach(it -> installation.json(installation.member(), it.query("application", application)));
            installation.json(installation.leader(), new Exchange("POST", "applications/" + application + "/tokens"));
        }
        return installation;
    }

    private static List<String> storedOfOrders(Installation installation) {
        return installation.leader().stored().keySet().stream().filter(it -> it.matches(".*orders(\\..*)?")).toList();
    }

    @Test
    void itRemovesAllOfOneApplicationInOneRevision() {
        Installation installation = withTwoApplications();
        long before = installation.revision();
        int stored = installation.leader().stored().size();

        // when a dry run lists it all
        JsonNode dryRun = installation.json(installation.member(), retire().query("dryRun", true));
        assertThat(dryRun.get("changes").findValuesAsText("name")).containsExactly("%orders.db.password", "%orders.note",
                "%orders.quarkus.log.level");
        assertThat(List.of(dryRun.get("plans").size(), dryRun.get("proposals").size(), dryRun.get("tokens").size()))
                .containsExactly(2, 1, 1);
        assertThat(dryRun.toString()).contains("The history keeps").doesNotContain("canary", "needsApproval");
        assertThat(installation.revision()).isEqualTo(before);

        // then the request removes that, and nothing else
        assertThat(installation.json(installation.member(), retire()).get("revision").asLong()).isEqualTo(before + 1);
        assertThat(storedOfOrders(installation)).isEmpty();
        assertThat(installation.leader().stored()).hasSize(stored / 2);
        assertThat(installation.send(installation.member(), retire()).status()).isEqualTo(404);
    }

    @Test
    void aRollbackBringsBackNoToken() {
        Installation installation = withTwoApplications();
        long before = installation.revision();
        installation.json(installation.member(), retire());

        installation.json(installation.member(), new Exchange("POST", "rollbacks").query("application", "orders")
                .header("If-Match", "*").body("application/json", "{\"toRevision\": " + before + "}"));

        assertThat(storedOfOrders(installation)).contains("%orders.db.password").noneMatch(it -> it.startsWith("%token"));
    }

    @Test
    void itIsRejectedWhileAnInstanceRunsOrMayRun() {
        Installation installation = withTwoApplications();
        WiredNode orders = installation.startOrdersWithItsToken(bytes -> {
        });
        assertThat(installation.send(installation.member(), retire()).toString()).contains("409", "1 instance runs");
        assertThat(installation.send(installation.member(), new Exchange("DELETE", "applications/shop")).toString())
                .contains("409", "3 instances run");

        installation.stop(orders);
        assertThat(installation.send(installation.leader(), retire().query("dryRun", true)).status()).isEqualTo(200);
        installation.crash(installation.member());

        assertThat(installation.send(installation.leader(), retire()).toString()).contains("409", "have not answered");
    }

    @Test
    void itWaitsForAnApprovalIfAPropertyNeedsOne() {
        // given
        Installation installation = withTwoApplications();
        WiredNode member = installation.member();
        installation.json(member, put("%orders.shop.fee", 1).inEmergency());
        assertThat(installation.json(member, retire().query("dryRun", true)).has("needsApproval")).isTrue();

        // when it is proposed, and an instance starts before the approval
        Answer proposed = installation.send(member, retire());
        assertThat(proposed.status()).isEqualTo(202);
        assertThat(proposed.json().at("/proposal/retires").asText()).isEqualTo("orders");
        assertThat(storedOfOrders(installation)).anyMatch(it -> it.matches("%proposal-[0-9a-f]{16}-retire--orders.note"));
        Exchange approval = new Exchange("POST", "proposals/" + proposed.json().at("/proposal/revision") + "/approval");
        assertThat(installation.send(member, approval).status()).isEqualTo(403);
        WiredNode orders = installation.startOrdersWithItsToken(bytes -> {
        });
        assertThat(installation.send(member, approval.by("ben")).toString()).contains("409", "1 instance runs");
        installation.stop(orders);

        // then the approval also removes the tokens and the other proposal, which does not count as approved
        JsonNode approved = installation.json(member, approval.header("Idempotency-Key", "key"));
        assertThat(installation.json(member, approval).get("revision")).isEqualTo(approved.get("revision"));
        assertThat(storedOfOrders(installation)).isEmpty();
        assertThat(installation.json(member, Exchange.get("proposals")).get("ended").findValuesAsText("comment"))
                .containsExactly("Retirement of orders", "proposed by ann: Retirement of orders");
    }

    @Test
    void itsProposalIsOutdatedByANewProperty() {
        Installation installation = withTwoApplications();
        WiredNode member = installation.member();
        installation.json(member, put("%orders.shop.fee", 1).inEmergency());
        JsonNode proposal = installation.json(member, retire()).at("/proposal/revision");

        installation.json(member, put("%orders.unseen", 1));

        assertThat(installation.send(member, new Exchange("POST", "proposals/" + proposal + "/approval").by("ben")).status())
                .isEqualTo(412);
        assertThat(installation.json(member, Exchange.get("proposals")).at("/proposals/0/changedSince"))
                .hasToString("[\"%orders.unseen\"]");
    }

    @Test
    void itObeysIfMatch() {
        Installation installation = withTwoApplications();

        assertThat(installation.send(installation.member(), retire().header("If-Match", "\"1\"")).status()).isEqualTo(412);
        assertThat(storedOfOrders(installation)).isNotEmpty();
    }
}
