package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;

/** What may be appended, so that the state stays within its limits whatever becomes of what is under way. */
class StoreCapacityTest {
    private final ConfigState state = new ConfigState();
    private StoreCapacity capacity = new StoreCapacity(new StoreLimits(3, 1_000));

    @Test
    void anApplicationThatIsFullLeavesRoomForOthers() {
        // given room for three small properties of each application, and one with a property and a plan
        capacity = new StoreCapacity(new StoreLimits(100, 100_000, 280));
        ConfigState store = new ConfigState();
        store.apply(1, CommandCodec.encode(putting("%orders.a", "%until+20991227T000000Z--orders.a")));
        store.publish();

        // when a third is in progress, then it has no room for another
        assertThat(capacity.refusal(putting("%orders.b"), store.published())).isNull();
        StoreCapacity.Claim claim = capacity.claim(putting("%orders.b"), store.published());
        assertThat(capacity.refusal(putting("%orders.c"), store.published())).contains("the application orders",
                "limits.application-size");

        // and it can change what it has, while other applications and shared names have room
        assertThat(capacity.refusal(putting("%orders.a", "%billing.a", "%prod.a", "%prod.b", "%prod.c", "%prod.d"),
                store.published())).isNull();
        capacity.release(claim);
        assertThat(capacity.isUnclaimed()).isTrue();
    }

    private static Transaction putting(String... names) {
        return new Transaction("", null, null,
                Stream.of(names).map(name -> new Transaction.Change(name, "1", Expectation.none())).toList());
    }

    private long index;

    @Test
    void aFullStoreTakesNoMoreButWhatMakesItNoLarger() {
        // given as many properties as there may be
        for (String name : List.of("a", "b", "c")) {
            apply(transaction(put(name, "1")));
        }

        // then one more is refused, and a replacement, an exchange and a removal are not
        assertThat(refusal(transaction(put("d", "1")))).contains("at most 3 properties", "limits.properties");
        assertThat(refusal(transaction(put("a", "22")))).isNull();
        assertThat(refusal(transaction(put("d", "1"), remove("a")))).isNull();
        assertThat(refusal(transaction(remove("a")))).isNull();
    }

    @Test
    void theBytesAreLimitedToo() {
        capacity = new StoreCapacity(new StoreLimits(100, 200));
        apply(transaction(put("a", "x".repeat(100))));
        assertThat(refusal(transaction(put("b", "x".repeat(100))))).contains("at most 200 bytes", "limits.state-size");
        assertThat(refusal(transaction(put("a", "y".repeat(100))))).isNull();
        assertThat(refusal(transaction(put("a", "")))).isNull();
    }

    @Test
    void whatIsUnderWayCountsAsThere() {
        // given three puts under way, when one of them is over, then there is room for one more
        StoreCapacity.Claim first = claim(transaction(put("a", "1")));
        claim(transaction(put("b", "1")));
        claim(transaction(put("c", "1")));
        assertThat(refusal(transaction(put("d", "1")))).isNotNull();
        capacity.release(first);
        assertThat(refusal(transaction(put("d", "1")))).isNull();
    }

    @Test
    void whatIsBeingRemovedCountsAsGone() {
        // given a full store, in which one property is being exchanged for another
        for (String name : List.of("a", "b", "c")) {
            apply(transaction(put(name, "1")));
        }
        claim(transaction(put("d", "1"), remove("a")));

        // then the one that goes can't be put again
        assertThat(refusal(transaction(put("a", "2")))).isNotNull();
        assertThat(refusal(transaction(put("b", "2")))).isNull();
    }

    @Test
    void whatIsComparedMayEndInEitherWay() {
        // given room for three, and a transaction that puts two, or another one
        Change two = put("b", "1");
        claim(transaction(put("a", "1"), two).comparing(List.of(new Compare("x", Expectation.absent())),
                List.of(put("c", "1"))));

        // then there is room for one more, whichever of them it does
        assertThat(refusal(transaction(put("d", "1")))).isNull();
        assertThat(refusal(transaction(put("d", "1"), put("e", "1")))).isNotNull();
        assertThat(refusal(transaction(put("b", "1"), put("d", "1")))).isNotNull();
    }

    /** Some of them come to nothing, as an expectation does not hold. */
    @Test
    void inWhateverOrderTransactionsComeAndAreAppliedTheStateStaysWithinItsLimits() {
        int full = 0;
        for (int seed = 0; seed < 300; seed++) {
            full += run(seed);
        }
        assertThat(full).as("refused").isGreaterThan(1_000);
    }

    private int run(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        StoreLimits limits = new StoreLimits(4, 4 * 80);
        StoreCapacity ownCapacity = new StoreCapacity(limits);
        ConfigState ownState = new ConfigState();
        ArrayDeque<StampedCommand> log = new ArrayDeque<>();
        ArrayDeque<StoreCapacity.Claim> claims = new ArrayDeque<>();
        Transaction.Stamp stamp = new Transaction.Stamp(1, 0, 0, new HistoryLimits(8, Long.MAX_VALUE, Long.MAX_VALUE));
        int refused = 0;
        long applied = 0;
        for (int i = 0; i < 100; i++) {
            StampedCommand next = random.nextInt(6) > 0 ? drawn(random)
                    : drawnRollback(random, ownState.published().revision());
            if (ownCapacity.refusal(next, ownState.published()) == null) {
                log.add(next);
                claims.add(ownCapacity.claim(next, ownState.published()));
            } else {
                refused++;
            }
            while (!log.isEmpty() && random.nextInt(3) == 0) {
                ownState.apply(++applied, CommandCodec.encode(log.remove().stamped(stamp)));
                ownState.publish();
                ownCapacity.release(claims.remove());
                assertThat(ownState.published().properties().size()).as("seed " + seed)
                        .isLessThanOrEqualTo(limits.properties());
                assertThat(ownState.published().sizeBytes()).as("seed " + seed).isLessThanOrEqualTo(limits.bytes());
            }
        }
        return refused;
    }

    private static Transaction drawn(SplittableRandom random) {
        Transaction drawn = new Transaction("", null, null, drawnChanges(random));
        return random.nextInt(3) > 0 ? drawn
                : drawn.comparing(List.of(new Compare("a", Expectation.absent())), drawnChanges(random));
    }

    /** Also to one that is forgotten, or is not there yet. Its comment makes what it puts larger than it was. */
    private static Rollback drawnRollback(SplittableRandom random, long revision) {
        return new Rollback("", random.nextBoolean() ? null : "x".repeat(random.nextInt(40)), null,
                Math.max(0, revision - 10 + random.nextInt(12)), random.nextInt(3) > 0 ? "" : "a");
    }

    private static List<Change> drawnChanges(SplittableRandom random) {
        List<Change> changes = new ArrayList<>();
        for (char name = 'a'; name <= 'f'; name++) {
            if (random.nextInt(4) == 0) {
                String value = random.nextInt(3) == 0 ? null : "x".repeat(random.nextInt(30));
                Expectation expectation = random.nextInt(4) > 0 ? Expectation.none()
                        : random.nextBoolean() ? Expectation.absent() : Expectation.present();
                changes.add(new Change(String.valueOf(name), value, expectation));
            }
        }
        return changes;
    }

    private void apply(Transaction transaction) {
        state.apply(++index, TransactionCodec.encode(transaction));
        state.publish();
    }

    private @Nullable String refusal(Transaction transaction) {
        return capacity.refusal(transaction, state.published());
    }

    private StoreCapacity.Claim claim(Transaction transaction) {
        return capacity.claim(transaction, state.published());
    }

    private static Transaction transaction(Change... changes) {
        return new Transaction("", null, null, List.of(changes));
    }

    private static Change put(String name, String value) {
        return new Change(name, value, Expectation.none());
    }

    private static Change remove(String name) {
        return new Change(name, null, Expectation.none());
    }
}
