package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.Recovered;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * Applies committed entries to the state machine. All entries of one step become visible to readers at once; after that the
 * requests that waited for them are answered, and then the listeners are notified. Lives on the loop.
 */
public final class EntryApplier {
    /** A member that is further behind is compared later. */
    private static final int HASHES_KEPT = 1024;

    private final ConfigState state;
    private final LogAppender appender;
    private final StateAwaiter awaiter;
    private final ListenerNotifier notifier;

    private Position lastApplied;
    private long appliedBytes;
    private @Nullable DegradedStatus obstacle;
    private boolean awaitsState;
    /** Of the state after each of the last entries, by index. */
    private final long[] hashes = new long[HASHES_KEPT];
    private long firstHash;

    private record AppliedEntry(Position position, Outcome outcome) {
    }

    /**
     * Applies what {@code recovered} knows to be committed: the last known state is there at once.
     *
     * @param state has applied the snapshot of {@code recovered}, and nothing more
     */
    public EntryApplier(ConfigState state, Recovered recovered, LogAppender appender, StateAwaiter awaiter,
            ListenerNotifier notifier) {
        this.state = state;
        this.appender = appender;
        this.awaiter = awaiter;
        this.notifier = notifier;
        this.lastApplied = recovered.snapshot().last();
        this.firstHash = lastApplied.index();
        noteHash(firstHash);
        for (Entry entry : recovered.entries()) {
            if (entry.index() > lastApplied.index() && entry.index() <= recovered.commitIndex()) {
                applyIfReadable(entry, new ArrayList<>());
            }
        }
        state.publish();
        awaiter.published(lastApplied.index(), published().revision());
        appender.seeTime();
    }

    public Position lastApplied() {
        return lastApplied;
    }

    /** About how many bytes of entries were applied since the start. */
    public long appliedBytes() {
        return appliedBytes;
    }

    /** The last entry that has deleted the history; 0 for none since the start. */
    public long historyDroppedAt() {
        return state.historyDroppedAt();
    }

    public PublishedState published() {
        return state.published();
    }

    public ConfigState.Image image() {
        return state.image();
    }

    /**
     * Stops before the first entry that this version can't read: see {@link #obstacle}.
     *
     * @param committed in the order of the log; entries that are applied already are skipped
     */
    public void apply(List<Entry> committed) {
        PublishedState before = published();
        List<AppliedEntry> outcomes = new ArrayList<>();
        for (Entry entry : committed) {
            if (entry.index() > lastApplied.index()) {
                applyIfReadable(entry, outcomes);
            }
        }
        if (lastApplied.index() == before.lastApplied()) {
            return;
        }
        state.publish();
        for (AppliedEntry applied : outcomes) {
            appender.applied(applied.position, applied.outcome);
        }
        appender.passed(lastApplied);
        awaiter.published(lastApplied.index(), published().revision());
        if (before.revision() != published().revision()) {
            notifier.stateChanged(before, published());
        }
    }

    /**
     * Replaces the state by that of a snapshot: by a later one (§7), or a wrong state by the right one.
     *
     * @param installed must not be used by the caller afterwards
     */
    public void install(SnapshotPoint point, ConfigState installed) {
        PublishedState before = published();
        // Revisions never decrease. If the snapshot has fewer, the present state was wrong.
        if (awaitsState || installed.published().revision() < before.revision()) {
            state.replaceWith(installed);
        } else {
            state.install(installed);
        }
        lastApplied = point.last();
        obstacle = null;
        awaitsState = false;
        firstHash = lastApplied.index();
        noteHash(firstHash);
        appender.passedUnseen(lastApplied.index());
        awaiter.published(lastApplied.index(), published().revision());
        if (before.revision() != published().revision() || before.repairs() != published().repairs()) {
            notifier.stateChanged(before, published());
        }
    }

    /** Why no entry after {@link #lastApplied} is applied; null if all that were committed are. */
    @Nullable
    public DegradedStatus obstacle() {
        return obstacle;
    }

    /** The state is not the committed one: no entry is applied until the state of a snapshot replaces it. */
    public void stop(DegradedStatus why) {
        if (obstacle == null) {
            obstacle = why;
            awaitsState = true;
        }
    }

    /** Whether the state is wrong, and must be replaced by that of a snapshot. */
    public boolean awaitsState() {
        return awaitsState;
    }

    /** {@link ConfigState#hash} after the entry at {@code index}; null if that is not applied yet, or too long ago. */
    @Nullable
    public Long hashAt(long index) {
        boolean isKept = index >= firstHash && index <= lastApplied.index() && index > lastApplied.index() - HASHES_KEPT;
        return isKept ? hashes[(int) (index % HASHES_KEPT)] : null;
    }

    private void noteHash(long index) {
        hashes[(int) (index % HASHES_KEPT)] = state.hash();
    }

    private void applyIfReadable(Entry entry, List<AppliedEntry> outcomes) {
        if (obstacle != null) {
            return;
        }
        try {
            applyOne(entry, outcomes);
        } catch (MalformedStateException e) {
            obstacle = DegradedStatus.unreadable(entry.index());
        }
    }

    /** Part of the format: every entry counts, whether it has a command or not. */
    private void applyOne(Entry entry, List<AppliedEntry> outcomes) {
        if (entry.payload() instanceof Payload.Command command) {
            outcomes.add(new AppliedEntry(entry.position(), state.apply(entry.index(), command.bytes().toArray())));
        } else {
            state.skip(entry.index());
        }
        lastApplied = entry.position();
        noteHash(entry.index());
        appliedBytes += entry.sizeBytes();
    }
}
