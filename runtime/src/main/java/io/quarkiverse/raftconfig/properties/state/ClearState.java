package io.quarkiverse.raftconfig.properties.state;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.PlannedTime.Clocks;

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
    public HypotheticalState after(List<Transaction.Change> changes) {
        return new HypotheticalState(InternalNames.persistent(table().properties()), revision()).after(changes);
    }

    @Override
    public ClearState asOf(long revision) {
        return new ClearState(stored.asOf(revision));
    }

    /** As {@link NextPlanStep#in}, which needs the planned values in clear text. */
    public @Nullable NextPlanStep due(Clocks now, Set<String> without) {
        return NextPlanStep.in(stored, now, without);
    }

    /** As {@link NextPlanStep#afterStop}. */
    public @Nullable NextPlanStep afterStop(Clocks now, long revision) {
        return NextPlanStep.afterStop(stored, now, revision);
    }

    /** As {@link Plans#planned}, which needs the earlier values in clear text. */
    public Transaction planned(Transaction write, @Nullable PlannedTime at, @Nullable PlannedTime until, boolean former) {
        return Plans.planned(write, at, until, stored, former);
    }
}
