package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.rollback;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.undo;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** The members reject unchecked writes, and the application {@code orders} is down. Its values can still be taken back. */
class UncheckedRepairsTest {
    private static final String PREFIX = "%orders.";
    private static final String NAME = PREFIX + "rooms";

    private final Installation installation = new Installation(Safeguard.DIRECT);

    @BeforeEach
    void rejectUncheckedWrites() {
        installation.restartRejectingUnchecked();
    }

    @ParameterizedTest
    @CsvSource({ "true,true", "true,false", "false,true", "false,false" })
    void anUndoAndARollbackAreMade(boolean throughFollower, boolean restoresPlan) {
        WiredNode node = node(throughFollower);
        store(put(NAME, "first"));
        long good = store(restoresPlan ? put(NAME, "good").query("until", "1h") : put(NAME, "good"));

        JsonNode undone = installation.json(node, undo(store(put(NAME, "bad"))));
        assertThat(node.stored()).containsEntry(NAME, "good");
        store(put(NAME, "bad"));
        installation.json(node, rollback(good, PREFIX));

        assertThat(node.stored()).containsEntry(NAME, "good");
        assertThat(undone.get("unchecked")).hasToString("[\"orders\"]");
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void theJavaApiCanRollBack(boolean throughFollower) {
        WiredNode node = node(throughFollower);
        long good = store(put(NAME, "good"));
        store(put(NAME, "bad"));

        installation.get(node.store().rollback(good, PREFIX, WriteOptions.DEFAULTS));

        assertThat(node.stored()).containsEntry(NAME, "good");
    }

    @Test
    void otherWritesAreRejectedAndSoIsARepairWhoseCallerAsksForThat() {
        WiredNode follower = node(true);
        store(put(NAME, "good"));
        long bad = store(put(NAME, "bad"));

        assertThat(installation.send(follower, put(NAME, "good").query("broken", "accept")).status()).isEqualTo(503);
        assertThat(installation.send(follower, undo(bad).query("unchecked", "reject")).status()).isEqualTo(503);
    }

    private WiredNode node(boolean isFollower) {
        return isFollower ? installation.startShopFollower() : installation.member();
    }

    private long store(Exchange write) {
        return installation.json(installation.member(), write.query("unchecked", "accept")).get("revision").asLong();
    }
}
