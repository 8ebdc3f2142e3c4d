package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Stamp;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.Proposal.Options;

/** Changes that wait for a second person are stored as they were proposed, or not at all. */
class ProposalTest {
    private final ConfigState state = new ConfigState();
    private long nextIndex = 1;

    @Test
    void isStoredAsPropertiesOfAnotherProfile() {
        // given a proposal with everything that it can have
        Options options = new Options("20s", null, "2026-12-27T00:00:00Z");
        write("x", "1");
        long revision = propose("ann", options, put("%prod.shop.fee", "5"), put("x", null),
                put("%until-29261227T000000Z.y", null));

        // then it is read as it was written
        Proposal proposal = proposal(revision);
        assertThat(proposal.by()).isEqualTo("ann");
        assertThat(proposal.comment()).isEqualTo("why");
        assertThat(proposal.options()).isEqualTo(options);
        assertThat(proposal.changes()).containsExactlyInAnyOrder(put("%prod.shop.fee", "5"), put("x", null),
                put("%until-29261227T000000Z.y", null));
        assertThat(proposal.names()).containsExactlyInAnyOrder("%prod.shop.fee", "x", "y");
        assertThat(proposal.holds(state.published())).isTrue();

        // and every name is valid, and has the rules of the property
        assertThat(proposal.stored()).hasSize(3).allSatisfy(name -> {
            assertThat(PropertyName.problem(name)).isNull();
            assertThat(Proposal.KIND.has(name)).isTrue();
            assertThat(ParsedName.of(name).bare()).isIn("shop.fee", "x", "y");
        });

        // when it ends, then nothing is left
        write("ben", proposal.removal());
        assertThat(Proposal.in(state.published())).isEmpty();
        assertThat(state.published().properties().keySet()).containsExactly("x");
    }

    @Test
    void doesNotHoldAfterAnotherChangeOfItsProperty() {
        write("a", "1");
        write("b", "1");
        long ofA = propose("ann", Options.NONE, put("a", "2"));
        long ofB = propose("ann", Options.NONE, put("b", "2"));
        long ofNew = propose("ann", Options.NONE, put("new", "2"));
        write("a", "1");
        write("new", "1");
        apply(new Transaction("", null, null, List.of(put("new", null))));
        assertThat(proposal(ofA).holds(state.published())).isFalse();
        assertThat(proposal(ofNew).holds(state.published())).isFalse();
        assertThat(proposal(ofB).holds(state.published())).isTrue();
    }

    @Test
    void nobodyBecomesItsAuthorByBringingItBack() {
        // given a proposal of two changes, which was withdrawn
        long revision = propose("ann", Options.NONE, put("a", "2"), put("b", "2"));
        Proposal proposal = proposal(revision);
        write("ann", proposal.removal());

        // when another person rolls back to it, then it can't be approved
        state.apply(nextIndex++,
                CommandCodec.encode(new Rollback("ben", null, null, revision, "").stamped(new Stamp(1, 10, 10))));
        state.publish();
        assertThat(Proposal.in(state.published())).singleElement()
                .satisfies(it -> assertThat(it.holds(state.published())).isFalse());

        // and neither can a part of it
        long whole = propose("ann", Options.NONE, put("a", "2"), put("b", "2"));
        assertThat(proposal(whole).holds(state.published())).isTrue();
        write("ann", proposal(whole).removal().subList(0, 1));
        assertThat(proposal(whole).holds(state.published())).isFalse();
    }

    @Test
    void aListOrMapNeedsApprovalInEachForm() {
        NameRules rules = new NameRules(NameRules.PROTECTED, NameRules.SECRET, List.of(),
                List.of("shop.hosts", "users[1].name", "payments.*", "*.timeout"));
        for (String name : List.of("shop.hosts", "shop.hosts[0]", "shop.hosts[1].port", "shop.hosts.eu", "Shop.\"hosts\"",
                "%prod.shop.hosts", "%at-29261227T000000Z.shop.hosts", "shop", "users", "users[0].name", "payments.fee",
                "payments", "a.timeout", "a.b.timeout", "a.timeout.max")) {
            assertThat(rules.needsApproval(name)).as(name).isTrue();
        }
        for (String name : List.of("shop.hosts-of", "shop.host[0]", "shop.x", "user", "payment", "timeout", "a",
                "a.timeouts")) {
            assertThat(rules.needsApproval(name)).as(name).isFalse();
        }
        assertThat(NameRules.DEFAULTS.needsApproval("shop.hosts")).isFalse();
    }

    private Proposal proposal(long revision) {
        return Objects.requireNonNull(Proposal.find(state.published(), revision));
    }

    private static Change put(String name, @Nullable String value) {
        return new Change(name, value, Expectation.none());
    }

    private void write(String name, String value) {
        write("", List.of(put(name, value)));
    }

    private void write(String by, List<Change> changes) {
        apply(new Transaction(by, null, null, changes));
    }

    private long propose(String by, Options options, Change... changes) {
        apply(Proposal.proposing(new Transaction(by, "why", null, Stream.of(changes).toList()), options));
        return state.published().revision();
    }

    private void apply(Transaction transaction) {
        state.apply(nextIndex++, CommandCodec.encode(transaction.stamped(new Stamp(1, 10, 10).showing(1).namingCallers())));
        state.publish();
    }
}
