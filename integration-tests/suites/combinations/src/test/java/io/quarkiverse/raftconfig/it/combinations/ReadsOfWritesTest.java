package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Installation.REQUIRED;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.it.combinations.Combination.Name;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** A linearizable read costs a round trip to the leader, so a write makes one only if a rule needs the current state. */
class ReadsOfWritesTest {
    private static final String SECRET = "properties/" + Name.SECRET.written;

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode orders = installation.startOrders();

    @BeforeEach
    void storeWhatTheShopNeeds() {
        installation.json(installation.leader(), put("properties/" + REQUIRED));
    }

    @ParameterizedTest
    @ValueSource(strings = { "leader", "member", "follower" })
    void plainWritesNeedNone(String through) {
        WiredNode node = through.equals("follower") ? orders
                : through.equals("leader") ? installation.leader() : installation.member();

        for (String name : new String[] { Name.PLAIN.written, "shop.undeclared" }) {
            String path = "properties/" + name;
            assertReads(0, node, put(path).header("If-None-Match", "*"));
            assertReads(0, node, put(path));
            assertReads(0, node, put(path).header("If-Match", "*"));
            assertReads(0, node, put(path).header("Idempotency-Key", name));
            assertReads(0, node, put(path).header("Idempotency-Key", name));
            assertReads(0, node, new Exchange("DELETE", path));
            assertReads(0, node, new Exchange("PATCH", "properties").body("application/merge-patch+json",
                    "{\"" + name + "\": \"2\", \"shop.absent\": null}"));
            assertReads(0, node, new Exchange("POST", "transactions").body("application/json",
                    "{\"compare\": [{\"name\": \"%1$s\", \"value\": \"2\"}], \"success\": [{\"name\": \"%1$s\", \"value\": \"3\"}]}"
                            .formatted(name)));

            int before = installation.linearizableReads();
            installation.get(node.store().put(name, "4"));
            installation.get(node.store().apply(Changes.none().put(name, "5").remove("shop.absent"), WriteOptions.DEFAULTS));
            installation.get(node.store().delete(name));
            assertThat(installation.linearizableReads()).as("in Java").isEqualTo(before);
        }

        // and neither does a valid value of what the start needs
        assertReads(0, node, put("properties/" + REQUIRED));
    }

    @Test
    void aSecretNeedsOneOnlyWithoutACondition() {
        assertReads(1, installation.member(), put(SECRET));
        assertReads(0, installation.member(), put(SECRET).header("If-Match", "*"));
    }

    @Test
    void aWriteThatDependsOnTheStateNeedsExactlyOne() {
        WiredNode node = installation.member();
        String name = Name.PLAIN.written;

        assertReads(1, node, put("properties/" + name).query("dryRun", true));
        assertReads(1, node, put("properties/" + name).query("until", "1h"));
        assertReads(1, node, new Exchange("DELETE", "plans/" + name));
        assertReads(1, node, new Exchange("POST", "rollbacks").body("application/json", "{\"toRevision\": 1}"));
        assertReads(1, node, new Exchange("POST", "import").header("If-Match", "*").body("text/plain", name + "=2"));
    }

    @Test
    void theMemberReadsIfTheWriteOfAFollowerConcernsItsStart() {
        int before = installation.linearizableReads();

        // when a follower removes what only the members need
        Answer answer = installation.send(orders, new Exchange("DELETE", "properties/" + REQUIRED).query("timeout", "60s"));

        // then the member reads, and rejects that
        assertThat(answer.toString()).contains("would keep the application of the members from starting");
        assertThat(installation.linearizableReads()).isEqualTo(before + 1);
    }

    /** An undo may skip the check of the next start, if nothing else has changed since. A member that lags can't know that. */
    @Test
    void theMemberReadsBeforeItAcceptsTheUndoOfAFollower() {
        long written = installation.json(orders, put("properties/shop.undeclared")).get("revision").longValue();

        // The read of the follower counts twice.
        assertReads(3, orders, ListReader.undo(written));
    }

    private static Exchange put(String path) {
        return new Exchange("PUT", path).body("text/plain", "1");
    }

    private void assertReads(int expected, WiredNode node, Exchange write) {
        int before = installation.linearizableReads();
        installation.json(node, write.query("timeout", "60s"));
        assertThat(installation.linearizableReads() - before).as("reads for %s", write).isEqualTo(expected);
    }
}
