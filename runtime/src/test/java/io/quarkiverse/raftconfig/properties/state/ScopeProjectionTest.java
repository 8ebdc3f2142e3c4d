package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.encrypted;
import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static io.quarkiverse.raftconfig.properties.state.TestStore.remove;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import com.sun.management.ThreadMXBean;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;

/** The holder of a token gets only its part of the state, and the same part from every node. */
class ScopeProjectionTest {
    private static final TokenScope ORDERS = new TokenScope("orders", List.of("prod"), "issuer", true);
    private static final int KEY_OF_HOLDERS = 7;
    private static final ScopeProjection.Secrets SECRETS = new ScopeProjection.Secrets() {
        @Override
        public @Nullable String valueOf(Property stored) {
            String value = TestStore.decrypt(stored);
            return value == null ? null : encrypted(KEY_OF_HOLDERS, value);
        }

        @Override
        public boolean isSecret(Property stored) {
            return stored.name().endsWith("pin");
        }
    };

    private final TestStore store = new TestStore();
    private final ScopeProjection projection = new ScopeProjection(ORDERS, SECRETS, store.published());

    @Test
    void theHistoryHasGapsWhereOtherApplicationsWereChanged() {
        store.write(put("%orders.a", "1"), put("%billing.a", "1"));
        store.write(put("%billing.b", "1"));
        store.write(put("timeout", "1"));
        store.write(put("%billing.c", "1"));

        PublishedState state = projected();

        assertThat(state.revision()).isEqualTo(4);
        assertThat(TestStore.values(state.properties())).containsExactly("%orders.a=1", "timeout=1");
        assertThat(state.history().after(0)).extracting(Revision::revision).containsExactly(1L, 3L);
        assertThat(state.history().changedAfter(0)).containsOnly("%orders.a", "timeout");
    }

    @Test
    void anUpdatedProjectionEqualsANewOne() {
        store.keepRevisions(3);
        for (Change change : List.of(put("a", "1"), put("%billing.a", "1"), put("pin", encrypted(1, "1")), put("a", "2"),
                put("%prod.b", "1"), remove("a"))) {
            store.write(change);

            PublishedState anew = new ScopeProjection(ORDERS, SECRETS, store.published()).state();
            assertThat(projected().properties()).isEqualTo(anew.properties());
            assertThat(projected().history().newestFirst()).containsExactlyElementsOf(anew.history().newestFirst());
        }
    }

    @Test
    void afterAGapInTheHistoryTheProjectionStartsAgain() {
        // given a secret without its key, whose removal the history has forgotten
        store.keepRevisions(1);
        store.write(put("pin", encrypted(2, "1")));
        projected();
        store.write(remove("pin"), put("a", "1"));
        store.write(put("b", "1"));

        // then nothing is left of it
        assertThat(TestStore.values(projected().properties())).containsExactly("a=1", "b=1");
        assertThat(projected().history().oldestRevision()).isEqualTo(3);
        assertThat(projection.unreadable()).isEmpty();
    }

    @Test
    void afterARepairTheProjectionStartsAgain() {
        store.write(put("wrong", "1"));
        projected();
        TestStore right = new TestStore();
        right.write(put("right", "1"));

        store.replaceWith(right);

        assertThat(TestStore.values(projected().properties())).containsExactly("right=1");
    }

    @Test
    void secretsAreEncryptedForTheHoldersAlsoInTheHistory() {
        store.write(put("pin", encrypted(1, "1")));
        store.write(put("pin", encrypted(1, "2")));

        assertThat(TestStore.values(projected().properties())).containsExactly("pin=" + encrypted(KEY_OF_HOLDERS, "2"));
        assertThat(TestStore.values(projected().at(1).properties())).containsExactly("pin=" + encrypted(KEY_OF_HOLDERS, "1"));
        assertThat(projection.unreadable()).isEmpty();
    }

    @Test
    void aSecretWithoutItsKeyIsUnreadableUntilItIsReplaced() {
        store.write(put("pin", encrypted(2, "1")), put("%billing.pin", encrypted(2, "1")));
        projected();
        assertThat(projection.unreadable()).containsExactly("pin");

        store.write(put("pin", encrypted(1, "2")));
        projected();
        assertThat(projection.unreadable()).isEmpty();
    }

    /** A holder that finds its revision in the history with other values would report that the store has gone back. */
    @Test
    void theHistoryBeginsAfterTheReplacementOfASecretWhoseKeyIsLost() {
        store.write(put("pin", encrypted(2, "1")));
        store.write(put("pin", encrypted(1, "2")));
        store.write(put("a", "1"));

        assertThat(projected().history().reaches(1)).isFalse();
        assertThat(projected().history().after(2)).extracting(Revision::revision).containsExactly(3L);
    }

    @Test
    void sharedSecretsAreWithheldFromAHolderOfOnlyItsOwn() {
        store.write(put("%orders.pin", "1"), put("%prod.pin", encrypted(2, "2")), put("fee", "5"), put("pin", "3"));

        var own = new ScopeProjection(new TokenScope("orders", List.of("prod"), "issuer", false), SECRETS, store.published());

        assertThat(TestStore.values(own.state().properties())).containsExactly("%orders.pin=1",
                "%prod.pin=" + EncryptedValue.WITHHELD,
                "fee=5", "pin=" + EncryptedValue.WITHHELD);
        assertThat(own.unreadable()).isEmpty();
    }

    @Test
    void aTriedSecretIsEncryptedForTheHolders() {
        assertThat(projection.forHolders(put("pin", encrypted(1, "1")), 1))
                .isEqualTo(put("pin", encrypted(KEY_OF_HOLDERS, "1")));
        assertThat(projection.forHolders(remove("pin"), 1)).isEqualTo(remove("pin"));
    }

    @Test
    void holdersSeeCommentsButNotWhyAPlanWasDropped() {
        store.planBegin(50, put("fee", "1"));
        store.apply(store.dueAt(50).dropped("billing rejects it").transaction());

        assertThat(projected().history().after(0)).extracting(Revision::comment).containsExactly("why",
                "planned change dropped: the history of a member has the reason");
    }

    @Test
    void aChangeOfAnotherApplicationReachesAHolderAsAnEmptyStepWhenItIsNeeded() {
        // given a holder that is up to date
        DeltaEncoder encoder = new DeltaEncoder(true);
        store.write(put("a", "1"));
        PublishedState holder = step(encoder, null);
        assertThat(encoder.lacksOnlyRevisionOf(projected())).isFalse();

        // when another application is changed, then the holder only lacks the number of that revision
        store.write(put("%billing.a", "1"));
        assertThat(encoder.lacksOnlyRevisionOf(projected())).isTrue();
        assertThat(encoder.begin(projected(), 1)).isFalse();

        // and it gets that number on request
        holder = step(encoder, holder);
        assertThat(holder.revision()).isEqualTo(2);
        assertThat(TestStore.values(holder.properties())).containsExactly("a=1");
    }

    @Test
    void aStepSkipsTheRevisionsOfOtherApplications() {
        DeltaEncoder encoder = new DeltaEncoder(true);
        store.write(put("a", "1"));
        PublishedState holder = step(encoder, null);
        store.write(put("%billing.a", "1"));
        store.write(put("a", "2"));
        assertThat(encoder.lacksOnlyRevisionOf(projected())).isFalse();

        holder = step(encoder, holder);

        assertThat(TestStore.values(holder.properties())).containsExactly("a=2");
        assertThat(holder.history().after(0)).extracting(Revision::revision).containsExactly(1L, 3L);
    }

    /** A source has a projection for each application, so an import would otherwise take longer with each of them. */
    @Test
    void aLargeWriteOfAnotherApplicationCostsNoMoreThanASmallOne() {
        bytesOfUpdateAfterBillingWrites(1);
        long ofOne = bytesOfUpdateAfterBillingWrites(1);

        // A look at each name takes more than 50 bytes. The margin is for the JVM, which allocates when it compiles.
        assertThat(bytesOfUpdateAfterBillingWrites(2_000)).isLessThan(ofOne + 50_000);
    }

    /** What this thread allocates for it. */
    private long bytesOfUpdateAfterBillingWrites(int properties) {
        store.write(IntStream.range(0, properties).mapToObj(it -> put("%billing.a" + it, "of " + properties))
                .toArray(Transaction.Change[]::new));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        projection.update(store.published());
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private PublishedState projected() {
        projection.update(store.published());
        return projection.state();
    }

    private PublishedState step(DeltaEncoder encoder, @Nullable PublishedState holder) {
        assertThat(encoder.begin(projected())).isTrue();
        DeltaDecoder decoder = new DeltaDecoder();
        while (encoder.isInStep()) {
            decoder.add(encoder.next(1_000));
        }
        return decoder.apply(holder);
    }
}
