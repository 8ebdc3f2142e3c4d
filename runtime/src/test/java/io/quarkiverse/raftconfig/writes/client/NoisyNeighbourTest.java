package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.sim.NewSeed;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteSchedule;

/**
 * Whatever orders does with its own rights, billing can still write, try, roll back and export.
 * <p>
 * {@code -Dneighbour.first} chooses other seeds, and {@code -Dneighbour.seeds} how many.
 */
@Tag("slow")
class NoisyNeighbourTest {
    private static final int OPERATIONS = 30;
    private static final List<String> LIMITS_OF_ONE_APPLICATION = List.of("another trial", "idempotency.keys",
            "limits.application-size", "limits.watches");

    @Test
    void eachOperationHasTheResultThatItHasWithoutTheNeighbour() {
        Set<String> limitsReached = new TreeSet<>();
        List<String> all = new ArrayList<>();
        long first = Long.getLong("neighbour.first", 1);
        for (long seed = first; seed < first + Long.getLong("neighbour.seeds", 2); seed++) {
            TeamStore store = new TeamStore(seed);
            NoisyNeighbour neighbour = new NoisyNeighbour(store, seed);

            List<String> results = sameResultsAsAlone(store, seed);

            assertThat(store.client().state().narrowedTo("%orders.").oldestRevision()).isGreaterThan(1);
            limitsReached.addAll(neighbour.limitsReached);
            all.addAll(results);
        }
        assertThat(limitsReached).containsExactlyElementsOf(LIMITS_OF_ONE_APPLICATION);
        assertThat(String.join("\n", all)).contains("write: [", "import: [", "rollback: [", "trial: [", "export: [",
                "watch: [[", "ends in time", "RevisionMismatch");
    }

    @Test
    @Tag("core")
    void theSameHoldsWithNewSeeds(@NewSeed int first) {
        for (long seed = first; seed < first + 2; seed++) {
            TeamStore store = new TeamStore(seed);
            NoisyNeighbour neighbour = new NoisyNeighbour(store, seed);

            sameResultsAsAlone(store, seed);

            assertThat(neighbour.limitsReached).as("seed %d", seed)
                    .isSubsetOf(LIMITS_OF_ONE_APPLICATION);
        }
    }

    private static List<String> sameResultsAsAlone(TeamStore store, long seed) {
        List<String> results = resultsOfBilling(store, seed);
        assertThat(results).as("A neighbour changes no result, seed %d", seed)
                .isEqualTo(resultsOfBilling(new TeamStore(seed), seed));
        return results;
    }

    private static List<String> resultsOfBilling(TeamStore store, long seed) {
        QuietTeam billing = new QuietTeam(store, seed);
        IntStream.range(0, OPERATIONS).forEach(i -> billing.operate());
        return billing.results;
    }

    @Test
    void aRetryThatReadsTheHistoryOfOneApplicationHidesNoChangeOfOthers() {
        // given a store with a secret, in which orders has lost more history than billing
        TeamStore store = new TeamStore(1);
        store.cluster.get(store.send(TeamStore.put("bill", "%billing.password", "secret")));
        IntStream.range(0, 210).forEach(i -> store.cluster.get(store.send(TeamStore.put("olga", "%orders.x", "value " + i))));
        Write temporary = TestWrites
                .change(TeamStore.put("bill", "%billing.fee", "1").transaction().withKey("key"), Duration.ofSeconds(10))
                .scheduled(new WriteSchedule(null, PlannedTime.after(Duration.ofMinutes(10)), null, null));
        store.cluster.get(store.send(temporary));
        assertThat(store.client().decryptedState().find("shared")).isNull();

        // when billing repeats its write before this node has decrypted a change of a shared name
        store.cluster.get(store.send(TeamStore.put("admin", "shared", "new")));
        assertThat(store.cluster.get(store.send(temporary)).applied().repeated()).isTrue();

        // then the application gets that change
        assertThat(store.client().decryptedState().get("shared")).map(Property::value).hasValue("new");
    }

    @Test
    void aTrialOfASharedNameExcludesTheTrialsThatItMeets() {
        TeamStore store = new TeamStore(1);
        var ofOrders = store.send(TeamStore.put("olga", "%orders.x", "1").tried(TeamStore.trial(20)));
        store.cluster.time().passMillis(3_000);

        var shared = store.send(TeamStore.put("admin", "x", "1").tried(TeamStore.trial(10)));

        assertThatThrownBy(() -> store.cluster.get(shared)).hasMessageContaining("another trial is in progress");
        assertThat(store.cluster.get(ofOrders).applied().revision()).isEqualTo(1);
    }

    @Test
    void aPauseOfAServiceDoesNotBlockTheSharedSecretsThatItNeverReads() {
        // given that orders has missed the check of a shared value
        TeamStore store = new TeamStore(1);
        store.hangsAt = request -> true;
        store.cluster.get(store.send(TeamStore.put("admin", "x", "1")));

        // while it hangs and has not announced its names, then nobody knows whether it reads a secret that it has no key for
        assertThatThrownBy(() -> store.cluster.get(store.send(TeamStore.put("admin", "smtp.password", "canary"))))
                .hasMessageContaining("have not answered whether they use it: orders").hasMessageNotContaining("canary");

        // when it goes on, then the secret can be written at once
        store.hangsAt = request -> false;
        assertThat(store.cluster.get(store.send(TeamStore.put("admin", "smtp.password", "canary"))).applied().revision())
                .isEqualTo(2);
    }
}
