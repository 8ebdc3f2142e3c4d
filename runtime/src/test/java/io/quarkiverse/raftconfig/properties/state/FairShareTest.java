package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;

class FairShareTest {
    @ParameterizedTest
    @ValueSource(ints = { 1, 2, 3, 1_000 })
    void aSingleCallerGetsExactlyTheLimit(int limit) {
        assertThat(taken(limit, 0, false)).isEqualTo(limit);
        assertThat(taken(limit, 0, true)).isEqualTo(limit);
    }

    @Test
    void eachFurtherCallerGetsTwoThirdsOfWhatIsLeftOfTheReserve() {
        assertThat(taken(1_000, 1_000, false)).isEqualTo(167);
        assertThat(taken(1_000, 1_167, false)).isEqualTo(56);
        assertThat(taken(1_000, 1_249, false)).isEqualTo(1);
        assertThat(taken(1_000, 1_250, false)).isZero();
    }

    @Test
    void aCallerGetsFromTheReserveUnlessItHoldsHalfOfTheLimit() {
        assertThat(FairShare.admits(1_000, 1_000, 499, false)).isTrue();
        assertThat(FairShare.admits(1_000, 1_000, 500, false)).isFalse();
    }

    @Test
    void anAdministratorHasRoomWhenTheReserveIsUsedUp() {
        assertThat(taken(1_000, 1_250, true)).isEqualTo(167);
        assertThat(taken(2, 3, true)).isEqualTo(1);
        assertThat(taken(2, 4, true)).isZero();
    }

    @Test
    void theKeysOfOneLoginOrOneTokenDoNotLockOutTheOthers() {
        // given a store in which the instances of orders have used up all four keys, with the names of several callers
        ConfigState state = new ConfigState();
        TokenScope orders = new TokenScope("orders", List.of("prod"), "0", true);
        for (int i = 0; i < 4; i++) {
            assertThat(write(state, orders.keyOf(StampedCommand.keyOf("caller" + i, "key"))))
                    .isInstanceOf(Outcome.Applied.class);
        }

        // then orders gets no more, but somebody else does
        assertThat(write(state, orders.keyOf(StampedCommand.keyOf("another", "key")))).isEqualTo(new Outcome.KeysExhausted());
        assertThat(write(state, StampedCommand.keyOf("bill", "key"))).isInstanceOf(Outcome.Applied.class);
        assertThat(write(state, StampedCommand.keyOf("bill", "next key"))).isEqualTo(new Outcome.KeysExhausted());

        // and a snapshot has the same counts
        assertThat(Backup.read(Backup.of(state.published(), "", "", 0).toBytes()).state().keys.counts())
                .isEqualTo(Map.of("orders\t", 4, "bill", 1)).isEqualTo(state.published().keys.counts());
    }

    private static Outcome write(ConfigState state, String key) {
        var stamp = new Transaction.Stamp(1, 4, 60_000).showing(1).namingCallers().with(Transaction.Secrecy.MARKED);
        Outcome outcome = state.apply(state.published().lastApplied() + 1,
                CommandCodec.encode(new Transaction(stamp, "", null, key, List.of(TestStore.put("a", "1")))));
        state.publish();
        return outcome;
    }

    /** By a new caller that takes all it can. */
    private static long taken(long limit, long usedByOthers, boolean isAdmin) {
        long held = 0;
        while (FairShare.admits(limit, usedByOthers + held, held, isAdmin)) {
            held++;
        }
        return held;
    }
}
