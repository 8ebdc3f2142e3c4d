package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Stamp;

/** Going back, which is a step forward. */
class RollbackTest {
    private ConfigState state = new ConfigState();
    private long nextIndex = 1;
    private long now = 1_000;
    private HistoryLimits limits = HistoryLimits.DEFAULTS;

    /** Revision 1 has a, b and c; by revision 4 a was replaced, b removed, d created, and c put again as it was. */
    @BeforeEach
    void aHistory() {
        write(put("a", "1"), put("b", "1"), put("c", "1"));
        write(put("a", "2"), remove("b"));
        write(put("d", "1"));
        write(put("c", "1"));
    }

    @Test
    void valuesAreAgainWhatTheyWere() {
        // when all is rolled back to the first revision
        now = 2_000;
        Outcome outcome = apply(new Rollback("bob", "undo", null, 1, ""));

        // then a new revision has the old values, and it is a change like any other
        assertThat(outcome).isEqualTo(new Outcome.RolledBack(5, true, false));
        assertThat(published().find("a"))
                .isEqualTo(new Property("a", "1", 5, 1, 3, "bob", Instant.ofEpochMilli(2_000), "undo"));
        assertThat(published().diff(1, 5, "")).isEmpty();

        // and what was removed since begins anew, what was created since is gone, and what has the same value is left alone
        assertThat(published().find("b"))
                .isEqualTo(new Property("b", "1", 5, 5, 1, "bob", Instant.ofEpochMilli(2_000), "undo"));
        assertThat(published().find("d")).isNull();
        assertThat(published().get("c")).map(Property::revision).contains(4L);
        assertThat(published().namesRevision()).isEqualTo(5);

        // and it is in the history
        Revision revision = Objects.requireNonNull(published().history().find(5));
        assertThat(revision.changes()).extracting(PropertyChange::toString).containsExactly("UPDATE a", "NEW b", "REMOVE d");
        assertThat(revision.comment()).isEqualTo("undo");
    }

    @Test
    void onlyWhatBeginsWithThePrefixIsChanged() {
        assertThat(apply(new Rollback("", null, null, 1, "a"))).isEqualTo(new Outcome.RolledBack(5, true, false));
        assertThat(published().get("a")).map(Property::value).contains("1");
        assertThat(published().properties()).containsOnlyKeys("a", "c", "d");
    }

    @Test
    void whereNothingDiffersThereIsNoRevision() {
        assertThat(apply(new Rollback("", null, null, 3, ""))).isEqualTo(new Outcome.RolledBack(4, false, false));
        assertThat(apply(new Rollback("", null, null, 4, ""))).isEqualTo(new Outcome.RolledBack(4, false, false));
        assertThat(apply(new Rollback("", null, null, 0, "x"))).isEqualTo(new Outcome.RolledBack(4, false, false));
        assertThat(published().revision()).isEqualTo(4);
    }

    @Test
    void aRollbackCanBeRolledBack() {
        apply(new Rollback("", null, null, 0, ""));
        assertThat(published().properties()).isEmpty();
        apply(new Rollback("", null, null, 4, ""));
        assertThat(published().properties()).containsOnlyKeys("a", "c", "d");
        assertThat(published().diff(4, 6, "")).isEmpty();
    }

    @Test
    void whatIsForgottenByThenIsTold() {
        // given a leader that keeps two revisions
        limits = new HistoryLimits(2, Long.MAX_VALUE, Long.MAX_VALUE);
        write(put("e", "1"));

        // then the state before them is the last that can come again
        assertThat(apply(new Rollback("", null, null, 2, ""))).isEqualTo(new Outcome.Compacted(4));
        assertThat(apply(new Rollback("", null, null, 3, ""))).isEqualTo(new Outcome.RolledBack(6, true, false));
    }

    @Test
    void aRevisionThatIsNotThereOrNotAsExpectedIsAMismatchOfTheWholeState() {
        var mismatch = new Outcome.Mismatch(Outcome.WHOLE_STATE, 4);
        assertThat(apply(new Rollback("", null, null, 5, ""))).isEqualTo(mismatch);
        assertThat(apply(new Rollback("", null, null, 1, "").expecting(3))).isEqualTo(mismatch);
        assertThat(apply(new Rollback("", null, null, 1, "").expecting(4))).isInstanceOf(Outcome.RolledBack.class);
    }

    @Test
    void aRepetitionIsAnsweredAsTheFirstTime() throws IOException {
        // given rollbacks with keys: one that was done, one that came too late, one that mismatched
        var done = new Rollback("ann", "why", "k1", 3, "a");
        var back = new Rollback("ann", "why", "k2", 1, "");
        var ahead = new Rollback("ann", "why", "k3", 9, "");
        assertThat(apply(done)).isEqualTo(new Outcome.RolledBack(4, false, false));
        assertThat(apply(back)).isEqualTo(new Outcome.RolledBack(5, true, false));
        assertThat(apply(ahead)).isEqualTo(new Outcome.Mismatch(Outcome.WHOLE_STATE, 5));
        limits = new HistoryLimits(1, Long.MAX_VALUE, Long.MAX_VALUE);
        write(put("a", "3"));
        var late = new Rollback("ann", "why", "k4", 1, "");
        assertThat(apply(late)).isEqualTo(new Outcome.Compacted(6));
        write(put("a", "4"));

        // when they come again where the state was read from an image
        var image = new ByteArrayOutputStream();
        state.image().writeTo(image);
        state = ConfigState.read(new ByteArrayInputStream(image.toByteArray()));

        // then nothing is done twice, and each is told what it was told
        assertThat(apply(done)).isEqualTo(new Outcome.RolledBack(4, false, true));
        assertThat(apply(back)).isEqualTo(new Outcome.RolledBack(5, true, true));
        assertThat(apply(ahead)).isEqualTo(new Outcome.Mismatch(Outcome.WHOLE_STATE, 5));
        assertThat(apply(late)).isEqualTo(new Outcome.Compacted(6));
        assertThat(published().get("a")).map(Property::value).contains("4");

        // and the key is used up for every other request, also of another type
        assertThat(apply(new Rollback("ann", "why", "k2", 1, "a"))).isEqualTo(new Outcome.KeyReused());
        assertThat(apply(new Transaction("ann", "why", "k2", List.of(put("a", "5"))))).isEqualTo(new Outcome.KeyReused());
    }

    @Test
    void noTextShowsAComment() {
        assertThat(new Rollback("ann", "canary", "k", 1, "").toString()).doesNotContain("canary").contains("revision 1");
    }

    private void write(Change... changes) {
        apply(new Transaction("ann", "why", null, List.of(changes)));
    }

    private Outcome apply(StampedCommand command) {
        return state.apply(nextIndex++, CommandCodec.encode(command.stamped(new Stamp(now, 10, 60_000, limits))));
    }

    private PublishedState published() {
        state.publish();
        return state.published();
    }

    private static Change put(String name, String value) {
        return new Change(name, value, Expectation.none());
    }

    private static Change remove(String name) {
        return new Change(name, null, Expectation.none());
    }
}
