package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.byAnn;
import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static io.quarkiverse.raftconfig.properties.state.TestStore.remove;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.RequestFingerprint;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.Transaction;

/** An expected revision that covers only the names below a prefix. */
class PrefixConditionTest {
    private static final String BILLING = "%billing.";

    private final TestStore store = new TestStore().withShares(new HistoryLimits(5, Long.MAX_VALUE, Long.MAX_VALUE));
    private final long seen = store.write(put("%billing.fee", "1"));

    @Test
    void holdsHoweverMuchOthersWrite() {
        for (int i = 0; i < 20; i++) {
            store.write(put("%orders.x", "1"), put("%billing-eu.x", "1"));
        }
        store.write(put("fee", "1"));

        assertThat(isApplied(seen, "")).isFalse();
        assertThat(isApplied(seen, BILLING)).isTrue();
    }

    @Test
    void failsAfterANameWasAddedEvenIfItIsGoneAgain() {
        store.write(put("%billing.new", "1"));
        store.write(remove("%billing.new"));

        assertThat(isApplied(seen, BILLING)).isFalse();
        assertThat(isApplied(seen, "%billing.fee")).isTrue();
    }

    @Test
    void aPlanAProposalAndATokenCountAsChanges() {
        long planned = store.planBegin(60, put("%billing.fee", "2"));
        assertThat(isApplied(seen, BILLING)).isFalse();

        long proposed = store.propose(put("%billing.vat", "2")).revision();
        assertThat(isApplied(planned, BILLING)).isFalse();

        store.write(StoredToken.granting("0".repeat(64), new TokenScope("billing", List.of("prod"), "0", true)));
        assertThat(isApplied(proposed, BILLING)).isFalse();
    }

    @Test
    void failsIfTheHistoryNoLongerShowsWhatHasChanged() {
        store.write(put("%billing.fee", "2"));
        for (int i = 0; i < 5; i++) {
            store.write(put("%billing.other", "1"));
        }

        assertThat(isApplied(seen, "%billing.fee")).isFalse();
    }

    @Test
    void failsForARevisionThatDoesNotExistYet() {
        assertThat(isApplied(seen + 1, BILLING)).isFalse();
    }

    @Test
    void aRollbackHasItToo() {
        long newest = store.write(put("%orders.x", "1"));
        Rollback rollback = new Rollback("ann", null, null, 0, BILLING).expecting(seen);

        assertThat(store.apply(rollback)).isEqualTo(newest);
        assertThat(store.apply(rollback.withExpectedPrefix(BILLING))).isEqualTo(newest + 1);
    }

    @Test
    void itsBytesAreThoseOfTheCommandBehindThePrefix() {
        Transaction plain = byAnn(put("%b.x", "1")).expecting(3);
        byte[] inner = CommandCodec.encode(plain);
        byte[] bytes = CommandCodec.encode(plain.withExpectedPrefix("%b."));

        assertThat(bytes).startsWith(67, 1, 3, '%', 'b', '.', inner.length).endsWith(inner).hasSize(7 + inner.length);
        assertThat(CommandCodec.decode(bytes)).isEqualTo(plain.withExpectedPrefix("%b."));
        assertThat(RequestFingerprint.of(plain.withExpectedPrefix("%b."))).isEqualTo(RequestFingerprint.of(plain));
    }

    private boolean isApplied(long expected, String prefix) {
        long before = store.published().revision();
        return store.apply(byAnn(put("%billing.fee", "9")).expecting(expected).withExpectedPrefix(prefix)) > before;
    }
}
