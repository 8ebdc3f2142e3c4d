package io.quarkiverse.raftconfig.writes.kinds;

import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/** The leader makes a change that was planned for now. */
public final class BeginPlanWrite extends ListedChangesWrite {
    public static final WriteKind KIND = new BeginPlanWrite();

    private BeginPlanWrite() {
        super(WritePolicy.BEGIN);
    }

    /** It stores the present value for the planned end. That value is not new, so it needs no check. */
    @Override
    public Stream<Change> checkedInternal(Write write) {
        return Stream.empty();
    }
}
