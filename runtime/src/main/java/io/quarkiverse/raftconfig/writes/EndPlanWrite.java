package io.quarkiverse.raftconfig.writes;

/** The leader ends a temporary value, drops a plan, or shortens its duration. */
final class EndPlanWrite extends ListedChangesWrite {
    static final WriteKind KIND = new EndPlanWrite();

    private EndPlanWrite() {
        // No rules: a temporary value must end, even if the earlier value is not allowed any more.
        super(WritePolicy.NO_RULES);
    }
}
