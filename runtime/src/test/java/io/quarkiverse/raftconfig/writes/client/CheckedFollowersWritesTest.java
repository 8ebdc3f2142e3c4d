package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerWritePolicy;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.CheckedFollowersWrites;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/** What followers may write. */
class CheckedFollowersWritesTest {
    private static final String LEVEL = "quarkus.log.level";
    private final InMemoryNode member = new InMemoryNode();
    private final AnyThread thread = AnyThread.alone();
    /** Its application needs {@code shop.name} to start. */
    private final ConfigClient client = new ConfigClient(member,
            TestRules.of(WriteLimits.DEFAULTS, NameRules.DEFAULTS, TestRules.requiring("shop.name")), thread, 0);
    private final ConfigStore store = new BlockingConfigStore(client, thread);
    private final CheckedFollowersWrites writes = new CheckedFollowersWrites(List.of(""), client::writer, member::state);

    @Test
    void noPrefixIncludesLogLevels() {
        // given a log level in the store
        store.put("shop.x", "1");
        store.put(LEVEL, "INFO");

        // then a follower that may write everything can't change it in any way
        for (StampedCommand write : List.of(put(LEVEL), new Rollback("", null, "key", 1, ""))) {
            assertThatThrownBy(() -> accepted(write)).hasMessageContaining(LEVEL);
        }
        assertThat(accepted(put("shop.x"))).isInstanceOf(Transaction.class);
    }

    @Test
    void aFollowerCanNotRemoveWhatTheMembersNeedToStart() {
        // given a value that only the application of the members requires
        store.put("shop.name", "Cups");
        store.put("shop.x", "1");

        // then a follower can't remove it, now or later, and does not learn which class needs it
        Transaction removal = new Transaction("", null, "key", List.of(new Change("shop.name", null, Expectation.none())));
        Transaction later = Plans.planned(removal, PlannedTime.after(Duration.ofHours(1)), null, member.state());
        for (Transaction write : List.of(removal, later)) {
            assertThatThrownBy(() -> accepted(write)).cause().isInstanceOf(RejectedWrite.class)
                    .hasMessage("shop.name would keep the application of the members from starting after this write");
        }

        // and a copy that it sends after a lost connection is not made either
        assertThatThrownBy(
                () -> writes
                        .accepted("f", CommandCodec.encode(removal), FollowerWritePolicy.Purpose.COPY, true,
                                FeedRequest.Write.NOT_CHECKED, 5_000)
                        .toCompletableFuture().join())
                .cause().isInstanceOf(OutcomeUnknown.class);

        // and other writes need no read
        int reads = member.linearizableReads;
        assertThat(accepted(removal.with(List.of(new Change("shop.x", null, Expectation.none())), List.of()))).isNotNull();
        assertThat(member.linearizableReads).isEqualTo(reads);
    }

    @Test
    void aWriteMayHaveAValueForNowAndOneForLater() {
        Transaction now = put("shop.x");
        Transaction later = Plans.planned(now, PlannedTime.after(Duration.ofHours(1)), null, member.state());
        assertThat(accepted(now.with(List.of(now.changes().getFirst(), later.changes().getFirst()), List.of()))).isNotNull();
    }

    @Test
    void aFollowerCanNotMakeTheMembersKeepLongTexts() {
        // given writes with a long text in each place that the limits of a write don't count
        String text = "x".repeat(3_000);
        List<StampedCommand> tooLong = List.of(put("shop.x").withKey(text), put("shop.x").commented(text),
                put("%until+" + text + ".shop.x").withKey("key"), new Rollback("", text, "key", 0, "shop."),
                new Rollback("", null, "key", 0, text),
                new SessionCommand(1, 1, 0, new Transaction("", text, null, put("shop.x").changes())));

        // then
        for (StampedCommand write : tooLong) {
            assertThatThrownBy(() -> accepted(write)).cause().hasMessage("this member can't read the write");
        }
    }

    @ParameterizedTest
    @CsvSource({ "129, a write has 129 compares and changes", "100001, can't read the write" })
    void tooManyChangesAreRejectedBeforeTheirNamesAreChecked(int count, String message) {
        Transaction write = new Transaction("", null, "key",
                IntStream.range(0, count).mapToObj(i -> new Change("password" + i, "1", Expectation.none())).toList());

        assertThatThrownBy(() -> accepted(write)).cause().hasMessageContaining(message);
    }

    @Test
    void aFollowerNamesOnlyTheCausesThatItsCallerCouldHave() {
        // given a property that had the value which the follower writes at revision 1, but not at revision 2
        store.put("shop.x", "INFO");
        store.put("shop.x", "2");
        store.put("shop.x", "3");
        Cause imported = Cause.of(Cause.Kind.IMPORT).with(Cause.Detail.SOURCE, "a.yaml");

        // then the member accepts an import, and a rollback or an undo that restores the value
        for (Cause named : List.of(imported, to(Cause.Kind.ROLLBACK, 1), to(Cause.Kind.UNDO, 2))) {
            assertThat(causeOf(put("shop.x").causedBy(named))).isEqualTo(named);
        }
        // and any other cause becomes a change
        for (Cause named : List.of(Cause.CHANGE.approved("ann"), imported.approved("ann"), imported.proposed(),
                imported.with(Cause.Detail.PROPOSER, "ann"), imported.with(Cause.Detail.COMMIT, "x".repeat(201)),
                imported.with(Cause.Detail.SOURCE, "a\napproval of a proposal by ann"),
                to(Cause.Kind.ROLLBACK, 2), to(Cause.Kind.ROLLBACK, 9), to(Cause.Kind.UNDO, 3), Cause.of(Cause.Kind.UNDO),
                Cause.of(Cause.Kind.PLAN_BEGIN), Cause.of(Cause.Kind.RETIREMENT))) {
            assertThat(causeOf(put("shop.x").causedBy(named))).isEqualTo(Cause.CHANGE);
        }
        // and the command of a rollback, also from an earlier version, is a rollback
        assertThat(causeOf(new Rollback("", "why", "key", 2, "shop."))).isEqualTo(to(Cause.Kind.ROLLBACK, 2));
    }

    @Test
    void theCauseOfADryRunIsOnlyGuessedForAFollowerThatNamesNone() {
        // given a transaction that changes a value back
        store.put("shop.x", "INFO");
        long changed = store.put("shop.x", "2").revision();
        Transaction back = put("shop.x").comparing(List.of(new Compare("shop.x", Expectation.revision(changed))), List.of());

        // then it is an undo only as the dry run of a follower of eccc771b
        assertThat(causeOfDryRun(back)).isEqualTo(to(Cause.Kind.UNDO, changed));
        assertThat(causeOfDryRun(back.stamped(back.stamp().causedBy(Cause.CHANGE)))).isEqualTo(Cause.CHANGE);
        assertThat(causeOf(back)).isEqualTo(Cause.CHANGE);
    }

    @Test
    void anUndoThatWasGuessedWithoutComparesIsCheckedAsAChange() {
        // given a transaction that changes a value back, which a follower of eccc771b names an undo
        store.put("shop.x", "INFO");
        long changed = store.put("shop.x", "2").revision();
        Transaction guessed = put("shop.x").expecting(changed).causedBy(to(Cause.Kind.UNDO, changed));
        List<Compare> compares = List.of(new Compare("shop.x", Expectation.revision(changed)));

        // then the applications check it as a new value, unless it has compares
        assertThat(topicAskedFor(guessed)).isEqualTo(CheckRequest.Topic.NEW_VALUES);
        assertThat(topicAskedFor(guessed.comparing(compares, List.of()))).isEqualTo(CheckRequest.Topic.TYPES);
    }

    private CheckRequest.Topic topicAskedFor(Transaction write) {
        accepted(write);
        return member.checkRequests.getLast().get().topic();
    }

    @Test
    void anUndoCanNotPlanANewValue() {
        store.put("shop.x", "1");
        long changed = store.put("shop.x", "2").revision();

        Transaction later = Plans.planned(put("shop.x"), PlannedTime.after(Duration.ofHours(1)), null, member.state());

        assertThat(causeOf(later.causedBy(to(Cause.Kind.UNDO, changed)))).isEqualTo(Cause.CHANGE);
    }

    private Cause causeOfDryRun(StampedCommand write) {
        return ((StampedCommand) writes
                .accepted("f", CommandCodec.encode(write), FollowerWritePolicy.Purpose.DRY_RUN, false,
                        FeedRequest.Write.NOT_CHECKED, 5_000)
                .toCompletableFuture().join().command()).cause();
    }

    private Cause causeOf(StampedCommand write) {
        return ((StampedCommand) accepted(write)).cause();
    }

    private static Cause to(Cause.Kind kind, long revision) {
        return Cause.of(kind).with(Cause.Detail.REVISION, revision);
    }

    private Command accepted(StampedCommand write) {
        return writes
                .accepted("f", CommandCodec.encode(write), FollowerWritePolicy.Purpose.WRITE, true,
                        FeedRequest.Write.NOT_CHECKED, 5_000)
                .toCompletableFuture()
                .join().command();
    }

    private static Transaction put(String name) {
        return new Transaction("", null, "key of " + name, List.of(new Change(name, "INFO", Expectation.none())));
    }
}
