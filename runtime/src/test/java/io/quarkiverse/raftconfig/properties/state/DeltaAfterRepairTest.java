package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;

/** What a follower gets from a source that is behind it, or whose state was repaired. */
class DeltaAfterRepairTest {
    private final TestStore source = new TestStore();
    private final DeltaEncoder encoder = new DeltaEncoder();

    @Test
    void aFollowerThatIsAheadGetsNothing() {
        source.write(put("fee", "1"));
        PublishedState earlier = source.published();
        source.write(put("fee", "2"));
        step(null);

        assertThat(encoder.begin(earlier)).isFalse();
    }

    @Test
    void aFollowerWithTheRightStateContinuesAfterARepair() {
        source.write(put("fee", "1"));
        PublishedState before = step(null);

        repairWith(put("fee", "1"), put("banner", "Sale"));

        assertThat(step(before).history().after(before.revision())).extracting(Revision::revision).containsExactly(2L);
    }

    @Test
    void aFollowerWithTheWrongStateLosesWhatWasWrong() {
        source.write(put("wrong", "1"));
        PublishedState before = step(null);

        repairWith(put("fee", "1"), put("banner", "Sale"));

        assertThat(step(before).properties()).isEqualTo(source.published().properties());
    }

    @Test
    void aFollowerWithTheWrongStateLosesItsKeysToo() {
        source.remembersKeys().apply(withKey("lost", put("wrong", "1")));
        PublishedState before = step(null);

        TestStore right = new TestStore().remembersKeys();
        right.apply(withKey("first", put("fee", "1")));
        right.apply(withKey("second", put("banner", "Sale")));
        source.replaceWith(right);

        assertThat(step(before).keys.byKey().keySet()).isEqualTo(right.published().keys.byKey().keySet());
    }

    @Test
    void aFollowerContinuesWhenARestoredStoreGetsTheRetryOfAWriteThatItHasLost() {
        // given a follower that has the key of a rejected write, and a store that was restored to the same revision without it
        Transaction rejected = withKey("retried", new Change("fee", "2", Expectation.absent()));
        source.remembersKeys().apply(withKey("first", put("fee", "1")));
        source.apply(rejected);
        PublishedState before = step(null);
        TestStore restored = new TestStore().remembersKeys();
        restored.apply(withKey("first", put("fee", "1")));

        // when the write is sent again
        restored.write(put("banner", "Sale"));
        restored.apply(rejected);
        source.replaceWith(restored);

        // then
        PublishedState after = step(before);
        assertThat(after.properties()).isEqualTo(restored.published().properties());
        assertThat(after.keys.byIndex().keySet()).isEqualTo(restored.published().keys.byIndex().keySet());
    }

    private static Transaction withKey(String key, Change change) {
        return new Transaction("ann", null, key, List.of(change));
    }

    /** Each change is one revision of the right state. */
    private void repairWith(Change... changes) {
        TestStore right = new TestStore();
        for (Change change : changes) {
            right.write(change);
        }
        source.replaceWith(right);
    }

    private PublishedState step(@Nullable PublishedState follower) {
        assertThat(encoder.begin(source.published())).isTrue();
        DeltaDecoder decoder = new DeltaDecoder();
        while (encoder.isInStep()) {
            decoder.add(encoder.next(1_000));
        }
        return decoder.apply(follower);
    }

}
