package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** The follower {@code orders} declares a boolean. */
class BooleansTest {
    private static final String NAME = "%orders.express";

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode member = installation.member();

    private WiredNode startOrders() {
        return installation.startOrders(new PropertyDeclaration("express", ValueType.of("boolean"), false, true, "Orders",
                "express", false, null, List.of()));
    }

    @Test
    void aMisspelledWordIsRejectedByEachNode() {
        for (WiredNode node : List.of(member, startOrders())) {
            assertThat(installation.send(node, put(NAME, "ture")).toString()).startsWith("422").contains("true or false");
            installation.json(node, put(NAME, "off"));
        }
    }

    @Test
    void aStoredWordStaysAndCanComeBack() {
        // given a word that was stored and planned while nobody could check it
        installation.json(member, put(NAME, "ture"));
        long stored = installation.revision();
        installation.json(member, put(NAME, "flase").query("at", "60s"));
        WiredNode orders = startOrders();

        // then the plan is made
        installation.time().passMillis(65_000);
        assertThat(member.stored()).containsEntry(NAME, "flase");

        // and each node can go back to it, write it again, and replace it for a while
        for (WiredNode node : List.of(member, orders)) {
            installation.json(node, new Exchange("POST", "rollbacks").body("application/json",
                    "{\"toRevision\": " + stored + ", \"prefix\": \"%orders.\"}"));
            installation.json(node, put(NAME, "ture"));
            installation.json(node, put(NAME, "true").query("until", "5s"));
            installation.time().passMillis(10_000);
            assertThat(member.stored()).containsEntry(NAME, "ture");
            installation.json(node, put(NAME, "true"));
        }
    }
}
