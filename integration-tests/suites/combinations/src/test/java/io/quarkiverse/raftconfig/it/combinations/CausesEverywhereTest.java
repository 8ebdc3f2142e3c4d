package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** The causes of revisions, together with followers, restarts and approvals. */
class CausesEverywhereTest {
    private static final String IMPORT = "{'kind':'import','source':'git','count':1}";

    @Test
    void aWriteThroughAFollowerHasItsCauseOnAllNodesAlsoAfterARestart() {
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode follower = installation.startShopFollower();

        // when the first write is an import, and a comment then imitates a rollback
        installation.json(follower, importing("shop.limit=1"));
        installation.json(follower, put("shop.limit", 2).query("comment", "Rollback to revision 1"));
        installation.json(follower, new Exchange("POST", "rollbacks").header("If-Match", "*").body("application/json",
                "{\"toRevision\": 1, \"prefix\": \"shop.\", \"comment\": \"why\"}"));
        installation.restartAll();
        installation.time().passMillis(10_000);

        // then
        assertThat(installation.nodes()).allSatisfy(node -> assertThat(causes(installation, node))
                .containsExactly("{'kind':'rollback','revision':1}", "{'kind':'change'}", IMPORT));
    }

    @Test
    void anApprovedImportMarksItsProperties() {
        Installation installation = new Installation(Safeguard.APPROVED);
        WiredNode member = installation.member();

        approve(installation, importing("shop.limit=1"));

        assertThat(causes(installation, member)).containsExactly("{'kind':'approval','proposer':'ann','of':" + IMPORT + "}",
                "{'kind':'proposal','of':" + IMPORT + "}");
        assertThat(installation.json(member, Exchange.get("properties/shop.limit")).get("importedFrom").asText())
                .isEqualTo("git");
    }

    @Test
    void anUndoThroughAFollowerIsAnUndo() {
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode member = installation.member();
        installation.json(member, put("shop.limit", 1));
        installation.json(member, put("shop.limit", 2));

        installation.json(installation.startShopFollower(), ListReader.undo(2));

        assertThat(causes(installation, member)).startsWith("{'kind':'undo','revision':2}");
    }

    @Test
    void anUndoThatNeedsAnApprovalIsAnUndo() {
        Installation installation = new Installation(Safeguard.APPROVED);
        WiredNode member = installation.member();
        approve(installation, put("shop.limit", 1));
        approve(installation, put("shop.limit", 2));

        approve(installation, ListReader.undo(4));

        assertThat(causes(installation, member))
                .startsWith("{'kind':'approval','proposer':'ann','of':{'kind':'undo','revision':4}}");
    }

    @Test
    void theCauseDoesNotConfirmAGuessOfAnEarlierSecret() {
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode member = installation.member();
        installation.json(member, put("shop.password", "first"));
        installation.json(member, put("shop.password", "second").header("If-Match", "*"));

        installation.json(member, new Exchange("POST", "transactions").body("application/json", """
                {"compare": [{"name": "shop.password", "revision": 2}],
                 "success": [{"name": "shop.password", "value": "first"}]}"""));

        assertThat(causes(installation, member)).hasSize(3).containsOnly("{'kind':'change'}");
    }

    @Test
    void norDoTheRulesThatAnUndoSkips() {
        // given a revision that has overwritten a secret, and removed a name that orders does not know
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode member = installation.member();
        String typo = "%orders.quarkus.rest-client.bnak.url";
        installation.startOrders();
        installation.json(member, put("%orders.shop.password", 41));
        installation.json(member, put(typo, "http://bank").query("unknown", "accept"));
        installation.json(member, new Exchange("PATCH", "properties").header("If-Match", "*").body(
                "application/merge-patch+json", "{\"%orders.shop.password\": \"50\", \"" + typo + "\": null}"));

        // then a transaction with the earlier secret is rejected like one with any other value
        for (int guess : List.of(40, 41)) {
            Exchange undo = new Exchange("POST", "transactions").query("dryRun", true).body("application/json", """
                    {"compare": [{"name": "%%orders.shop.password", "revision": 3}, {"name": "%1$s", "absent": true}],
                     "success": [{"name": "%%orders.shop.password", "value": "%2$s"},
                                 {"name": "%1$s", "value": "http://bank"}]}""".formatted(typo, guess));
            assertThat(installation.send(member, undo).toString()).as("guess %s", guess).contains("422", "unknown=accept");
        }
    }

    private static void approve(Installation installation, Exchange write) {
        JsonNode proposal = installation.json(installation.member(), write).at("/proposal/revision");
        installation.json(installation.member(), new Exchange("POST", "proposals/" + proposal + "/approval").by("ben"));
    }

    private static Exchange importing(String file) {
        return new Exchange("POST", "import").query("source", "git").query("prefix", "shop.").header("If-Match", "*")
                .body("text/plain", file);
    }

    /** The newest first. */
    private static List<String> causes(Installation installation, WiredNode node) {
        return installation.json(node, Exchange.get("revisions")).findValues("cause").stream()
                .map(it -> it.toString().replace('"', '\'')).toList();
    }
}
