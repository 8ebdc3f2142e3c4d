package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.encrypted;
import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static io.quarkiverse.raftconfig.properties.state.TestStore.remove;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial.Version;

/** What the application of a node gets that has the key 1, but not the key 2. */
class StateDecrypterTest {
    private final TestStore store = new TestStore();
    private final List<String> read = new ArrayList<>();
    private final StateDecrypter decrypter = new StateDecrypter(property -> {
        read.add(property.name());
        return TestStore.decrypt(property);
    });

    @Test
    void secretsAreInClearTextAlsoInTheHistory() {
        store.write(put("pin", encrypted(1, "1")), put("fee", "5"));
        store.write(put("pin", encrypted(1, "2")));

        DecryptedState state = decrypted();

        assertThat(TestStore.values(state.table().properties())).containsExactly("fee=5", "pin=2");
        assertThat(TestStore.values(state.asOf(1).table().properties())).containsExactly("fee=5", "pin=1");
        assertThat(state.unreadable()).isEmpty();
    }

    @Test
    void onlyChangedValuesAreDecrypted() {
        // given a secret that was decrypted
        store.write(put("pin", encrypted(1, "1")));
        decrypted();
        read.clear();

        // when other properties are written
        store.write(put("fee", "5"));
        decrypted();
        store.write(put("code", encrypted(1, "2")));

        // then the secret is not decrypted again
        assertThat(TestStore.values(decrypted().table().properties())).containsExactly("code=2", "fee=5", "pin=1");
        assertThat(read).containsExactly("code");
    }

    @Test
    void aValueWithoutItsKeyIsLeftOutAndReported() {
        store.write(put("fee", "5"), put("pin", encrypted(2, "1")));
        store.planBegin(50, put("code", encrypted(2, "2")));

        DecryptedState state = decrypted();

        assertThat(TestStore.values(state.seen().properties())).containsExactly("fee=5");
        assertThat(state.unreadable()).containsExactly("pin");
        assertThat(state.changedBy(1)).containsExactly("fee", "pin");
        assertThat(state.changedBy(2)).isEmpty();
    }

    @Test
    void theApplicationKeepsTheLastValueThatItCouldRead() {
        // given a secret that the application has read
        store.write(put("pin", encrypted(1, "1")));
        decrypted();

        // when it is replaced twice with another key, and something else is written
        for (Change change : List.of(put("pin", encrypted(2, "2")), put("pin", encrypted(2, "3")), put("fee", "5"))) {
            store.write(change);
            decrypted();
        }

        // then only its configuration has a value
        assertThat(decrypted().find("pin")).isNull();
        assertThat(requireNonNull(decrypted().seen().find("pin")).value()).isEqualTo("1");
        assertThat(TestStore.values(decrypted().seen().properties())).containsExactly("fee=5", "pin=1");
    }

    @Test
    void thePropertiesBesideInternalNamesFollowEachChange() {
        // given a plan, so that the visible properties of each state are computed from those of the one before
        store.planBegin(50, put("code", "1"));
        assertThat(decrypted().table().properties()).isEmpty();

        for (Change change : List.of(put("fee", "5"), put("pin", encrypted(1, "1")), put("pin", encrypted(2, "2")),
                put("pin", encrypted(1, "3")), remove("fee"), put("code", "2"), remove("pin"))) {
            // when
            store.write(change);

            // then they are those that a node finds which has just started
            assertThat(decrypted().table()).isEqualTo(new StateDecrypter(TestStore::decrypt).of(store.published()).table());
        }
    }

    @Test
    void removingAnUnreadableSecretRemovesItsLastValue() {
        store.write(put("pin", encrypted(1, "1")));
        decrypted();
        store.write(put("pin", encrypted(2, "2")));
        decrypted();

        store.write(remove("pin"));

        assertThat(decrypted().seen().properties()).isEmpty();
        assertThat(decrypted().unreadable()).isEmpty();
    }

    @Test
    void theNamesChangeWhenASecretBecomesReadableButNotWithItsNextValue() {
        store.write(put("pin", encrypted(2, "1")));
        Version unreadable = decrypted().seen().version();
        store.write(put("pin", encrypted(1, "2")));
        Version readable = decrypted().seen().version();
        store.write(put("pin", encrypted(1, "3")));

        assertThat(readable.hasNamesOf(unreadable)).isFalse();
        assertThat(decrypted().seen().version().hasNamesOf(readable)).isTrue();
    }

    @Test
    void afterAGapInTheHistoryAllValuesAreDecrypted() {
        // given a decrypter that has missed more revisions than the history has
        store.keepRevisions(1);
        store.write(put("old", encrypted(1, "0")));
        decrypted();
        store.write(remove("old"), put("pin", encrypted(1, "1")), put("code", encrypted(2, "2")));
        store.write(put("pin", encrypted(1, "3")));

        // then it has the current values, and the rest of the history
        DecryptedState state = decrypted();
        assertThat(TestStore.values(state.table().properties())).containsExactly("pin=3");
        assertThat(TestStore.values(state.at(2).properties())).containsExactly("pin=1");
        assertThat(state.unreadable()).containsExactly("code");
        assertThat(state.newestFirst()).extracting(Revision::revision).containsExactly(3L);
    }

    @Test
    void theDecryptedHistoryForgetsWhatTheStoredOneForgets() {
        store.keepRevisions(2);
        for (String value : List.of("1", "2", "3")) {
            store.write(put("pin", encrypted(1, value)));
            decrypted();
        }

        assertThat(decrypted().newestFirst()).extracting(Revision::revision).containsExactly(3L, 2L);
    }

    @Test
    void aRequestForAnEarlierStateGetsTheNewestOne() {
        store.write(put("pin", encrypted(1, "1")));
        PublishedState earlier = store.published();
        store.write(put("pin", encrypted(1, "2")));
        DecryptedState newest = decrypted();

        assertThat(decrypter.of(earlier)).isSameAs(newest);
        assertThat(decrypted()).isSameAs(newest);
    }

    @Test
    void aRepairedStateReplacesAWrongOneThatHadComeFurther() {
        // given a wrong state at revision 2
        store.write(put("wrong", encrypted(1, "1")));
        store.write(put("wrong", encrypted(1, "2")));
        PublishedState wrong = store.published();
        Version before = decrypted().seen().version();

        // when the right one at revision 1 replaces it
        TestStore right = new TestStore();
        right.write(put("pin", encrypted(1, "3")));
        store.replaceWith(right);

        // then that is the later one
        assertThat(TestStore.values(decrypted().table().properties())).containsExactly("pin=3");
        assertThat(before.isBefore(decrypted().seen().version())).isTrue();
        assertThat(decrypter.of(wrong).repairs()).isEqualTo(1);
    }

    @Test
    void theLeaderMakesAPlanWithItsValueInClearText() {
        store.planBegin(50, put("pin", encrypted(1, "1")));

        NextPlanStep step = requireNonNull(decrypted().due(store.advanceTo(50), Set.of()));

        assertThat(step.transaction().changes()).contains(put("pin", "1"));
    }

    private DecryptedState decrypted() {
        return decrypter.of(store.published());
    }
}
