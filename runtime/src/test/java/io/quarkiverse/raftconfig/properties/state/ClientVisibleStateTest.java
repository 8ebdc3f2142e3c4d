package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;

/** Clients get properties and their history without the names that store plans, proposals and tokens. */
class ClientVisibleStateTest {
    private static final String PLAN = "%at+19700101T000050Z.banner";
    private static final Change TOKEN = StoredToken.granting("a".repeat(64),
            new TokenScope("orders", List.of("prod"), "issuer", true));

    private final TestStore store = new TestStore();

    @Test
    void internalNamesAreNotProperties() {
        // given two properties, a plan, a proposal and a token
        store.write(put("fee", "1"), put("%atlas.fee", "2"), put(PLAN, "Sale"), TOKEN);
        store.propose(put("fee", "3"));
        ClientVisibleState visible = store.visible();

        // then clients find only the properties, though the others need memory too
        assertThat(TestStore.values(visible.table().properties())).containsExactly("%atlas.fee=2", "fee=1");
        assertThat(visible.profiles()).containsExactly("atlas");
        assertThat(visible.get("fee")).map(Property::value).contains("1");
        assertThat(visible.get(PLAN)).isEmpty();
        assertThat(visible.get(TOKEN.name())).isEmpty();
        assertThat(visible.sizeBytes()).isEqualTo(store.published().sizeBytes());
    }

    @Test
    void theHistoryHasNoInternalNames() {
        // given a revision with a property and a plan, and one with only a token
        store.write(put("fee", "1"), put(PLAN, "Sale"));
        store.write(TOKEN);
        ClientVisibleState visible = store.visible();

        // then both revisions are there, but only the property has changed
        assertThat(visible.revisionsAfter(0)).extracting(it -> it.changes().size()).containsExactly(1, 0);
        assertThat(visible.newestFirst()).extracting(it -> it.changes().size()).containsExactly(0, 1);
        assertThat(requireNonNull(visible.findRevision(2)).changes()).isEmpty();
        assertThat(visible.changedAfter(0)).containsExactly("fee");
        assertThat(visible.diff(0, 2, "")).extracting(PropertyChange::name).containsExactly("fee");
        assertThat(visible.historyOf("fee")).extracting(Revision::revision).containsExactly(1L);
        assertThat(visible.historyOf(PLAN)).isEmpty();
    }

    @Test
    void anEarlierRevisionHasTheValuesOfThatTime() {
        store.write(put("fee", "1"), put(PLAN, "Sale"));
        store.write(put("fee", "2"));

        assertThat(TestStore.values(store.visible().at(1).properties())).containsExactly("fee=1");
        assertThat(TestStore.values(store.visible().asOf(1).table().properties())).containsExactly("fee=1");
        assertThat(TestStore.values(store.visible().at(2).properties())).containsExactly("fee=2");
    }

    @Test
    void aRevisionBeforeTheHistoryIsCompacted() {
        // given a history with the last of three revisions
        store.keepRevisions(1);
        List.of("1", "2", "3").forEach(value -> store.write(put("fee", value)));
        ClientVisibleState visible = store.visible();

        // then it reaches back to the state before that revision
        assertThat(visible.oldestRevision()).isEqualTo(3);
        assertThat(visible.firstRevisionAfter(2)).isEqualTo(3);
        assertThat(visible.reaches(2)).isTrue();
        assertThat(visible.reaches(1)).isFalse();
        assertThatExceptionOfType(RevisionCompacted.class).isThrownBy(() -> visible.at(1));
    }

    @Test
    void aRevisionThatDoesNotExistYetHasNothing() {
        store.write(put("fee", "1"));

        assertThat(store.visible().findRevision(2)).isNull();
        assertThat(store.visible().planEvents(2)).isEmpty();
        assertThat(store.visible().proposalMadeAt(2)).isNull();
        assertThat(store.visible().proposalEndedAt(2)).isNull();
    }

    @Test
    void theLastChangeOfEachPropertyIsListedNewestFirst() {
        store.write(put("old", "1"));
        store.write(put("fee", "1"), put("banner", "Sale"), put("hidden", "1"));
        store.write(put("fee", "2"));

        Map<String, Revision> changes = store.visible().lastChangesAfter(1, name -> !name.equals("hidden"));

        assertThat(changes.keySet()).containsExactly("fee", "banner");
        assertThat(changes.values()).extracting(Revision::revision).containsExactly(3L, 2L);
        assertThat(store.visible().asOf(2).lastChangesAfter(1, "fee"::equals).values()).extracting(Revision::revision)
                .containsExactly(2L);
    }

    @Test
    void aPropertyThatHasItsValueAgainDiffersOnlyIfTheHistoryCannotShowThat() {
        // given a fee that was changed and changed back
        store.write(put("fee", "1"));
        store.write(put("fee", "2"));
        store.write(put("fee", "1"), put("banner", "Sale"));
        assertThat(store.visible().differingFrom(1, name -> true)).containsOnlyKeys("banner");

        // when the history loses its first value, then it counts as different
        store.keepRevisions(2);
        store.write(put("banner", "Welcome"));
        assertThat(store.visible().differingFrom(1, name -> true)).containsOnlyKeys("banner", "fee");
    }

    @Test
    void plansAreFoundByTheNamesOfTheirProperties() {
        store.planEnd(90, put("fee", "1"));
        store.planBegin(50, put("banner", "Sale"));

        assertThat(store.visible().plans()).extracting(PlannedChange::name).containsExactly("banner", "fee");
        assertThat(store.visible().plansOf(Set.of("fee", "other"))).containsExactly(store.visible().planOf("fee"));
        assertThat(store.visible().planOf("other")).isNull();
    }

    @Test
    void statesAreLoggedWithoutValues() {
        store.write(put("pin", "hunter2"));
        HypotheticalState hypothetical = new StateDecrypter(TestStore::decrypt).of(store.published()).seen().hypothetical();

        assertThat(List.<Object> of(store.published(), store.visible(), hypothetical))
                .allSatisfy(it -> assertThat(it.toString()).contains("revision ").doesNotContain("hunter2"));
    }
}
