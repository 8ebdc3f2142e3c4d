package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.RestorePart;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Stamp;

/** Thesis §6.3: a write in a session is made once, however often and however late it arrives. */
class SessionTest {
    private static final long ANN = 1;
    private static final long BOB = 2;
    private static final int SESSIONS_MAX = 3;
    private static final long AGE_MILLIS = 60_000;

    private ConfigState state = new ConfigState();
    private long now = 1_000;
    private long nextIndex = 1;

    @Test
    void aCopyIsAnsweredAsTheFirstAndChangesNothing() {
        // given a write that was made, and a later one of somebody else
        var write = new SessionCommand(ANN, 1, 0, transaction(put("a", "1"), remove("b")));
        var first = (Outcome.Applied) apply(write);
        apply(new SessionCommand(BOB, 1, 0, transaction(put("a", "2"))));

        // when a copy arrives
        now += 10_000;
        var again = apply(write);

        // then it is answered as the first, and the later write stays
        assertThat(again).isEqualTo(new Outcome.Applied(1, true, first.results(), true));
        assertThat(value("a")).isEqualTo("2");
    }

    @Test
    void aCopyOfARefusedWriteIsRefusedThoughItCouldBeMadeByNow() {
        var write = new SessionCommand(ANN, 1, 0, transaction(new Change("a", "1", Expectation.present())));
        assertThat(apply(write)).isEqualTo(new Outcome.Mismatch("a", 0));
        apply(new SessionCommand(BOB, 1, 0, transaction(put("a", "0"))));
        assertThat(apply(write)).isEqualTo(new Outcome.Mismatch("a", 0));
        assertThat(value("a")).isEqualTo("0");
    }

    @Test
    void aRollbackIsMadeOnceToo() {
        apply(new SessionCommand(ANN, 1, 0, transaction(put("a", "1"))));
        var back = new SessionCommand(ANN, 2, 0, new Rollback("ann", null, null, 0, ""));
        assertThat(apply(back)).isEqualTo(new Outcome.RolledBack(2, true, false));
        apply(new SessionCommand(BOB, 1, 0, transaction(put("a", "2"))));
        assertThat(apply(back)).isEqualTo(new Outcome.RolledBack(2, true, true));
        assertThat(value("a")).isEqualTo("2");
    }

    @Test
    void aCopyThatComesAfterTheNextWriteOfItsSessionIsTooLate() {
        var first = new SessionCommand(ANN, 1, 0, transaction(put("a", "1")));
        apply(first);
        apply(new SessionCommand(ANN, 2, 1, transaction(put("a", "2"))));
        assertThat(apply(first)).isEqualTo(new Outcome.Forgotten());
        assertThat(value("a")).isEqualTo("2");

        // and also if it is the first to arrive
        apply(new SessionCommand(ANN, 4, 1, transaction(put("a", "4"))));
        assertThat(apply(new SessionCommand(ANN, 3, 1, transaction(put("a", "3"))))).isEqualTo(new Outcome.Forgotten());
        assertThat(value("a")).isEqualTo("4");
    }

    @Test
    void aCopyThatComesAfterItsSessionWasForgottenIsNotMadeAgain() {
        // given a write whose session was idle until it was forgotten, with the next write of anybody
        var write = new SessionCommand(ANN, 1, 0, transaction(put("a", "1")));
        apply(write);
        now += AGE_MILLIS;
        apply(transaction(put("a", "2")));

        // when a copy arrives, then nobody can tell, and it is not made
        assertThat(apply(write)).isEqualTo(new Outcome.Forgotten());
        assertThat(value("a")).isEqualTo("2");

        // and the session goes on with a write that began when it was forgotten already
        assertThat(apply(new SessionCommand(ANN, 2, 1, transaction(put("a", "3"))))).isInstanceOf(Outcome.Applied.class);
        assertThat(value("a")).isEqualTo("3");
    }

    @Test
    void aSessionIsRememberedUntilTheLastMillisecond() {
        var write = new SessionCommand(ANN, 1, 0, transaction(put("a", "1")));
        apply(write);
        now += AGE_MILLIS - 1;
        apply(transaction(put("a", "2")));
        assertThat(apply(write)).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void ofTooManySessionsTheOneThatIsIdleForLongestIsForgotten() {
        // given as many sessions as are remembered, the first of which was used again
        for (int session = 1; session <= SESSIONS_MAX; session++) {
            apply(new SessionCommand(session, 1, 0, transaction(put("a" + session, "1"))));
        }
        apply(new SessionCommand(1, 2, SESSIONS_MAX, transaction(put("a1", "2"))));

        // when there is one more
        long before = nextIndex - 1;
        assertThat(apply(new SessionCommand(9, 1, before, transaction(put("b", "1"))))).isInstanceOf(Outcome.Applied.class);

        // then the second is forgotten, and no other
        assertThat(apply(new SessionCommand(2, 1, 0, transaction(put("a2", "1"))))).isEqualTo(new Outcome.Forgotten());
        assertThat(apply(new SessionCommand(3, 1, 0, transaction(put("a3", "1"))))).isInstanceOf(Outcome.Applied.class);
        assertThat(apply(new SessionCommand(1, 2, 0, transaction(put("a1", "2"))))).isInstanceOf(Outcome.Applied.class);
        assertThat(state.published().revision()).isEqualTo(SESSIONS_MAX + 2);
    }

    @Test
    void whoIsKnownToRepeatIsLetInByAFullStore() {
        var write = new SessionCommand(ANN, 2, 0, transaction(put("a", "1")));
        assertThat(state.published().remembers(write)).isFalse();
        apply(write);
        assertThat(state.published().remembers(write)).isTrue();
        assertThat(state.published().remembers(new SessionCommand(ANN, 1, 0, write.write()))).isTrue();
        assertThat(state.published().remembers(new SessionCommand(ANN, 3, 0, write.write()))).isFalse();
    }

    @Test
    void aReplicaThatStartsFromASnapshotRemembers() throws IOException {
        // given a session that is known and one that is forgotten
        var forgotten = new SessionCommand(ANN, 1, 0, transaction(put("a", "1")));
        apply(forgotten);
        now += AGE_MILLIS;
        var known = new SessionCommand(BOB, 7, 1, transaction(put("b", "1")));
        var first = (Outcome.Applied) apply(known);

        // when the state is written and read
        state = ConfigState.read(new ByteArrayInputStream(image()));

        // then neither write is made again
        assertThat(apply(known)).isEqualTo(new Outcome.Applied(2, true, first.results(), true));
        assertThat(apply(forgotten)).isEqualTo(new Outcome.Forgotten());
    }

    /** They belong to those who write to this cluster, and their places are in its log. */
    @Test
    void aRestoreLeavesTheSessionsAsTheyAre() {
        // given a backup of a cluster with a session, and a fresh one with a session that has written nothing
        apply(new SessionCommand(ANN, 1, 0, transaction(put("a", "1"))));
        Backup backup = Backup.of(state.published(), "c", "n", 0);
        state = new ConfigState();
        nextIndex = 1;
        var refused = new SessionCommand(BOB, 1, 0, transaction(new Change("a", "2", Expectation.present())));
        apply(refused);

        // when the backup is restored
        for (RestorePart part : backup.parts("r")) {
            state.apply(nextIndex++, CommandCodec.encode(part));
        }
        state.publish();
        assertThat(value("a")).isEqualTo("1");

        // then the session of this cluster is known, and that of the other is not
        assertThat(apply(refused)).isEqualTo(new Outcome.Mismatch("a", 0));
        assertThat(apply(new SessionCommand(ANN, 1, 0, transaction(put("a", "3"))))).isEqualTo(new Outcome.Applied(2, true,
                List.of(new Outcome.Result("a", state.published().find("a"), true)), false));
    }

    /** No client does that; if one did, every replica would read it again at each start. */
    @Test
    void aNumberThatIsUsedForSomethingElseStopsNobody() {
        apply(new SessionCommand(ANN, 1, 0, transaction(put("a", "1"))));
        apply(new SessionCommand(BOB, 1, 0, transaction(put("b", "1"), new Change("c", "1", Expectation.present()))));
        apply(new SessionCommand(3, 1, 0, new Rollback("ann", null, null, 0, "")));
        for (long session = 1; session <= 3; session++) {
            for (StampedCommand other : List.of(transaction(), new Rollback("ann", null, null, 0, ""))) {
                Outcome outcome = apply(new SessionCommand(session, 1, 0, other));
                boolean isItsOwn = session == 3 && other instanceof Rollback;
                assertThat(outcome).isEqualTo(isItsOwn ? new Outcome.RolledBack(2, true, true) : new Outcome.Forgotten());
            }
        }
    }

    @Test
    void aWriteHasASessionOrAKeyAndNotBoth() {
        var keyed = new Transaction("ann", null, "key", List.of(put("a", "1")));
        assertThatThrownBy(() -> new SessionCommand(ANN, 1, 0, keyed)).isInstanceOf(IllegalArgumentException.class);
        var sessionCommand = new SessionCommand(ANN, 1, 0, transaction(put("a", "1")));
        assertThatThrownBy(() -> new SessionCommand(ANN, 1, 0, sessionCommand)).isInstanceOf(IllegalArgumentException.class);
    }

    private static Change put(String name, String value) {
        return new Change(name, value, Expectation.none());
    }

    private static Change remove(String name) {
        return new Change(name, null, Expectation.none());
    }

    private static Transaction transaction(Change... changes) {
        return new Transaction("ann", "why", null, List.of(changes));
    }

    private Outcome apply(StampedCommand command) {
        Outcome outcome = state.apply(nextIndex++,
                CommandCodec.encode(command.stamped(new Stamp(now, SESSIONS_MAX, AGE_MILLIS))));
        state.publish();
        return outcome;
    }

    private String value(String name) {
        return state.published().get(name).orElseThrow().value();
    }

    private byte[] image() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        state.image().writeTo(bytes);
        return bytes.toByteArray();
    }
}
