package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Stamp;

/** How a follower gets the state of its source without the log. */
class DeltaEncodingTest {
    private static final HistoryLimits FIVE_REVISIONS = new HistoryLimits(5, Long.MAX_VALUE, Long.MAX_VALUE);

    private final ConfigState source = new ConfigState();
    private final DeltaEncoder encoder = new DeltaEncoder();
    private @Nullable PublishedState follower;
    private long index;
    private long millis = 2_000;

    @Test
    void aNewFollowerGetsTheWholeStateAndThenEachRevision() {
        // given a follower with the whole state
        change(put("a", "1"), put("b", "1"));
        PublishedState first = follow();

        // when properties are changed, removed and added
        change(put("a", "2"));
        change(remove("b"), put("c", "3"));
        PublishedState now = follow();

        // then it has the same state and the same history, and readers can continue after each revision
        assertSame(now, source.published());
        assertThat(now.repairs()).isEqualTo(first.repairs());
        assertThat(now.history().after(0)).containsExactlyElementsOf(source.published().history().after(0));
        assertThat(now.lastApplied()).isEqualTo(source.published().lastApplied());
    }

    @Test
    void whoFellBehindTheHistoryGetsOneMergedStep() {
        // given a follower that has missed more than the history has, among it a property that came and went
        change(put("a", "1"), put("b", "1"));
        PublishedState before = follow();
        change(put("gone", "1"));
        for (int i = 0; i < 6; i++) {
            change(put("a", "again " + i));
        }
        change(remove("b"), remove("gone"));

        // when it gets one step
        assertThat(encoder.begin(source.published())).isTrue();
        PublishedState now = applied();

        // then it is current, and its history shows readers that they have missed something
        assertThat(encoder.begin(source.published())).isFalse();
        assertSame(now, source.published());
        assertThat(now.history().reaches(before.revision())).isFalse();
        assertThat(now.history().newestRevision()).isEqualTo(now.revision());
    }

    @Test
    void aFollowerContinuesAtAnotherSourceIfItHasTheSameState() {
        // given a follower at revision 2 of 3, and another source
        change(put("a", "1"));
        change(put("a", "2"));
        PublishedState known = follow();
        change(put("b", "3"));
        PublishedState newest = source.published();
        DeltaEncoder other = new DeltaEncoder();

        // then the source recognizes the state by its hash, and no other
        assertThat(newest.had(2, known.propertiesHash())).isTrue();
        assertThat(newest.had(2, known.propertiesHash() + 1)).isFalse();
        assertThat(newest.had(1, known.propertiesHash())).isFalse();
        assertThat(newest.had(4, newest.propertiesHash())).isFalse();

        // when it continues there, then it gets only what it lacks
        other.resume(newest, 2, known.newestKey());
        assertThat(other.begin(newest)).isTrue();
        assertThat(other.next(1_000)).hasSizeLessThan(40);
        assertThat(other.isInStep()).isFalse();
    }

    @Test
    void encodersThatShareTheirStepsSendTheSameBytesAsOthers() {
        change(put("a", "1"));
        change(put("a", "2"));
        apply(new Transaction("ann", null, "key-1", List.of(put("a", "3"))));
        PublishedState newest = source.published();
        SharedSteps steps = new SharedSteps();

        // Each follower is like the one before it, or differs in one way.
        for (int follower : List.of(0, 0, 1, 0, 2, 0, 3, 3)) {
            List<byte[]> sent = new ArrayList<>();
            for (boolean shares : List.of(true, false)) {
                DeltaEncoder other = new DeltaEncoder(follower == 1);
                if (shares) {
                    other.share(steps);
                }
                other.resume(newest, follower == 2 ? 1 : 2, follower == 3 ? 0 : newest.newestKey());
                other.begin(newest);
                sent.add(other.next(1_000));
            }
            assertThat(sent.get(0)).as("follower %d", follower).isEqualTo(sent.get(1));
        }
    }

    @Test
    void aStepIsCutIntoPartsOfAnySize() {
        // given a state with a large property
        change(put("large", "x".repeat(10_000)), put("small", "1"));
        encoder.begin(source.published());

        // when it is taken in small parts
        DeltaDecoder decoder = new DeltaDecoder();
        int parts = 0;
        while (encoder.isInStep()) {
            byte[] part = encoder.next(700);
            assertThat(part).hasSizeBetween(1, 700);
            decoder.add(part);
            parts++;
        }

        // then together they are the state
        assertThat(parts).isGreaterThan(10);
        assertSame(decoder.apply(null), source.published());
    }

    @Test
    void aFollowerKnowsWhichWritesWereMadeWithAKey() {
        // given a follower, and later a write with an idempotency key
        change(put("a", "1"));
        follow();
        Transaction write = new Transaction("", null, "key-1", List.of(new Change("b", "1", Expectation.absent())));
        apply(write);

        // when it gets the revision
        PublishedState now = follow();

        // then it recognizes a copy of the write
        assertThat(now.remembers(write.stamped(stamp()))).isTrue();
        assertThat(now.newestKey()).isEqualTo(source.published().newestKey());

        // when the key has expired, then it is forgotten with the next revision
        millis += 60_000;
        change(put("a", "2"));
        assertThat(follow().newestKey()).isZero();
    }

    @Test
    void aWholeStateInPlaceOfAnotherIsARepair() {
        // given a follower with a state of another cluster
        change(put("a", "1"));
        PublishedState old = follow();

        // when it gets a whole state
        DeltaEncoder other = new DeltaEncoder();
        other.begin(source.published());
        DeltaDecoder decoder = new DeltaDecoder();
        decoder.add(other.next(10_000));

        // then readers have to begin anew
        assertThat(decoder.apply(old).repairs()).isEqualTo(old.repairs() + 1);
    }

    @Test
    void theBytesOfAStepStayTheSame() {
        change(put("a", "1"));
        follow();
        change(put("b", "2"), remove("a"));
        encoder.begin(source.published());
        assertThat(HexFormat.of().formatHex(encoder.next(1_000))).isEqualTo("0102" // version, one revision
                + "02" + "02" + "d00f" + "01" // revision, last applied, time, oldest revision
                + "03616e6e" + "d00f" + "d00f" + "00" // by, the log's time, shown time, no comment
                + "02" + "0162" + "010132" + "0161" + "00" // put b, remove a
                + "ffffffffffffffff7f" + "00"); // no keys
    }

    @Test
    void anythingElseIsRejected() {
        // given the bytes of a whole state, a revision and a merged step
        change(put("a", "1"));
        change(put("b", "1"));
        List<byte[]> steps = new ArrayList<>();
        encoder.begin(source.published());
        steps.add(encoder.next(10_000));
        PublishedState before = source.published();
        change(put("b", "2"));
        encoder.begin(source.published());
        steps.add(encoder.next(10_000));
        for (int i = 0; i < 9; i++) {
            change(put("c", "" + i));
        }
        encoder.begin(source.published());
        steps.add(encoder.next(10_000));

        // when they are damaged, then either they are rejected, or they are another step, but nothing else happens
        Random random = new Random(1);
        int rejected = 0;
        for (int i = 0; i < 3_000; i++) {
            byte[] damaged = steps.get(i % 3).clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            rejected += isRejected(before, i % 2 == 0 ? damaged : Arrays.copyOf(damaged, random.nextInt(damaged.length)));
        }
        assertThat(rejected).isGreaterThan(1_500);
        assertThatExceptionOfType(MalformedStateException.class).isThrownBy(() -> {
            DeltaDecoder decoder = new DeltaDecoder();
            decoder.add(steps.get(1));
            decoder.apply(null);
        }).withMessage("a step to a later state, without an earlier one");
    }

    private static int isRejected(PublishedState before, byte[] bytes) {
        DeltaDecoder decoder = new DeltaDecoder();
        decoder.add(bytes);
        try {
            decoder.apply(before);
            return 0;
        } catch (MalformedStateException e) {
            return 1;
        }
    }

    private static void assertSame(PublishedState follower, PublishedState source) {
        assertThat(follower.revision()).isEqualTo(source.revision());
        assertThat(follower.properties()).isEqualTo(source.properties());
        assertThat(follower.propertiesHash()).isEqualTo(source.propertiesHash());
        assertThat(follower.sizeBytes()).isEqualTo(source.sizeBytes());
        assertThat(follower.namesRevision()).isEqualTo(source.namesRevision());
    }

    /** The follower takes all steps that there are. */
    private PublishedState follow() {
        while (encoder.begin(source.published())) {
            follower = applied();
        }
        return Objects.requireNonNull(follower);
    }

    private PublishedState applied() {
        DeltaDecoder decoder = new DeltaDecoder();
        while (encoder.isInStep()) {
            decoder.add(encoder.next(1_000));
        }
        return decoder.apply(follower);
    }

    private static Change put(String name, String value) {
        return new Change(name, value, Expectation.none());
    }

    private static Change remove(String name) {
        return new Change(name, null, Expectation.none());
    }

    private void change(Change... changes) {
        apply(new Transaction("ann", null, null, List.of(changes)));
    }

    private void apply(Transaction transaction) {
        source.apply(++index, CommandCodec.encode(transaction.stamped(stamp())));
        source.publish();
    }

    private Stamp stamp() {
        return new Stamp(millis, 100, 60_000, FIVE_REVISIONS);
    }
}
