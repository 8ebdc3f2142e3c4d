package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.command.Transaction.Stamp;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;

/** Transactions that do one thing or another. */
class ComparesTest {
    private ConfigState state = new ConfigState();
    private long nextIndex = 1;

    @BeforeEach
    void aHasTheVersionTwo() {
        apply(transaction(null, put("a", "1")));
        apply(transaction(null, put("a", "2")));
    }

    @Test
    void ifAllHoldTheChangesAreMade() {
        // when each kind of compare holds
        Outcome outcome = apply(transaction(null, put("done", "1")).comparing(
                List.of(compare("a", Expectation.value("2")), compare("a", Expectation.version(2)),
                        compare("a", Expectation.revision(2)), compare("a", Expectation.present()),
                        compare("x", Expectation.absent()), compare("x", Expectation.none())),
                List.of(put("otherwise", "1"))));

        // then the changes are made, and the others are not
        assertThat(applied(outcome).succeeded()).isTrue();
        assertThat(applied(outcome).results()).extracting(Outcome.Result::name).containsExactly("done");
        assertThat(published().properties()).containsOnlyKeys("a", "done");
    }

    @Test
    void ifOneDoesNotHoldTheOthersAreMade() {
        for (Expectation not : List.of(Expectation.value("1"), Expectation.version(1), Expectation.revision(1),
                Expectation.absent())) {
            // when one compare of two does not hold
            Outcome outcome = apply(transaction(null, put("done", "1")).comparing(
                    List.of(compare("a", Expectation.present()), compare("a", not)), List.of(put("otherwise", "1"))));

            // then that is no error, and the other changes are made
            assertThat(applied(outcome).succeeded()).as("%s", not).isFalse();
            assertThat(applied(outcome).results()).extracting(Outcome.Result::name).containsExactly("otherwise");
        }
        assertThat(published().properties()).containsOnlyKeys("a", "otherwise");
    }

    @Test
    void whatIsNotThereHasNoValueAndNoVersion() {
        for (Expectation not : List.of(Expectation.value(""), Expectation.version(1), Expectation.revision(1))) {
            Outcome outcome = apply(transaction(null).comparing(List.of(compare("x", not)), List.of()));
            assertThat(applied(outcome).succeeded()).as("%s", not).isFalse();
        }
    }

    @Test
    void aTransactionThatOnlyComparesIsNoRevision() {
        Outcome outcome = apply(transaction(null).comparing(List.of(compare("a", Expectation.value("2"))), List.of()));
        assertThat(outcome).isEqualTo(new Outcome.Applied(2, true, List.of(), false));
        assertThat(published().revision()).isEqualTo(2);
    }

    @Test
    void expectationsOfWhatIsNotDoneDoNotCount() {
        // given changes whose expectations do not hold, in both ways that it may go
        Change not = new Change("b", "1", Expectation.present());

        // then they count where they are to be made, and only there
        var one = transaction(null, put("b", "1")).comparing(List.of(compare("x", Expectation.present())), List.of(not));
        assertThat(apply(one)).isEqualTo(new Outcome.Mismatch("b", 0));
        var other = transaction(null, put("c", "1")).comparing(List.of(compare("a", Expectation.present())), List.of(not));
        assertThat(applied(apply(other)).succeeded()).isTrue();
    }

    @Test
    void aRepetitionIsAnsweredByWhatWasDoneThen() throws IOException {
        // given transactions with keys: one that succeeded, one that did not, and one of which an expectation did not hold
        var isFirst = transaction("k1", put("lock", "ann"))
                .comparing(List.of(compare("lock", Expectation.absent())), List.of(put("late", "ann")));
        var isLate = transaction("k2", put("lock", "ann"))
                .comparing(List.of(compare("lock", Expectation.absent())), List.of(put("late", "ann")));
        var mismatched = transaction("k3", put("lock", "ann")).comparing(List.of(compare("lock", Expectation.absent())),
                List.of(put("b", "1"), new Change("lock", "bob", Expectation.revision(99))));
        Outcome.Applied first = applied(apply(isFirst));
        Outcome.Applied late = applied(apply(isLate));
        Outcome mismatch = apply(mismatched);
        assertThat(mismatch).isEqualTo(new Outcome.Mismatch("lock", 3));

        // when they are repeated where the state was read from an image, and the compares would come to something else
        apply(transaction(null, new Change("lock", null, Expectation.none())));
        var image = new ByteArrayOutputStream();
        state.image().writeTo(image);
        state = ConfigState.read(new ByteArrayInputStream(image.toByteArray()));

        // then they are answered as they were, and nothing is changed
        assertThat(apply(isFirst)).isEqualTo(new Outcome.Applied(first.revision(), true, first.results(), true));
        assertThat(apply(isLate)).isEqualTo(new Outcome.Applied(late.revision(), false, late.results(), true));
        assertThat(apply(mismatched)).isEqualTo(mismatch);
        assertThat(published().revision()).isEqualTo(5);

        // and another compare under the same key is another request
        assertThat(apply(isFirst.comparing(List.of(), List.of()))).isEqualTo(new Outcome.KeyReused());
    }

    @Test
    void noNameTwiceInEitherWay() {
        assertThatThrownBy(() -> transaction(null).comparing(List.of(), List.of(put("a", "1"), put("a", "2"))))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void noTextShowsAValue() {
        var transaction = transaction(null, new Change("a", "canary", Expectation.value("canary")))
                .comparing(List.of(compare("a", Expectation.value("canary"))), List.of());
        assertThat(transaction.toString() + transaction.compares() + transaction.changes()).doesNotContain("canary");
    }

    private static Outcome.Applied applied(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return (Outcome.Applied) outcome;
    }

    private Outcome apply(Transaction transaction) {
        return state.apply(nextIndex++, TransactionCodec.encode(transaction));
    }

    private PublishedState published() {
        state.publish();
        return state.published();
    }

    private static Transaction transaction(@Nullable String key, Change... changes) {
        return new Transaction(new Stamp(1_000, 10, 60_000), "ann", "why", key, List.of(changes));
    }

    private static Compare compare(String name, Expectation expectation) {
        return new Compare(name, expectation);
    }

    private static Change put(String name, String value) {
        return new Change(name, value, Expectation.none());
    }
}
