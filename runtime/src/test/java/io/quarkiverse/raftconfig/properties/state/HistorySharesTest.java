package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.encrypted;
import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static io.quarkiverse.raftconfig.properties.state.TestStore.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.RestorePart;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;

/** Each application keeps its history. */
@Tag("slow")
class HistorySharesTest {
    private static final long ANY = Long.MAX_VALUE;
    private static final List<String> PREFIXES = List.of("%orders.", "%billing.", "%stock.", "shared.");

    private final TestStore store = new TestStore().withShares(new HistoryLimits(5, ANY, ANY));

    @Test
    void theApplicationWithMostRevisionsLosesItsOldest() {
        // given two revisions of billing, and then many of orders
        store.write(put("%billing.x", "1"));
        store.write(put("%billing.x", "2"));
        writeOrders(10, "1");

        // then the history of all has only the last ones, but billing can still go back
        assertThat(store.published().history().kept().keySet()).containsExactly(1L, 2L, 10L, 11L, 12L);
        assertThatThrownBy(() -> store.visible().at(1)).isInstanceOf(RevisionCompacted.class);
        assertThat(oldest("")).isEqualTo(10);
        assertThat(oldest("%orders.")).isEqualTo(10);
        store.apply(new Rollback("ann", null, null, 1, "%billing."));
        assertThat(store.published().get("%billing.x")).map(Property::value).hasValue("1");
    }

    @Test
    void theApplicationWithMostBytesLosesItsOldestEvenIfItHasFewerRevisions() {
        store.withShares(new HistoryLimits(100, ANY, 5_000));
        for (int i = 0; i < 8; i++) {
            store.write(put("%billing.x", "1"));
        }
        writeOrders(10, "x".repeat(1_000));

        assertThat(oldest("%billing.")).isEqualTo(1);
        assertThat(oldest("%orders.")).isEqualTo(17);
    }

    @Test
    void othersDoNotPayForALargeNewestRevision() {
        store.withShares(new HistoryLimits(100, ANY, 5_000));
        store.write(put("%billing.x", "1"));
        writeOrders(2, "x".repeat(10_000));
        assertThat(store.published().history().kept().keySet()).containsExactly(1L, 3L);

        store.write(put("%billing.x", "2"));
        assertThat(store.published().history().kept().keySet()).containsExactly(1L, 4L);
    }

    @Test
    void aRevisionOfSeveralApplicationsKeepsTheChangesOfTheOthers() {
        store.write(put("%billing.x", "1"), put("%orders.x", "1"));
        writeOrders(10, "2");

        assertThat(store.visible().narrowedTo("%billing.").findRevision(1)).isNotNull()
                .satisfies(it -> assertThat(it.changes()).map(PropertyChange::name).containsExactly("%billing.x"));
    }

    @Test
    void aPartOfAProposalIsNotShownAsAProposal() {
        Proposal proposal = store.propose(put("%billing.x", "1"), put("%orders.x", "1"));
        store.write(proposal.removal().toArray(Change[]::new));
        assertThat(store.visible().endedProposals()).hasSize(1);

        writeOrders(10, "2");

        assertThat(store.visible().endedProposals()).isEmpty();
        assertThat(store.visible().narrowedTo("%billing.").proposalMadeAt(1)).isNull();
    }

    @Test
    void theSharedPropertiesKeepTheirHistoryWhileTheOtherApplicationsAreQuiet() {
        // given that billing has no revision left, because the store had only room for one
        store.withShares(new HistoryLimits(1, ANY, ANY)).write(put("%billing.x", "1"));
        store.write(put("shared", "1"));
        store.withShares(new HistoryLimits(5, ANY, ANY));

        writeOrders(10, "1");

        assertThat(oldest("shared")).isEqualTo(1);
    }

    @Test
    void aStoreWithOneApplicationDropsItsOldestRevision() {
        store.write(put("shared", "1"));
        writeOrders(10, "1");

        assertThat(store.published().history().kept().keySet()).containsExactly(7L, 8L, 9L, 10L, 11L);
    }

    @Test
    void aStoreWithoutApplicationsKeepsTheFormatOfItsState() {
        for (int i = 0; i < 10; i++) {
            store.write(put("shared", "1"));
        }

        assertThat(store.published().history().isUneven()).isFalse();
        assertThat(oldest("%billing.")).isEqualTo(6);
    }

    @Test
    void aLowerFeatureLevelDropsTheOldestRevision() {
        TestStore earlier = new TestStore();
        earlier.keepRevisions(2);
        earlier.write(put("%billing.x", "1"));
        earlier.write(put("%orders.x", "1"));
        earlier.write(put("%orders.x", "2"));

        assertThat(earlier.visible().narrowedTo("%billing.").oldestRevision()).isEqualTo(2);
    }

    @Test
    void theWholeHistoryCanStillBeDeleted() {
        store.write(put("%billing.x", "1"));
        writeOrders(10, "1");

        store.withShares(HistoryLimits.NOTHING).write(put("%orders.x", "2"));

        assertThat(store.published().history()).isEqualTo(History.forgottenUpTo(12));
    }

    @Test
    void aRestoredBackupHasTheHistoryOfEachApplication() {
        store.write(put("%billing.x", "1"));
        store.write(put("%billing.x", "2"));
        writeOrders(10, "1");

        ConfigState restored = new ConfigState();
        long index = 0;
        for (RestorePart part : Backup.of(store.published(), "", "", 0).parts("restore")) {
            restored.apply(++index, CommandCodec.encode(part));
        }
        restored.publish();

        ClientVisibleState state = restored.published().visible();
        assertThat(state.narrowedTo("%billing.").at(1).get("%billing.x")).map(Property::value).hasValue("1");
        assertThat(state.narrowedTo("%orders.").oldestRevision()).isEqualTo(10);
    }

    @Test
    void applicationsThatAreLongGoneAreForgotten() {
        for (int i = 0; i < HistoryTrimmer.OWNERS_MAX + 3; i++) {
            store.write(put("%app" + i + ".x", "1"));
        }

        assertThat(store.published().history().shares().byOwner()).hasSize(HistoryTrimmer.OWNERS_MAX);
        assertThat(oldest("%app0.")).isEqualTo(4);
    }

    @Test
    void theBytesOfAnUnevenHistoryStayAsTheyAre() {
        store.withShares(new HistoryLimits(2, ANY, ANY));
        store.write(put("%b.x", "1"));
        store.write(put("%o.x", "1"));
        store.write(put("%o.x", "2"));

        assertThat(HexFormat.of().formatHex(StateWriter.toBytes(out -> StateImageCodec.write(out, store.published(), null))))
                .isEqualTo("0803030200020425622e78013101010103616e6ee807010377687904256f2e78013203020203616e6ee807010377"
                        + "687900000001020303616e6e00e80701037768790104256f2e7801013102020103616e6ee8070103776879010361"
                        + "6e6e00e8070103776879010425622e780001016f02000000");
    }

    /** After each random write, everything that is made from the history is compared with a store that has dropped nothing. */
    @ParameterizedTest
    @ValueSource(ints = { 1, 2, 3, 4, 5, 6 })
    void noEarlierStateHasAPartMissing(int seed) {
        Random random = new Random(seed);
        store.withShares(new HistoryLimits(12, ANY, seed % 2 == 0 ? ANY : 2_500));
        TestStore complete = new TestStore();
        StateDecrypter decrypter = new StateDecrypter(TestStore::decrypt);
        for (int i = 0; i < 150; i++) {
            Change[] changes = randomChanges(random);
            store.write(changes);
            complete.write(changes);

            PublishedState state = store.published();
            PREFIXES.forEach(prefix -> assertSameStates(state.visible().narrowedTo(prefix), complete.visible(), prefix));
            assertSameStates(state.visible(), complete.visible(), "");
            assertThat(store.reread().history()).isEqualTo(state.history());
            assertThat(decrypter.of(state).stored.history())
                    .isEqualTo(new StateDecrypter(TestStore::decrypt).of(state).stored.history());
            assertThat(state.forFollower().history().kept()).isEqualTo(state.history().kept().tailMap(oldest(""), true));
            assertThat(state.forFollower().history().isUneven()).isFalse();
        }
        assertThat(oldest("%stock.")).isLessThan(oldest("%orders."));
    }

    /** Half of them are of orders. */
    private static Change[] randomChanges(Random random) {
        return Stream.generate(() -> PREFIXES.get(Math.max(0, random.nextInt(7) - 3)) + random.nextInt(3))
                .limit(1 + random.nextInt(2)).distinct().toList().stream().map(name -> switch (random.nextInt(4)) {
                    case 0 -> remove(name);
                    case 1 -> put(name, encrypted(1, "secret" + random.nextInt()));
                    default -> put(name, "value " + random.nextInt());
                }).toArray(Change[]::new);
    }

    private static void assertSameStates(ClientVisibleState state, ClientVisibleState complete, String prefix) {
        for (long revision = state.oldestRevision() - 1; revision <= state.revision(); revision++) {
            assertThat(state.at(revision).below(prefix)).isEqualTo(complete.at(revision).below(prefix));
        }
    }

    private void writeOrders(int times, String value) {
        for (int i = 0; i < times; i++) {
            store.write(put("%orders.x", value));
        }
    }

    private long oldest(String prefix) {
        return store.visible().narrowedTo(prefix).oldestRevision();
    }
}
