package io.quarkiverse.raftconfig.writes;

import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/** The leader makes a change that was planned for now. */
final class BeginPlanWrite extends ListedChangesWrite {
    static final WriteKind KIND = new BeginPlanWrite();

    private BeginPlanWrite() {
        super(WritePolicy.BEGIN);
    }

    /** It stores the present value for the planned end. That value is not new, so it needs no check. */
    @Override
    Stream<Change> checkedInternal(Write write) {
        return Stream.empty();
    }
}
