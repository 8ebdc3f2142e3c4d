package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static io.quarkiverse.raftconfig.properties.state.TestStore.remove;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial.Version;

/** Tried values hide the stored ones, until the trial ends or a write overtakes it. */
class StateWithTrialTest {
    private final TestStore store = new TestStore();
    private final StateDecrypter decrypter = new StateDecrypter(TestStore::decrypt);
    private final TrialOverlay overlay = new TrialOverlay();

    @Test
    void triedValuesHideStoredOnes() {
        store.write(put("fee", "1"), put("banner", "Sale"), put("limit", "9"));

        begin(put("fee", "2"), remove("banner"));

        StateWithTrial seen = seen();
        assertThat(seen.hasTrial()).isTrue();
        assertThat(TestStore.values(seen.properties())).containsExactly("fee=2", "limit=9");
        assertThat(seen.hypothetical().properties()).isEqualTo(seen.properties());
        assertThat(List.of("fee", "banner", "limit")).filteredOn(seen::isTried).containsExactly("fee");
        assertThat(seen.revision()).isEqualTo(1);
        assertThat(seen()).isSameAs(seen);
    }

    @Test
    void theBeginAndTheEndAreNewVersionsOfTheSameRevision() {
        // given the states before, during and after a trial
        store.write(put("fee", "1"));
        Version before = seen().version();
        begin(put("banner", "Sale"));
        Version during = seen().version();
        overlay.end(decrypted());
        Version after = seen().version();

        // then each is later than the last, and the stored values are back
        assertThat(before.isBefore(during)).isTrue();
        assertThat(during.isBefore(after)).isTrue();
        assertThat(after.isBefore(during)).isFalse();
        assertThat(during.hasNamesOf(before)).isFalse();
        assertThat(seen().hasTrial()).isFalse();
        assertThat(TestStore.values(seen().properties())).containsExactly("fee=1");
    }

    @Test
    void aWriteOfAnotherPropertyKeepsTheTriedValuesAsTheyAre() {
        begin(put("fee", "2"));
        StateWithTrial before = seen();

        store.write(put("limit", "9"));

        assertThat(TestStore.values(seen().properties())).containsExactly("fee=2", "limit=9");
        assertThat(seen().find("fee")).isEqualTo(before.find("fee"));
        assertThat(before.version().isBefore(seen().version())).isTrue();
        assertThat(seen().version().isBefore(seen().version())).isFalse();
    }

    @Test
    void aWriteOfOneTriedPropertyEndsTheWholeTrial() {
        begin(put("fee", "2"), put("banner", "Sale"));
        Version during = seen().version();

        store.write(put("fee", "3"));

        assertThat(TestStore.values(seen().properties())).containsExactly("fee=3");
        assertThat(during.isBefore(seen().version())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({ "tags[0], tags[1], true", "tags, tags[0], true", "tags[0], tags, true", "rates, rates.eu, true",
            "rates.eu, rates, true", "rates.eu, rates.us, false", "rates, rate, false", "rate, rates, false" })
    void aWriteToTheSameListOrMapOvertakesATrial(String tried, String written, boolean isOvertaken) {
        long revision = store.write(put(tried, "1"));

        store.write(put(written, "2"));

        assertThat(new TrialConflicts(List.of(tried), revision).existIn(store.visible())).isEqualTo(isOvertaken);
    }

    @ParameterizedTest
    @ValueSource(ints = { 0, 2 })
    void aTrialOutlastsTheHistory(int kept) {
        // given a trial
        store.keepRevisions(kept);
        store.write(put("fee", "1"));
        begin(put("fee", "2"));

        // when another property is written more often than the history holds, whether the application reads meanwhile or not
        for (int i = 0; i < 10; i++) {
            store.write(put("limit", "" + i));
            if (i < 5) {
                seen();
            }
        }

        // then the trial goes on
        assertThat(TestStore.values(seen().properties())).containsExactly("fee=2", "limit=9");
    }

    @ParameterizedTest
    @CsvSource({ "tags[0], a", "tags[0], b", "tags[0], ", "tags[1], b" })
    void aWriteThatTheHistoryHasDroppedStillEndsATrial(String name, @Nullable String value) {
        store.keepRevisions(0);
        store.write(put("tags[0]", "a"));
        begin(put("tags[0]", "tried"));

        store.write(value == null ? remove(name) : put(name, value));
        store.write(put("limit", "9"));

        assertThat(seen().hasTrial()).isFalse();
    }

    @Test
    void anyWriteOvertakesATrialIfNeitherTheHistoryNorAnEarlierStateShowsIt() {
        store.keepRevisions(0);

        store.write(put("limit", "9"));

        assertThat(new TrialConflicts(List.of("fee"), 0).existIn(store.visible())).isTrue();
        assertThat(new TrialConflicts(List.of("fee"), 1).existIn(store.visible())).isFalse();
    }

    @Test
    void hypotheticalChangesCountAsWrittenLast() {
        long revision = store.write(put("tags[0]", "a"), put("fee", "1"));

        HypotheticalState after = decrypted().after(List.of(put("tags", "b"), remove("fee")));

        assertThat(after.names()).containsExactly("tags", "tags[0]");
        assertThat(requireNonNull(after.find("tags")).revision()).isEqualTo(revision + 1);
    }

    @Test
    void hypotheticalStatesDifferInChangedRemovedAndAddedNames() {
        store.write(put("changed", "1"), put("removed", "1"), put("same", "1"));
        HypotheticalState now = seen().hypothetical();

        Stream<HypotheticalState> others = Stream.of(now, now.after(List.of(put("changed", "2"), remove("removed"))),
                now.after(List.of(put("added", "1"))));

        assertThat(now.differences(others)).containsOnly("changed", "removed", "added");
    }

    @Test
    void aHypotheticalStateTakesSinglePropertiesFromAnother() {
        store.write(put("a", "1"), put("b", "1"), put("c", "1"));
        HypotheticalState now = seen().hypothetical();
        HypotheticalState other = now.after(List.of(put("a", "2"), remove("b"), put("c", "2")));

        assertThat(TestStore.values(now.with("a", other).with("b", other).properties())).containsExactly("a=2", "c=1");
    }

    private void begin(Change... changes) {
        overlay.begin(List.of(changes), store.published().revision(), decrypted());
    }

    private DecryptedState decrypted() {
        return decrypter.of(store.published());
    }

    private StateWithTrial seen() {
        return overlay.of(decrypted());
    }
}
