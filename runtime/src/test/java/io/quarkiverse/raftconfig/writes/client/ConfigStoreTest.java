package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.Deadline;
import io.quarkiverse.raftconfig.writes.kinds.ChangeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.rules.ApplicationChecks;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/** The two stores: what they answer, what they throw, and what never reaches the log. */
class ConfigStoreTest {
    private static final WriteLimits LIMITS = new WriteLimits(20, 10, new StoreLimits(3, 1_000), 2, 25, 30, 600_000, false);

    private final AtomicLong nowMillis = new AtomicLong();
    private final InMemoryNode replica = new InMemoryNode(nowMillis::get);
    private final List<Runnable> completions = new ArrayList<>();
    private final AnyThread thread = new AnyThread();
    private final ConfigClient client = new ConfigClient(replica, TestRules.of(LIMITS, NameRules.DEFAULTS), thread,
            10);
    private final ConfigStore store = new BlockingConfigStore(client, thread);
    private final ReactiveConfigStore reactive = new UniConfigStore(client);

    @Test
    void writesAreReadBack() {
        Property written = store.put("a", "1", WriteOptions.DEFAULTS.withComment("why"));
        assertThat(store.get("a")).contains(written);
        assertThat(written.comment()).isEqualTo("why");
        assertThat(store.snapshot().revision()).isEqualTo(1);
        assertThat(reactive.get("a").await().indefinitely()).contains(written);
        assertThat(store.delete("a")).isTrue();
        assertThat(reactive.delete("a").await().indefinitely()).isFalse();
        assertThat(store.get("a")).isEmpty();
    }

    @Test
    void aChangeHasTheNameOfWhoMakesIt() {
        // given a thread on which a user is logged in
        thread.caller = "ann\nlee";
        assertThat(store.put("a", "1").modifiedBy()).isEqualTo("ann?lee");
        assertThat(reactive.put("a", "2").await().indefinitely().modifiedBy()).isEqualTo("ann?lee");
        store.rollback(1, "", WriteOptions.DEFAULTS);

        // or another name, if the application says so
        store.delete("a", WriteOptions.DEFAULTS.withBy("cleanup"));
        assertThat(store.history("a")).extracting(Revision::by).containsExactly("cleanup", "ann?lee", "ann?lee", "ann?lee");
        assertThatThrownBy(() -> WriteOptions.DEFAULTS.withBy("a\nb")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> WriteOptions.DEFAULTS.withBy(" ")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aUniDoesNothingUntilSubscribedTo() {
        var put = reactive.put("a", "1");
        assertThat(replica.proposals).isZero();
        put.await().indefinitely();
        assertThat(replica.proposals).isEqualTo(1);
    }

    @Test
    void aUniCompletesWhereItsSubscriberWantsItTo() {
        thread.tellsBy = completions::add;
        List<Property> seen = new ArrayList<>();
        reactive.put("a", "1").subscribe().with(seen::add);
        assertThat(seen).isEmpty();
        completions.forEach(Runnable::run);
        assertThat(seen).hasSize(1);
    }

    @Test
    void whatTheApplicationDeclaresIsNotAskedOnTheThreadOfTheNode() throws InterruptedException {
        // given a store whose rules note who asks them, and a value to come back
        List<String> askedOn = new CopyOnWriteArrayList<>();
        ApplicationChecks checks = (name, value) -> {
            askedOn.add(Thread.currentThread().getName());
            return List.of();
        };
        var judged = new ConfigClient(replica, TestRules.of(LIMITS, NameRules.DEFAULTS, checks), thread, 10);
        store.put("a", "1");
        store.put("a", "2");

        // when the node's own thread tells the state that a rollback is judged by
        replica.hold();
        CompletableFuture<Outcome.RolledBack> done = TestWrites
                .rollBack(judged, new Rollback("", null, null, 1, ""), Duration.ofSeconds(5))
                .subscribeAsCompletionStage();
        Thread node = new Thread(replica::release, "node");
        node.start();
        node.join();

        // then it is judged on another
        assertThat(done.join().changed()).isTrue();
        assertThat(askedOn).isNotEmpty().doesNotContain("node");
    }

    @Test
    void onAnEventLoopWhatMayWaitFailsAtOnceAndTellsTheWayOut() {
        thread.isEventLoop = true;
        assertThatIllegalStateException().isThrownBy(() -> store.put("a", "1"))
                .withMessageContaining("ReactiveConfigStore");
        assertThatIllegalStateException().isThrownBy(() -> store.get("a"));
        assertThatIllegalStateException().isThrownBy(() -> store.awaitRevision(1, Duration.ofSeconds(1)));
        assertThat(replica.proposals).isZero();
        // What never waits is no harm.
        assertThat(store.get("a", ReadOptions.LOCAL)).isEmpty();
        assertThat(store.snapshot().revision()).isZero();
    }

    @Test
    void anExpectationThatDoesNotHoldTellsTheRevision() {
        store.put("a", "1");
        assertThatExceptionOfType(RevisionMismatch.class)
                .isThrownBy(() -> store.put("a", "2", WriteOptions.DEFAULTS.withExpectation(Expectation.absent())))
                .satisfies(it -> assertThat(it.currentRevision()).isEqualTo(1));
    }

    @Test
    void whatTheNodeCouldNotDoIsTold() {
        fails(RequestFailure.NO_LEADER, NoLeader.class);
        fails(RequestFailure.OUTCOME_UNKNOWN, OutcomeUnknown.class);
        fails(RequestFailure.STORE_FULL, LimitExceeded.class);
        fails(RequestFailure.TOO_MANY_REQUESTS, LimitExceeded.class);
    }

    private void fails(RequestFailure kind, Class<? extends Throwable> expected) {
        replica.failWith(kind);
        assertThatThrownBy(() -> store.put("a", "1")).isInstanceOf(expected);
        assertThatThrownBy(() -> reactive.put("a", "1").await().indefinitely()).isInstanceOf(expected);
        replica.failWith(null);
    }

    @Test
    void aReadThatCanNotBeConfirmedFailsAndALocalOneDoesNot() {
        replica.failWith(RequestFailure.NO_LEADER);
        assertThatThrownBy(() -> store.get("a")).isInstanceOf(NoLeader.class);
        assertThat(store.get("a", ReadOptions.LOCAL)).isEmpty();
        assertThat(replica.linearizableReads).isEqualTo(1);
    }

    @Test
    void aReadWaitsForTheRevisionThatItNeeds() {
        var waiting = reactive.get("a", ReadOptions.LOCAL.withMinRevision(2)).subscribeAsCompletionStage();
        store.put("a", "1");
        assertThat(waiting).isNotDone();
        store.put("a", "2");
        assertThat(waiting.join()).hasValueSatisfying(it -> assertThat(it.value()).isEqualTo("2"));
    }

    @Test
    void aWriteThatIsNotAnsweredIsUnknown() {
        replica.limits = TimeLimits.PRODUCTION;
        replica.hold();
        var soon = WriteOptions.DEFAULTS.withTimeout(Duration.ofMillis(1));
        assertThatThrownBy(() -> store.put("a", "1", soon)).isInstanceOf(OutcomeUnknown.class);
    }

    /** The read before a rollback, or the first try of a write, may use up the timeout. */
    @Test
    void aWriteWithoutTimeLeftIsNotProposed() {
        Transaction transaction = new Transaction("test", null, null, List.of(new Change("a", "1", Expectation.none())));
        Deadline deadline = client.nodeClient().deadline(Duration.ofSeconds(3));
        nowMillis.set(3_000);
        CompletableFuture<Outcome> written = client.nodeClient().proposingOnce(transaction, deadline);
        assertThat(written).failsWithin(Duration.ZERO).withThrowableThat().withCauseInstanceOf(NoLeader.class);
        assertThat(replica.proposals).isZero();
    }

    /** An endless timeout would overflow when it is added to the time. */
    @Test
    void nobodyWaitsForEver() {
        for (Duration endless : List.of(ChronoUnit.FOREVER.getDuration(), Duration.ofMillis(Long.MAX_VALUE), Duration.ZERO)) {
            assertThatThrownBy(() -> WriteOptions.DEFAULTS.withTimeout(endless)).isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("at most one day");
            assertThatThrownBy(() -> reactive.awaitRevision(1, endless)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void anInterruptedCallerIsToldAndStaysInterrupted() {
        replica.hold();
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> store.put("a", "1")).isInstanceOf(OutcomeUnknown.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aKeyThatIsUsedForSomethingElseIsRefused() {
        store.put("a", "1", WriteOptions.DEFAULTS.withIdempotencyKey("k"));
        assertThat(store.put("a", "1", WriteOptions.DEFAULTS.withIdempotencyKey("k")).revision()).isEqualTo(1);
        assertThatExceptionOfType(Refused.class)
                .isThrownBy(() -> store.put("a", "2", WriteOptions.DEFAULTS.withIdempotencyKey("k")));
        replica.forgetKeysAbove(1);
        assertThatExceptionOfType(LimitExceeded.class)
                .isThrownBy(() -> store.put("a", "2", WriteOptions.DEFAULTS.withIdempotencyKey("l")))
                .satisfies(it -> assertThat(it.kind()).isEqualTo(LimitExceeded.Kind.TOO_MANY_REQUESTS));
    }

    @Test
    void whatIsNotAllowedNeverReachesTheLog() {
        refused(put("a..b", "1"));
        refused(put("quarkus.http.port", "1"));
        refused(put("a", "${b}"));
        refused(remove("a*b"));
        tooLarge(put("a", "12345678901"));
        tooLarge(put("abcdefghijklmnopqrstu", "1"));
        tooLarge(put("a", "1"), put("b", "1"), put("c", "1"));
        tooLarge(put("abcdefgh", "1234567"), put("bbcdefgh", "1234567"));
        assertThat(replica.proposals).isZero();
        // At the limit it goes through.
        TestWrites.write(client, transaction(put("abcdefghijklmnopqrst", "1")), Duration.ofSeconds(1)).await().indefinitely();
        TestWrites.write(client, transaction(put("a", "1234567890")), Duration.ofSeconds(1)).await().indefinitely();
    }

    @Test
    void whatIsProtectedMayBeRemoved() {
        assertThat(store.delete("quarkus.http.port")).isFalse();
    }

    @Test
    void aRefusalNamesEachProblemAndNoValue() {
        assertThatExceptionOfType(Refused.class)
                .isThrownBy(() -> TestWrites.write(client, transaction(put("a\u001b[31m", "canary${"), remove("a\nb")),
                        Duration.ofSeconds(1)).await().indefinitely())
                .satisfies(it -> assertThat(it.violations()).extracting(Refused.Violation::name)
                        .containsExactly("a?[31m", "a?[31m", "a?b"))
                .satisfies(it -> assertThat(it.getMessage()).doesNotContain("canary", "\u001b", "\n"));
    }

    @Test
    void aPreviewTellsThatTheStoreIsFull() {
        for (String name : List.of("a", "b", "c")) {
            store.put(name, "1");
        }
        assertFull(() -> TestWrites.preview(client, transaction(put("d", "1")), Duration.ofSeconds(1)).await().indefinitely());
        TestWrites.preview(client, transaction(put("d", "1"), remove("a")), Duration.ofSeconds(1)).await().indefinitely();
    }

    @Test
    void aPropertyThatIsThereUnexpectedlyUsesUpNoKey() {
        // given a property, and a write that would create it
        store.put("a", "1");
        var create = new Transaction("", null, "k", List.of(new Change("a", "2", Expectation.absent())));

        // when it is refused, then nothing was proposed, and the key serves for another write
        assertThatThrownBy(() -> unlessThere(create)).hasFieldOrPropertyWithValue("reason", RejectedWrite.Reason.NO_CONDITION);
        assertThat(replica.proposals).isEqualTo(1);
        var replace = new Transaction("", null, "k", List.of(new Change("a", "2", Expectation.revision(1))));
        assertThat(unlessThere(replace).revision()).isEqualTo(2);
    }

    @Test
    void aRepeatedCreationIsAnsweredAsTheFirstThoughThePropertyIsThereByNow() {
        var create = new Transaction("", null, "k", List.of(new Change("a", "1", Expectation.absent())));
        assertThat(unlessThere(create).repeated()).isFalse();
        assertThat(unlessThere(create).repeated()).isTrue();
        assertThat(store.snapshot().revision()).isEqualTo(1);
    }

    @Test
    void whatIsNotGoingToBeCreatedMayBeThere() {
        // given a transaction that would create a property, if something held that does not
        store.put("a", "1");
        var compare = new Compare("a", Expectation.absent());
        var create = transaction(new Change("a", "2", Expectation.absent())).comparing(List.of(compare), List.of());

        // then it is done in its other way, and not refused
        assertThat(unlessThere(create).succeeded()).isFalse();
    }

    @Test
    void aRepeatedCreationIsAnsweredFromMemoryWhateverTheWallClockShows() {
        // given a property that was created under a key, in a log whose time is a day behind
        replica.leaderMillis -= 86_400_000;
        var create = new Transaction("ann", null, StampedCommand.keyOf("ann", "key"),
                List.of(new Change("a", "1", Expectation.absent())));
        assertThat(unlessThere(create).repeated()).isFalse();

        // when it is repeated, then it has not failed because of itself
        assertThat(unlessThere(create).repeated()).isTrue();
    }

    private Outcome.Applied unlessThere(Transaction transaction) {
        return client.write(Write.of(Write.Origin.HTTP, ChangeWrite.KIND, transaction, Duration.ofSeconds(1))
                .with(Write.Option.UNCONDITIONAL)).await().indefinitely().applied();
    }

    @Test
    void aPreviewChecksAndProposesNothing() {
        store.put("a", "1");
        var preview = TestWrites.preview(client, transaction(put("a", "2"), put("b", "1")), Duration.ofSeconds(1)).await()
                .indefinitely();
        assertThat(preview.revision()).isEqualTo(2);
        assertThat(store.snapshot().revision()).isEqualTo(1);
        assertThat(replica.proposals).isEqualTo(1);
        assertThatThrownBy(
                () -> TestWrites.preview(client, transaction(put("a", "${x}")), Duration.ofSeconds(1)).await().indefinitely())
                .isInstanceOf(Refused.class);
        assertThatThrownBy(
                () -> TestWrites.preview(client, transaction(new Change("a", "1", Expectation.absent())), Duration.ofSeconds(1))
                        .await().indefinitely())
                .isInstanceOf(RevisionMismatch.class);
    }

    @Test
    void bothWaysOfATransactionAndItsComparesKeepToTheRules() {
        Compare compare = new Compare("a", Expectation.value("1"));
        assertThat(written(transaction().comparing(List.of(compare), List.of(put("a", "1")))).succeeded()).isFalse();
        assertThat(written(transaction(put("a", "2")).comparing(List.of(compare), List.of())).succeeded()).isTrue();
        refused(transaction().comparing(List.of(), List.of(put("quarkus.x", "1"))));
        refused(transaction().comparing(List.of(new Compare("no*name", Expectation.absent())), List.of()));
        refused(transaction().comparing(List.of(new Compare("a", Expectation.value("\ud800"))), List.of()));
    }

    @Test
    void theValueOfASecretIsNotCompared() {
        // given a secret, of which nobody is to find out the value by asking
        store.put("db.password", "canary");

        // then its value is compared neither by a transaction nor by a change, and the answer does not quote what was tried
        Expectation guess = Expectation.value("canary");
        assertThatExceptionOfType(Refused.class).isThrownBy(
                () -> written(transaction().comparing(List.of(new Compare("db.password", guess)), List.of())))
                .withMessageContaining("secret").satisfies(it -> assertThat(it.getMessage()).doesNotContain("canary"));
        refused(transaction(new Change("db.password", "x", guess)));

        // and its version is
        var sameVersion = new Compare("db.password", Expectation.version(1));
        assertThat(written(transaction(put("db.password", "x")).comparing(List.of(sameVersion), List.of())).succeeded())
                .isTrue();
    }

    private Outcome.Applied written(Transaction transaction) {
        return TestWrites.write(client, transaction, Duration.ofSeconds(1)).await().indefinitely();
    }

    @Test
    void aRollbackMayDoMoreThanAWriteAndLessThanAnImport() {
        // given three properties, more than one write may change
        store.put("a", "1");
        store.put("b", "1");
        store.put("c", "1");

        // when all are rolled back, and back again
        var none = rolledBack(new Rollback("", "why", null, 0, ""));
        var again = rolledBack(new Rollback("", null, null, 3, ""));

        // then each is one revision, and a third time is none
        assertThat(none).isEqualTo(new Outcome.RolledBack(4, true, false));
        assertThat(again).isEqualTo(new Outcome.RolledBack(5, true, false));
        assertThat(store.snapshot().properties()).containsOnlyKeys("a", "b", "c");
        assertThat(rolledBack(new Rollback("", null, null, 3, ""))).isEqualTo(new Outcome.RolledBack(5, false, false));

        // and what is as large as no import may be is told before anything is proposed
        int before = replica.proposals;
        for (String name : List.of("a", "b", "c")) {
            store.put(name, "x".repeat(10));
        }
        rolledBack(new Rollback("", null, null, 5, ""));
        assertThatExceptionOfType(LimitExceeded.class).isThrownBy(() -> rolledBack(new Rollback("", null, null, 8, "")))
                .withMessageContaining("limits.import-size");
        assertThat(replica.proposals).isEqualTo(before + 4);
    }

    @Test
    void aRollbackUnderAKeyThatHasExpiredIsCheckedLikeAnyOther() {
        // given a value that is longer than may be by now, and a key that was used long ago
        replica.leaderMillis -= 700_000;
        replica.propose(transaction(new Change("a", "x".repeat(11), Expectation.none())), 1_000);
        store.put("a", "1", WriteOptions.DEFAULTS.withIdempotencyKey("k"));
        replica.leaderMillis += 700_000;

        // when the value would come back under that key, then it is refused
        assertThatExceptionOfType(LimitExceeded.class).isThrownBy(() -> rolledBack(new Rollback("", null, "k", 1, "")));
        assertThat(store.get("a").map(Property::value)).contains("1");
    }

    @Test
    void aRollbackOfWhatIsForgottenOrNotThereYetIsTold() {
        for (int i = 0; i < 1_001; i++) {
            store.put("a", String.valueOf(i));
        }
        assertThatExceptionOfType(RevisionCompacted.class).isThrownBy(() -> rolledBack(new Rollback("", null, null, 0, "")))
                .satisfies(it -> assertThat(it.oldestRevision()).isEqualTo(2));
        assertThatExceptionOfType(RevisionMismatch.class)
                .isThrownBy(() -> rolledBack(new Rollback("", null, null, 1_002, "")))
                .satisfies(it -> assertThat(it.currentRevision()).isEqualTo(1_001));
        assertThatExceptionOfType(RevisionMismatch.class)
                .isThrownBy(() -> rolledBack(new Rollback("", null, null, 1_000, "").expecting(7)));
    }

    @Test
    void aRollbackBringsNothingBackThatIsProtectedByNow() {
        // given a property that was there before its name was protected, and is not any more
        store.put("late.a", "1");
        store.delete("late.a");
        store.put("b", "1");
        var stricter = new ConfigClient(replica,
                TestRules.of(LIMITS, new NameRules(List.of("late.*"), NameRules.matching(List.of()))),
                thread, 10);

        // then a rollback does not bring it back, not even if it is only tried; but what is beside it
        assertThatThrownBy(
                () -> TestWrites.rollBack(stricter, new Rollback("", null, null, 1, ""), Duration.ofSeconds(1)).await()
                        .indefinitely())
                .isInstanceOf(Refused.class).hasMessageContaining("late.a");
        assertThatThrownBy(
                () -> TestWrites.preview(stricter, new Rollback("", null, null, 1, ""), Duration.ofSeconds(1)).await()
                        .indefinitely())
                .isInstanceOf(Refused.class);
        var beside = TestWrites.rollBack(stricter, new Rollback("", null, null, 1, "b"), Duration.ofSeconds(1)).await()
                .indefinitely();
        assertThat(beside.changed()).isTrue();
        assertThat(store.snapshot().properties()).isEmpty();
    }

    @Test
    void aRollbackIsDoneOnceForAKeyWhateverHappensSince() {
        // given a rollback with a key, after which something else was written
        store.put("a", "1");
        store.put("a", "2");
        var rollback = new Rollback("", null, "k", 1, "");
        assertThat(rolledBack(rollback)).isEqualTo(new Outcome.RolledBack(3, true, false));
        store.put("a", "3");

        // when it comes again, then it is answered from memory
        assertThat(rolledBack(rollback)).isEqualTo(new Outcome.RolledBack(3, true, true));
        assertThat(store.snapshot().get("a")).map(Property::value).contains("3");
        assertThatExceptionOfType(Refused.class).isThrownBy(() -> rolledBack(new Rollback("", null, "k", 2, "")));
    }

    @Test
    void aPreviewOfARollbackProposesNothing() {
        store.put("a", "1");
        store.delete("a");
        int before = replica.proposals;
        assertThat(
                TestWrites.preview(client, new Rollback("", null, null, 1, ""), Duration.ofSeconds(1)).await().indefinitely())
                .isEqualTo(new Outcome.RolledBack(3, true, false));
        assertThat(replica.proposals).isEqualTo(before);
    }

    private Outcome.RolledBack rolledBack(Rollback rollback) {
        return TestWrites.rollBack(client, rollback, Duration.ofSeconds(1)).await().indefinitely();
    }

    private void refused(Transaction transaction) {
        assertThatThrownBy(() -> written(transaction)).isInstanceOf(Refused.class);
    }

    private void refused(Change... changes) {
        assertThatThrownBy(() -> TestWrites.write(client, transaction(changes), Duration.ofSeconds(1)).await().indefinitely())
                .isInstanceOf(Refused.class);
    }

    private void tooLarge(Change... changes) {
        assertThatExceptionOfType(LimitExceeded.class)
                .isThrownBy(() -> TestWrites.write(client, transaction(changes), Duration.ofSeconds(1)).await().indefinitely())
                .satisfies(it -> assertThat(it.kind()).isEqualTo(LimitExceeded.Kind.TOO_LARGE));
    }

    private static void assertFull(ThrowingCallable write) {
        assertThatExceptionOfType(LimitExceeded.class).isThrownBy(write)
                .satisfies(it -> assertThat(it.kind()).isEqualTo(LimitExceeded.Kind.STORE_FULL));
    }

    private static Transaction transaction(Change... changes) {
        return new Transaction("", null, null, List.of(changes));
    }

    private static Change put(String name, String value) {
        return new Change(name, value, Expectation.none());
    }

    private static Change remove(String name) {
        return new Change(name, null, Expectation.none());
    }
}
