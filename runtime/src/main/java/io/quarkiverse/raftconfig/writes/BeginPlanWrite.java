package io.quarkiverse.raftconfig.writes;

import static io.quarkiverse.raftconfig.writes.WriteRule.NEW_VALUES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NEXT_START;
import static io.quarkiverse.raftconfig.writes.WriteRule.OTHER_APPLICATIONS;
import static io.quarkiverse.raftconfig.writes.WriteRule.SIZE;

import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/** The leader makes a change that was planned for now. */
final class BeginPlanWrite extends ListedChangesWrite {
    static final WriteKind KIND = new BeginPlanWrite();

    private BeginPlanWrite() {
        super(WritePolicy.of(SIZE, NEW_VALUES, NEXT_START, OTHER_APPLICATIONS));
    }

    /** It stores the present value for the planned end. That value is not new, so it needs no check. */
    @Override
    Stream<Change> checkedInternal(Write write) {
        return Stream.empty();
    }
}
