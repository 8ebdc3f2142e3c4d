package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static io.quarkiverse.raftconfig.properties.state.TestStore.remove;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.Proposal.Options;

/** What the reviewer of a proposal sees before the decision, and what the history shows after it. */
class ProposalReviewTest {
    private final TestStore store = new TestStore();

    @Test
    void theDifferenceComparesTheProposalWithTheCurrentValues() {
        store.write(put("fee", "1"), put("old", "1"));

        Proposal proposal = store.propose(put("fee", "2"), put("new", "3"), remove("old"), remove("absent"));

        assertThat(store.visible().differenceOf(proposal).changes())
                .extracting(it -> it.name() + ": " + valueOf(it.before()) + " to " + valueOf(it.after()))
                .containsExactlyInAnyOrder("fee: 1 to 2", "new: none to 3", "old: 1 to none");
    }

    @Test
    void theDifferenceListsPlansApartFromProperties() {
        store.planBegin(50, put("fee", "1"));
        Proposal proposal = store.propose(remove("%at+19700101T000050Z.fee"), put("%at+19700101T000130Z.banner", "Sale"));

        Proposal.Difference difference = store.visible().differenceOf(proposal);

        assertThat(difference.changes()).isEmpty();
        assertThat(difference.cancelled()).extracting(PlannedChange::name).containsExactly("fee");
        assertThat(difference.planned()).extracting(PlannedChange::name).containsExactly("banner");
    }

    @Test
    void rulesCheckTheProposedChangesUnderTheNamesOfTheirProperties() {
        Transaction write = TestStore.byAnn(put("%orders.fee", "2"), remove("old"));

        List<Change> stored = Proposal.proposing(write, Options.NONE).changes();

        assertThat(stored).map(RecordKind::meant).isEqualTo(write.changes());
    }

    @Test
    void whatAChangeExpectsBecomesAConditionOfTheProposal() {
        Transaction write = TestStore.byAnn(new Change("fee", "2", Expectation.absent()), put("banner", "Sale"));

        assertThat(Proposal.proposing(write, Options.NONE).compares())
                .containsExactly(new Transaction.Compare("fee", Expectation.absent()));
    }

    @Test
    void theAuthorIsRecognizedInAnyCase() {
        Proposal proposal = store.propose(put("fee", "2"));

        assertThat(proposal.isBy("Ann")).isTrue();
        assertThat(proposal.isBy("ben")).isFalse();
    }

    @Test
    void aProposalIsBelowAPrefixOnlyWithAllItsNames() {
        Proposal proposal = store.propose(put("shop.fee", "2"), put("shop.banner.text", "Sale"));

        assertThat(proposal.isBelow("shop.")).isTrue();
        assertThat(proposal.isBelow("shop.banner.")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({ "'', true", "%, true", "%prod., false", "shop., false" })
    void onlyTheWidestPrefixesIncludeStoredProposals(String prefix, boolean includes) {
        assertThat(Proposal.areBelow(prefix)).isEqualTo(includes);
    }

    @Test
    void aProposalIsLoggedWithoutItsValues() {
        assertThat(store.propose(put("pin", "hunter2")).toString()).contains("ann").doesNotContain("hunter2");
    }

    @Test
    void anApprovedProposalStaysInTheHistory() {
        // given two proposals
        Proposal approved = store.propose(put("fee", "2"));
        Proposal waiting = store.propose(put("banner", "Sale"));

        // when the first one is approved
        long end = store.write(put("fee", "2"), approved.removal().getFirst());

        // then it no longer waits, but both of its revisions show it
        ClientVisibleState visible = store.visible();
        assertThat(visible.proposals()).containsExactly(waiting);
        assertThat(visible.proposalMadeAt(approved.revision())).isEqualTo(approved);
        assertThat(visible.proposalEndedAt(end)).isEqualTo(approved);
        assertThat(visible.endedProposals())
                .containsExactly(new Proposal.Ended(approved, requireNonNull(visible.findRevision(end))));
    }

    @Test
    void aRetirementDoesNotHoldOnceItsApplicationHasANewProperty() {
        // given a retirement, which other applications don't affect
        Proposal retirement = proposeToRetireOrders();
        store.write(put("%billing.new", "1"));
        assertThat(retirement.retires()).isEqualTo("orders");
        assertThat(store.visible().holds(retirement)).isTrue();

        // when the application gets a property that the approver has not seen
        store.write(put("%orders.new", "1"));

        // then that property prevents the approval
        assertThat(store.visible().holds(retirement)).isFalse();
        assertThat(store.visible().changedSince(retirement)).containsExactly("%orders.new");
    }

    @Test
    void proposalsThatARetirementRemovesDoNotCountAsDecided() {
        Proposal retirement = proposeToRetireOrders();
        Proposal other = store.propose(put("%orders.banner", "Sale"));

        store.write(remove("%orders.fee"), retirement.removal().getFirst(), other.removal().getFirst());

        assertThat(store.visible().endedProposals()).extracting(Proposal.Ended::proposal).containsExactly(retirement);
    }

    private Proposal proposeToRetireOrders() {
        store.write(put("%orders.fee", "1"));
        long revision = store.apply(Proposal.retiring(TestStore.byAnn(remove("%orders.fee"))));
        return requireNonNull(store.visible().proposal(revision));
    }

    private static String valueOf(@Nullable Property property) {
        return property == null ? "none" : property.value();
    }
}
