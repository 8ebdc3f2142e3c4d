package io.quarkiverse.raftconfig.state;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.state.PlannedTime.Clocks;

/**
 * A state with secrets in clear text: for the application and for writes, never for the HTTP API. What this node can't decrypt
 * is left out. {@link ClearStates} makes it.
 */
public final class ClearState extends VisibleState {
    public static final ClearState EMPTY = new ClearState(PublishedState.EMPTY);

    private final SeenState seen;

    ClearState(PublishedState decrypted) {
        super(decrypted);
        this.seen = new SeenState(this, null, 0);
    }

    /** What an application sees that tries no values. Always the same object. */
    public SeenState seen() {
        return seen;
    }

    /** The properties as they would be after {@code changes}. */
    public ImaginedState after(List<Transaction.Change> changes) {
        return new ImaginedState(InternalNames.persistent(table().properties()), revision()).after(changes);
    }

    @Override
    public ClearState asOf(long revision) {
        return new ClearState(stored.asOf(revision));
    }

    /** As {@link Due#in}, which needs the planned values in clear text. */
    public @Nullable Due due(Clocks now, Set<String> without) {
        return Due.in(stored, now, without);
    }

    /** As {@link Due#afterStop}. */
    public @Nullable Due afterStop(Clocks now, long revision) {
        return Due.afterStop(stored, now, revision);
    }

    /** As {@link Plans#planned}, which needs the earlier values in clear text. */
    public Transaction planned(Transaction write, @Nullable PlannedTime at, @Nullable PlannedTime until, boolean former) {
        return Plans.planned(write, at, until, stored, former);
    }
}
