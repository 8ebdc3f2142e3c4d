package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.WriteOptions.DEFAULTS;
import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.FailureCode;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionCause;
import io.quarkiverse.raftconfig.UndoResult;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.smallrye.mutiny.Uni;

/** The undo of the Java API is that of {@link UndosTest}, and the Java API shows the causes and codes of the HTTP API. */
class JavaUndosTest {
    private static final String LIMIT = "%orders.shop.limit";
    private static final String NOTE = "%orders.note";
    private static final WriteOptions ONCE = DEFAULTS.withIdempotencyKey("once");

    private Installation installation = new Installation(Safeguard.DIRECT);

    enum Through {
        MEMBER,
        SHARED_TOKEN,
        OWN_TOKEN
    }

    @ParameterizedTest
    @EnumSource
    void takesBackOneRevisionAndKeepsLaterOnes(Through through) {
        // given
        ReactiveConfigStore store = start(through).store();
        patch(LIMIT + "=1");
        long wrong = patch(LIMIT + "=2", NOTE + "=new");
        long last = patch("%orders.other=5");

        // when it is a dry run, then nothing changes
        UndoResult preview = installation.get(store.undo(wrong, DEFAULTS.asDryRun()));
        assertThat(changes(preview)).containsExactly(NOTE + ": new > null", LIMIT + ": 2 > 1");
        assertThat(installation.revision()).isEqualTo(last);

        // when it is made
        UndoResult done = installation.get(store.undo(wrong));

        // then
        assertThat(changes(done)).isEqualTo(changes(preview));
        assertThat(done.othersUnknown()).isEqualTo(through == Through.OWN_TOKEN);
        assertThat(installation.get(store.list("%orders."))).extracting(Property::value).containsExactly("5", "1");
        assertThat(lastChangeOf(LIMIT, store)).extracting(Revision::revision, Revision::comment, Revision::cause)
                .containsExactly(done.revision(), "Undo of revision " + wrong, new RevisionCause.Undo(wrong));
    }

    @ParameterizedTest
    @EnumSource
    void changesNothingIfAPropertyWasChangedAgainUnlessAPrefixLeavesThatOut(Through through) {
        ReactiveConfigStore store = start(through).store();
        long wrong = patch(LIMIT + "=2", NOTE + "=new");
        long last = patch(NOTE + "=newer");

        RaftConfigException failure = failureOf(store.undo(wrong));
        assertThat(failure).isInstanceOf(Refused.class).hasMessageContainingAll(NOTE, "ConfigStore.rollback");
        assertThat(failure.code()).isEqualTo(FailureCode.UNDO_OUTDATED);
        assertThat(installation.revision()).isEqualTo(last);

        UndoResult part = installation.get(store.undo(wrong, LIMIT, DEFAULTS));
        assertThat(changes(part)).containsExactly(LIMIT + ": 2 > null");
        assertThat(part.othersUnknown()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aRetryGetsTheFirstResult(Through through) {
        ReactiveConfigStore store = start(through).store();
        long wrong = patch(LIMIT + "=2");
        long other = patch(NOTE + "=new");
        UndoResult first = installation.get(store.undo(wrong, ONCE));
        long last = patch(LIMIT + "=3");

        assertThat(installation.get(store.undo(wrong, ONCE))).isEqualTo(first);
        assertThat(failureOf(store.undo(other, ONCE)).code()).isEqualTo(FailureCode.IDEMPOTENCY_KEY_REUSED);
        assertThat(installation.revision()).isEqualTo(last);
    }

    @ParameterizedTest
    @EnumSource
    void takesBackPlansToo(Through through) {
        // given a temporary value that was replaced, and a change for later
        ReactiveConfigStore store = start(through).store();
        patch(LIMIT + "=1");
        send(put(LIMIT, 2).query("until", "1h"));
        long replaced = patch(LIMIT + "=3");
        long planned = send(put(NOTE, "later").query("at", "1h"));

        // when
        UndoResult restoring = installation.get(store.undo(replaced));
        UndoResult cancelling = installation.get(store.undo(planned));

        // then
        assertThat(changes(restoring)).containsExactly(LIMIT + ": 3 > 2");
        assertThat(restoring.restoredPlans()).extracting(PlannedChange::value).containsExactly("1");
        assertThat(lastChangeOf(LIMIT, store).cause()).isEqualTo(new RevisionCause.Undo(replaced));
        assertThat(cancelling.changes()).isEmpty();
        assertThat(cancelling.cancelledPlans()).extracting(PlannedChange::value).containsExactly("later");
        installation.time().passMillis(3_700_000);
        assertThat(installation.get(store.list("%orders."))).extracting(Property::value).containsExactly("1");
        assertThat(lastChangeOf(LIMIT, store).cause()).isEqualTo(new RevisionCause.PlanEnd());
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void restoresTheFormOfAList(boolean isOnFollower) {
        ListReader orders = ListReader.start(installation);
        patch(ListReader.LIST + "[0]=AT", ListReader.LIST + "[1]=CH");
        long asOneValue = patch(ListReader.LIST + "=ES,PT");

        installation.get((isOnFollower ? orders.node() : installation.member()).store().undo(asOneValue));

        assertThat(orders.list()).containsExactly("AT", "CH");
    }

    @Test
    void aMemberRestoresASecretAndShowsItToTheApplication() {
        // given
        ReactiveConfigStore store = installation.member().store();
        patch("shop.password=canary-1", "shop.user=blue");
        long rotation = patch("shop.password=canary-2", "shop.user=green");

        // when it is checked, made, and retried
        List<UndoResult> results = List.of(installation.get(store.undo(rotation, DEFAULTS.asDryRun())),
                installation.get(store.undo(rotation, ONCE)), installation.get(store.undo(rotation, ONCE)));

        // then
        assertThat(results).allSatisfy(it -> assertThat(changes(it)).containsExactly("shop.password: canary-2 > canary-1",
                "shop.user: green > blue"));
        assertThat(results + " " + installation.leader().stored()).doesNotContain("canary");
    }

    @ParameterizedTest
    @EnumSource(names = { "SHARED_TOKEN", "OWN_TOKEN" })
    void aFollowerUndoesNoHalfOfARotation(Through through) {
        ReactiveConfigStore store = start(through).store();
        patch("%orders.bank.password=canary-1", "%orders.bank.user=blue");
        long rotation = patch("%orders.bank.password=canary-2", "%orders.bank.user=green");

        for (WriteOptions options : List.of(DEFAULTS.asDryRun(), DEFAULTS)) {
            assertThat(failureOf(store.undo(rotation, options))).isInstanceOf(Refused.class).hasMessageContaining("member")
                    .hasMessageNotContaining("canary");
        }
        assertThat(installation.revision()).isEqualTo(rotation);
    }

    @ParameterizedTest
    @EnumSource
    void mayRestoreANameThatNobodyKnows(Through through) {
        // given the removal of a name that only a later release knows
        ReactiveConfigStore store = start(through).store();
        String unknown = "%orders.shop.limt";
        send(put(unknown, 1).query("unknown", "accept"));
        long removal = patch(unknown);

        installation.get(store.undo(removal, DEFAULTS.asDryRun()));

        assertThat(changes(installation.get(store.undo(removal)))).containsExactly(unknown + ": null > 1");
    }

    @Test
    void mayRemoveWhatTheStartNeedsUnlikeAChange() {
        ReactiveConfigStore store = installation.member().store();
        long first = patch(Installation.REQUIRED + "=Shop");

        assertThat(failureOf(store.delete(Installation.REQUIRED)).code()).isEqualTo(FailureCode.REQUIRED_TO_START);
        assertThat(changes(installation.get(store.undo(first)))).containsExactly("shop.name: Shop > null");
    }

    @Test
    void canHaveATrialOnAMember() {
        long wrong = patch("shop.limit=2");
        WriteOptions tried = DEFAULTS.withTrial(Duration.ofSeconds(10));
        assertThat(failureOf(installation.startShopFollower().store().undo(wrong, tried))).hasMessageContaining("member");
        Instant before = installation.now();

        UndoResult done = installation.get(installation.member().store().undo(wrong, tried));

        assertThat(changes(done)).containsExactly("shop.limit: 2 > null");
        assertThat(installation.now()).isAfter(before.plusSeconds(10));
    }

    @Test
    void theCallerDecidesAboutAnApplicationThatDoesNotAnswer() {
        WiredNode orders = installation.startOrders();
        patch(LIMIT + "=1");
        long wrong = patch(LIMIT + "=2");
        ReactiveConfigStore store = installation.member().store();
        orders.hang();

        RaftConfigException failure = failureOf(store.undo(wrong, DEFAULTS.rejectingUnchecked()));

        assertThat(failure).isInstanceOf(NoLeader.class).hasMessageContaining("acceptingUnchecked");
        assertThat(failure.code()).isEqualTo(FailureCode.UNCHECKED);
        assertThat(installation.get(store.undo(wrong, DEFAULTS.acceptingUnchecked())).revision()).isEqualTo(wrong + 1);
    }

    @Test
    void theCallerDecidesAboutASecretThatAnApplicationCanNotRead() {
        // given a shared secret that was removed, and an application that uses its name but gets no shared secrets
        send(put("shop.limit", 1).query("secret", true));
        long removal = patch("shop.limit");
        installation.startOrdersWithTokenOfOwner(_ -> {
        });
        ReactiveConfigStore store = installation.member().store();

        assertThat(failureOf(store.undo(removal))).hasMessageContaining("acceptingUnreadable");
        assertThat(changes(installation.get(store.undo(removal, DEFAULTS.acceptingUnreadable()))))
                .containsExactly("shop.limit: null > 1");
    }

    @ParameterizedTest
    @EnumSource
    void eachRejectionHasTheCodeOfTheHttpApi(Through through) {
        WiredNode node = start(through);
        ReactiveConfigStore store = node.store();
        long temporary = send(put(LIMIT, 2).query("until", "1m"));
        installation.time().passMillis(70_000);
        long last = patch(NOTE + "=new");

        assertSameCode(FailureCode.NOT_FOUND, store.undo(99), node, ListReader.undo(99));
        assertSameCode(FailureCode.CONFLICT, store.undo(temporary + 1), node, ListReader.undo(temporary + 1));
        assertSameCode(FailureCode.REVISION_MISMATCH, store.undo(last, DEFAULTS.withExpectation(Expectation.revision(1))), node,
                ListReader.undo(last).header("If-Match", "\"1\""));
        assertSameCode(new FailureCode("value-has-expression"), store.put(NOTE, "${a}"), node, put(NOTE, "${a}"));
    }

    @Test
    void needsTheHistory() {
        long wrong = patch(LIMIT + "=2");
        installation.dropHistory();
        WiredNode member = installation.member();

        assertSameCode(FailureCode.REVISION_COMPACTED, member.store().undo(wrong), member, ListReader.undo(wrong));
    }

    @Test
    void rejectsOptionsThatWouldHaveNoEffect() {
        ReactiveConfigStore store = installation.member().store();

        for (WriteOptions options : List.of(DEFAULTS.withAt(installation.now()), DEFAULTS.withUntil(installation.now()),
                DEFAULTS.withSecret(true), DEFAULTS.withExpectation(Expectation.absent()))) {
            assertThatIllegalArgumentException().isThrownBy(() -> store.undo(1, options));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> store.undo(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> DEFAULTS.asDryRun().withTrial(Duration.ofSeconds(10)));
    }

    @ParameterizedTest
    @EnumSource
    void eachWriteCanBeADryRun(Through through) {
        ReactiveConfigStore store = start(through).store();
        long first = patch(LIMIT + "=1");
        long last = patch(LIMIT + "=2");
        WriteOptions dryRun = DEFAULTS.awaitingBeans().asDryRun();

        assertThat(installation.get(store.put(LIMIT, "3", dryRun)).value()).isEqualTo("3");
        assertThat(installation.get(store.delete(LIMIT, dryRun))).isTrue();
        assertThat(installation.get(store.rollback(first, "%orders.", dryRun))).isEqualTo(last + 1);
        assertThat(installation.revision()).isEqualTo(last);
    }

    @ParameterizedTest
    @EnumSource
    void historyWatchesAndObserversShowTheSameCauses(Through through) {
        // given
        WiredNode node = start(through);
        ReactiveConfigStore store = node.store();
        List<RevisionCause> observed = new ArrayList<>();
        node.observe(installation.newLoop()::execute, event -> observed.add(event.revision().cause()));
        List<RevisionCause> watched = new ArrayList<>();
        store.watch(LIMIT, 0, store.clusterId(), ReadOptions.LOCAL).subscribe()
                .with(event -> watched.add(((WatchEvent.Change) event).revision().cause()));

        // when
        long imported = send(ListReader.importing(LIMIT + "=1").query("source", "git").query("commit", "3f2a"));
        long changed = send(put(LIMIT, 2).query("comment", "Undo of revision " + imported));
        installation.get(store.undo(changed));
        installation.get(store.rollback(changed, LIMIT, DEFAULTS));
        installation.time().passMillis(1_000);

        // then
        List<RevisionCause> causes = List.of(new RevisionCause.Import("git", "3f2a"), new RevisionCause.Change(),
                new RevisionCause.Undo(changed), new RevisionCause.Rollback(changed));
        assertThat(installation.get(store.history(LIMIT)).reversed()).extracting(Revision::cause).isEqualTo(causes);
        assertThat(watched).isEqualTo(causes);
        assertThat(observed).isEqualTo(causes);
    }

    @Test
    void codeNeedsNoApprovalAndSeesWhatWasApproved() {
        installation = new Installation(Safeguard.APPROVED);
        ReactiveConfigStore store = installation.member().store();
        long proposal = installation.json(installation.member(), put("shop.limit", 2)).at("/proposal/revision").longValue();
        send(new Exchange("POST", "proposals/" + proposal + "/approval").by("ben"));

        Revision approval = lastChangeOf("shop.limit", store);

        assertThat(approval.cause()).isEqualTo(new RevisionCause.Approval("ann", new RevisionCause.Change()));
        assertThat(changes(installation.get(store.undo(approval.revision())))).containsExactly("shop.limit: 2 > null");
    }

    private WiredNode start(Through through) {
        return switch (through) {
            case MEMBER -> installation.member();
            case SHARED_TOKEN -> installation.startOrders();
            case OWN_TOKEN -> installation.startOrdersWithItsToken(_ -> {
            });
        };
    }

    private void assertSameCode(FailureCode code, Uni<?> call, WiredNode node, Exchange request) {
        assertThat(failureOf(call).code()).isEqualTo(code);
        assertThat(installation.send(node, request).json().findValuesAsText("code")).containsExactly(code.id());
    }

    private RaftConfigException failureOf(Uni<?> call) {
        Throwable failure = installation.get(call.onItemOrFailure().transform((_, thrown) -> thrown));
        assertThat(failure).isInstanceOf(RaftConfigException.class);
        return (RaftConfigException) failure;
    }

    private Revision lastChangeOf(String name, ReactiveConfigStore store) {
        return installation.get(store.history(name)).getFirst();
    }

    private static List<String> changes(UndoResult result) {
        return result.changes().stream().map(it -> it.name() + ": " + valueOf(it.before()) + " > " + valueOf(it.after()))
                .toList();
    }

    private static @Nullable String valueOf(@Nullable Property property) {
        return property == null ? null : property.value();
    }

    /** Returns the revision. */
    private long patch(String... assignments) {
        return send(ListReader.patch(assignments));
    }

    private long send(Exchange write) {
        installation.json(installation.member(), write);
        return installation.revision();
    }
}
