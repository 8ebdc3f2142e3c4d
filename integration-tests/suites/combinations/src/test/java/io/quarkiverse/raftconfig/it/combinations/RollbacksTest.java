package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** Rollbacks through the HTTP API, in a store that the application {@code orders} follows. */
class RollbacksTest {
    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode member = installation.member();

    private static Exchange rollback(long toRevision) {
        return new Exchange("POST", "rollbacks").header("If-Match", "*").body("application/json",
                "{\"toRevision\": " + toRevision + "}");
    }

    @Test
    void aRunningApplicationHasCheckedARollbackAcrossAPlanAndASecret() {
        // given a plan, and then a secret
        installation.startOrders();
        long before = installation.revision();
        installation.json(member, put("%orders.limit", "5").query("at", "1h"));
        installation.json(member, put("%orders.db.password", "first"));
        long after = installation.revision();

        // when rollbacks that need all checks remove both and bring them back, then they are made
        installation.json(member, rollback(before).query("unchecked", "reject"));
        assertThat(member.stored()).doesNotContainKey("%orders.db.password");
        installation.json(member, rollback(after).query("unchecked", "reject"));
        assertThat(member.stored()).containsKey("%orders.db.password");
    }
}
