package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.RequestFingerprint;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;

/**
 * The fingerprints that version 0.1.0 gives, and every later one. If a line here no longer matches, mend the code and not
 * the line: stored states hold these, and replicas of two versions must agree on them.
 */
class RequestFingerprintTest {
    private static final List<Change> CHANGES = List.of(new Change("a.b", "välue 𝄞", Expectation.none()),
            new Change("c", null, Expectation.revision(300)), new Change("d", "", Expectation.absent()),
            new Change("e", "x".repeat(200), Expectation.present()), new Change("f", "1", Expectation.value("ä")),
            new Change("g", "2", Expectation.version(1L << 40)));
    private static final Transaction TRANSACTION = new Transaction("ann", "why ä", "key-1", CHANGES);

    @Test
    void transactionsHaveTheseFingerprints() {
        assertThat(RequestFingerprint.of(TRANSACTION))
                .isEqualTo("d6a537c4a97364c13f78ea1d838dfa3a172d0cd8423403045792458a9e765764");
        assertThat(RequestFingerprint.of(TRANSACTION.expecting(6)))
                .isEqualTo("9c2582aed65d27cb815ae284eb3a97c080f8b4c47df41bdc8c2fa11f268ef95f");
        assertThat(RequestFingerprint.of(new Transaction("", null, "k", List.of())))
                .isEqualTo("709e80c88487a2411e1ee4dfb9f22a861492d20c4765150c0c794abd70f8147c");
    }

    @Test
    void transactionsThatCompareHaveTheseFingerprints() {
        var compares = List.of(new Compare("h", Expectation.value("1")), new Compare("i", Expectation.absent()));
        var otherwise = List.of(new Change("j", null, Expectation.present()));
        assertThat(RequestFingerprint.of(TRANSACTION.comparing(compares, otherwise)))
                .isEqualTo("94a7e896269896fcd59e6e35f96f8c5f9ae64dcd3d0cdac1db9aa2aefc87f49c");
        assertThat(RequestFingerprint.of(TRANSACTION.comparing(compares, List.of())))
                .isEqualTo("b904859ee6a43bf70b00d6c948b5183540e4fd0974e639ab3a2f21ab0b349bd6");
        assertThat(RequestFingerprint.of(TRANSACTION.comparing(List.of(), otherwise)))
                .isEqualTo("26a727e996a4a7fe7a806a03007f3b3b1a34401456cd96a44a1ed037ab4ceb58");
    }

    @Test
    void rollbacksHaveTheseFingerprints() {
        assertThat(RequestFingerprint.of(new Rollback("ann", "why ä", "key-1", 300, "a.")))
                .isEqualTo("6761b838224e750b4ef8d1bc8ad3240a795a58dcc0527e6231f5be8f053c0d6d");
        assertThat(RequestFingerprint.of(new Rollback("", null, "k", 0, "").expecting(0)))
                .isEqualTo("ecbf92015afcea958333c16681f4f9c2c7961b86ffe54389c203df239dda5c77");
    }

    @Test
    void whoAsksWhenAndWithWhichKeyIsNotPartOfIt() {
        var other = new Transaction("bob", "why ä", "key-2", CHANGES).stamped(new Transaction.Stamp(1_000, 10, 60_000));
        assertThat(RequestFingerprint.of(other)).isEqualTo(RequestFingerprint.of(TRANSACTION));
    }

    @Test
    void everyKindOfExpectationIsHere() {
        Set<Class<?>> kinds = new HashSet<>();
        CHANGES.forEach(change -> kinds.add(change.expectation().getClass()));
        assertThat(kinds).containsExactlyInAnyOrderElementsOf(Arrays.asList(Expectation.class.getPermittedSubclasses()));
    }
}
