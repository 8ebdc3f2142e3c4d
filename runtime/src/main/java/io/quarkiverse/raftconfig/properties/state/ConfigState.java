package io.quarkiverse.raftconfig.properties.state;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Outcome.NotRestored.Reason;
import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.command.RequestFingerprint;
import io.quarkiverse.raftconfig.properties.command.RestorePart;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.StoredOutcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Secrecy;

/**
 * The state machine. One thread applies commands. Any thread may call {@link #published}.
 * <p>
 * Only this class decides the outcome of a command. It checks first whether the command is a retry, then whether all
 * expectations hold. Then it applies all changes together, under one new revision. It reads no clock and no setting: the leader
 * has added what is needed ({@link Transaction.Stamp}). An empty state can be replaced as a whole by a restore ({@link
 * RestorePart}).
 * <p>
 * Everything here that affects the resulting state is part of the format: nodes of different versions must compute the same.
 */
public final class ConfigState {
    private int repairs;
    private long lastApplied;
    private long timeMillis;
    private PropertyTable table = PropertyTable.EMPTY;
    private IdempotencyTable keys = IdempotencyTable.EMPTY;
    private SessionTable sessions = SessionTable.EMPTY;
    private History history = History.EMPTY;
    private FormerClusters formerClusters = FormerClusters.NONE;
    private SecretMarks secretMarks = SecretMarks.NONE;
    private StoredCauses causes = StoredCauses.NONE;
    private @Nullable RestoreStaging staging;
    private long historyDroppedAt;

    /** The time that the changes of the current command show. */
    private long shownMillis;

    private volatile PublishedState published = snapshot();

    /** The state before the first entry. */
    public ConfigState() {
    }

    private ConfigState(PublishedState state, Transaction.Stamp stamp) {
        this.table = state.table;
        this.history = state.history();
        this.timeMillis = stamp.atMillis();
        this.shownMillis = stamp.hasShownTime() ? stamp.shownMillis() : timeMillis;
    }

    /**
     * The state that {@link Image#writeTo} wrote, published.
     *
     * @throws MalformedStateException if it did not write this, or a later build did
     */
    public static ConfigState read(InputStream stream) throws IOException {
        StateImageCodec.Content content;
        try {
            content = StateImageCodec.read(stream);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        ConfigState state = new ConfigState();
        state.lastApplied = content.state().lastApplied();
        state.take(content.state());
        state.sessions = content.state().sessions;
        state.staging = content.staging();
        state.publish();
        return state;
    }

    /** The outcome of {@code command} if it were applied to {@code state} next. Ignores idempotency keys. */
    public static Outcome preview(PublishedState state, StampedCommand command) {
        return new ConfigState(state, command.stamp()).change(command);
    }

    /**
     * Applies the command of the entry at {@code index}. A rejected command is an {@link Outcome}, not an exception. A
     * {@link MalformedStateException} means that the bytes can't be read; the state is then unchanged.
     */
    public Outcome apply(long index, byte[] bytes) {
        Command command = CommandCodec.decode(bytes);
        skip(index);
        return switch (command) {
            case StampedCommand stamped -> {
                Outcome outcome = apply(stamped);
                // A restore can't be completed after another write.
                staging = isFresh() ? staging : null;
                yield outcome;
            }
            case RestorePart part -> apply(part);
        };
    }

    private Outcome apply(StampedCommand command) {
        timeMillis = Math.max(timeMillis, command.stamp().atMillis());
        shownMillis = command.stamp().hasShownTime() ? command.stamp().shownMillis() : timeMillis;
        keys = keys.withoutExpired(timeMillis, command.stamp().keysAgeMillis());
        if (command.stamp().secrecy() != Secrecy.UNMARKED && !secretMarks.areStored()) {
            // Members may differ in the marks that were not stored, so all of them derive the marks from the state again.
            secretMarks = SecretMarks.foundIn(snapshot()).stored();
        }
        Outcome outcome = decide(command);
        sessions = sessions.within(command.stamp().keysMax(), timeMillis, command.stamp().keysAgeMillis());
        history = new HistoryTrimmer(command.stamp().history(), timeMillis, command.stamp().hasShares()).trim(history);
        causes = causes.trimmed(table, history);
        historyDroppedAt = command.stamp().history().revisions() == 0 ? lastApplied : historyDroppedAt;
        return outcome;
    }

    private Outcome decide(StampedCommand command) {
        if (command instanceof SessionCommand sessionCommand) {
            return changeOnce(sessionCommand);
        }
        String key = command.idempotencyKey();
        return key == null ? change(command) : changeOnce(IdempotencyRecord.Key.of(command, key), command);
    }

    private Outcome apply(RestorePart part) {
        if (!isFresh()) {
            return new Outcome.NotRestored(Reason.NOT_FRESH);
        }
        RestoreStaging before = staging;
        RestoreStaging now = RestoreStaging.after(before, part);
        if (now == null) {
            // This part belongs to a restore that another one has replaced. The other one continues.
            return new Outcome.NotRestored(Reason.INTERRUPTED);
        } else if (!now.isWhole()) {
            staging = now;
            return new Outcome.PartTaken();
        }
        staging = null;
        try {
            take(now.state());
        } catch (MalformedStateException e) {
            return new Outcome.NotRestored(Reason.MALFORMED);
        }
        return new Outcome.Restored(table.revision());
    }

    private boolean isFresh() {
        return snapshot().isFresh();
    }

    /** Takes over everything except the index and the sessions: these belong to the log, and {@code other} may have another. */
    private void take(PublishedState other) {
        timeMillis = Math.max(timeMillis, other.timeMillis());
        table = other.table;
        keys = other.keys;
        history = other.history();
        causes = other.causes;
        formerClusters = other.formerClusters();
        secretMarks = other.secretMarks().areStored() ? other.secretMarks() : SecretMarks.foundIn(other);
    }

    /** This state continues in another cluster, which replaces {@code cluster}. */
    public void replaceCluster(String cluster) {
        formerClusters = formerClusters.with(cluster);
    }

    /** Skips the entry at {@code index}, which has no command. */
    public void skip(long index) {
        if (index != lastApplied + 1) {
            throw new IllegalStateException("entry " + index + " was given to be applied after entry " + lastApplied);
        }
        lastApplied = index;
    }

    /** The last entry that was applied here and has dropped the whole history ({@code HistoryLimits.NOTHING}); 0 for none. */
    public long historyDroppedAt() {
        return historyDroppedAt;
    }

    /**
     * Takes over the content of {@code later} and publishes it. {@code later} must not be used afterwards.
     *
     * @throws IllegalArgumentException if {@code later} is older than this state
     */
    public void install(ConfigState later) {
        if (later.lastApplied <= lastApplied || later.table.revision() < table.revision()) {
            throw new IllegalArgumentException(later.snapshot() + " after " + snapshot());
        }
        become(later);
    }

    /** A cheap digest. At the same index it is equal on all nodes that have applied the same commands by the same rules. */
    public long hash() {
        // Marks and causes are added, so that a state without them has the same digest as in earlier versions.
        return StateHash.of(table.revision(), table.namesRevision(), timeMillis, table.sizeBytes(), table.hash(),
                history.oldestRevision(), history.sizeBytes(), keys.size(), keys.newestIndex(), sessions.size(),
                sessions.forgottenUpTo()) + secretMarks.storedCount() + causes.first();
    }

    /**
     * Repairs this state, which differs from the committed one: takes over the content of {@code right} and publishes it, even
     * if that is at an earlier index. {@code right} must not be used afterwards.
     */
    public void replaceWith(ConfigState right) {
        repairs++;
        timeMillis = right.timeMillis;
        become(right);
    }

    private void become(ConfigState other) {
        lastApplied = other.lastApplied;
        take(other.published);
        sessions = other.sessions;
        staging = other.staging;
        published = snapshot();
    }

    /** Makes the applied changes visible to readers. */
    public void publish() {
        if (published.lastApplied() != lastApplied) {
            published = snapshot();
        }
    }

    /** The last published state. Thread-safe. */
    public PublishedState published() {
        return published;
    }

    /** The whole current state. Immutable, so another thread can write it while this one applies more commands. */
    public Image image() {
        PublishedState state = snapshot();
        RestoreStaging stagingNow = staging;
        return out -> StateImageCodec.write(out, state, stagingNow);
    }

    private PublishedState snapshot() {
        return new PublishedState(repairs, lastApplied, timeMillis, table, keys, sessions, history, formerClusters,
                secretMarks, causes);
    }

    /** A rejected command is remembered, too: its caller may know the result, so a delayed copy must not succeed later. */
    private Outcome changeOnce(IdempotencyRecord.Key key, StampedCommand command) {
        String fingerprint = RequestFingerprint.of(command);
        IdempotencyRecord remembered = keys.find(key, command.stamp().namesCallers());
        if (remembered != null) {
            return remembered.answer(command, fingerprint);
        } else if (!keys.hasRoomFor(key, command.stamp())) {
            return new Outcome.KeysExhausted();
        }
        boolean succeeded = succeeds(command);
        Outcome outcome = change(command, succeeded);
        StoredOutcome storedOutcome = StoredOutcome.of(command, succeeded, outcome);
        keys = keys
                .with(new IdempotencyRecord(key, keys.next(lastApplied), timeMillis, shownMillis, fingerprint, storedOutcome));
        return outcome;
    }

    /** As with a key, but only the last write of a session is remembered. */
    private Outcome changeOnce(SessionCommand command) {
        StampedCommand write = command.write();
        SessionTable.Last last = sessions.find(command.session());
        if (last != null && last.serial() == command.serial() && last.storedOutcome().fits(write)) {
            return last.storedOutcome().outcome(write, last.shownMillis());
        } else if (sessions.isTooLateFor(command)) {
            return new Outcome.Forgotten();
        }
        boolean succeeded = succeeds(write);
        Outcome outcome = change(write, succeeded);
        sessions = sessions.with(new SessionTable.Last(command.session(), command.serial(), lastApplied, timeMillis,
                shownMillis, StoredOutcome.of(write, succeeded, outcome)));
        return outcome;
    }

    private Outcome change(StampedCommand command) {
        return change(command, succeeds(command));
    }

    private boolean succeeds(StampedCommand command) {
        return !(command instanceof Transaction transaction)
                || transaction.compares().stream().allMatch(it -> holds(it.expectation(), table.byName().get(it.name())));
    }

    private Outcome change(StampedCommand command, boolean succeeded) {
        return switch (command) {
            case Transaction transaction -> change(transaction, succeeded);
            case Rollback rollback -> rollBack(rollback);
            case SessionCommand _ -> throw new AssertionError("a session has only transactions and rollbacks");
        };
    }

    private Outcome change(Transaction transaction, boolean succeeded) {
        if (!isAt(transaction.expectedRevision(), transaction.expectedPrefix())) {
            return new Outcome.Mismatch(Outcome.WHOLE_STATE, table.revision());
        }
        List<Change> changes = transaction.changes(succeeded);
        for (Change change : changes) {
            Property current = table.byName().get(change.name());
            if (!holds(change.expectation(), current)) {
                return new Outcome.Mismatch(change.name(), current == null ? 0 : current.revision());
            }
        }
        RevisionBuilder builder = new RevisionBuilder(table, transaction.by(), shownMillis, transaction.comment());
        List<Outcome.Result> results = new ArrayList<>();
        for (Change change : changes) {
            results.add(builder.set(Plan.begun(change.name(), clocks()), change.value()));
        }
        take(builder, transaction.stamp());
        if (transaction.stamp().secrecy() == Secrecy.REVEALED) {
            secretMarks = secretMarks.revealing(results.stream().flatMap(it -> Stream.ofNullable(it.property())));
        }
        return new Outcome.Applied(table.revision(), succeeded, results, false);
    }

    private boolean isAt(long expected, String prefix) {
        return expected == Transaction.ANY_REVISION || snapshot().isUnchangedBelow(expected, prefix);
    }

    private Outcome rollBack(Rollback rollback) {
        long to = rollback.toRevision();
        long revision = table.revision();
        History reaching = snapshot().narrowedTo(rollback.prefix()).history();
        if (!isAt(rollback.expectedRevision(), rollback.expectedPrefix()) || to > revision) {
            return new Outcome.Mismatch(Outcome.WHOLE_STATE, revision);
        } else if (!reaching.reaches(to)) {
            return new Outcome.Compacted(reaching.oldestRevision());
        }
        RevisionBuilder builder = new RevisionBuilder(table, rollback.by(), shownMillis, rollback.comment());
        for (PropertyChange back : Plans.back(snapshot(), to, rollback.prefix(), clocks())) {
            Property then = back.after();
            builder.set(back.name(), then == null ? null : then.value());
        }
        take(builder, rollback.stamp());
        return new Outcome.RolledBack(table.revision(), builder.hasChanged(), false);
    }

    /** As of the current command. */
    private Clocks clocks() {
        return new Clocks(Instant.ofEpochMilli(shownMillis), timeMillis);
    }

    private void take(RevisionBuilder builder, Transaction.Stamp stamp) {
        if (builder.hasChanged()) {
            Plans.cancelEarlier(builder);
            table = builder.table();
            history = history.with(builder.revision(), timeMillis);
            causes = causes.with(table.revision(), stamp.cause());
            secretMarks = secretMarks.after(builder.revision().changes());
        }
    }

    private static boolean holds(Expectation expectation, @Nullable Property current) {
        return switch (expectation) {
            case Expectation.None _ -> true;
            case Expectation.Absent _ -> current == null;
            case Expectation.Present _ -> current != null;
            case Expectation.AtRevision at -> current != null && current.revision() == at.revision();
            case Expectation.WithValue with -> current != null && current.value().equals(with.value());
            case Expectation.AtVersion at -> current != null && current.version() == at.version();
        };
    }

    /** A whole state at one index. */
    public interface Image {
        /** Canonical: equal states give equal bytes. Flushes, but does not close. */
        void writeTo(OutputStream out) throws IOException;
    }
}
