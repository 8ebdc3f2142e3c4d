package io.quarkiverse.raftconfig.writes.kinds;

import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/** The leader ends a temporary value, drops a plan, or shortens its duration. */
public final class EndPlanWrite extends ListedChangesWrite {
    public static final WriteKind KIND = new EndPlanWrite();

    private EndPlanWrite() {
        // No rules: a temporary value must end, even if the earlier value is not allowed any more.
        super(WritePolicy.NO_RULES);
    }
}
