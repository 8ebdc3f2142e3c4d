package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.WiredNode;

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

        JsonNode proposal = installation.json(member, importing("shop.limit=1")).at("/proposal/revision");
        installation.json(member, new Exchange("POST", "proposals/" + proposal + "/approval").by("ben"));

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

        installation.json(installation.startShopFollower(), new Exchange("POST", "transactions").body("application/json", """
                {"compare": [{"name": "shop.limit", "revision": 2}],
                 "success": [{"name": "shop.limit", "value": "1"}]}"""));

        assertThat(causes(installation, member)).startsWith("{'kind':'undo','revision':2}");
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
