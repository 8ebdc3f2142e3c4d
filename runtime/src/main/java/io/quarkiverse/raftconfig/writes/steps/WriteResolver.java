package io.quarkiverse.raftconfig.writes.steps;

import io.quarkiverse.raftconfig.writes.kinds.FormReplacement;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.rules.RequiredApprovals;
import io.quarkiverse.raftconfig.writes.rules.RequiredTrials;
import io.quarkiverse.raftconfig.writes.rules.SecretOverwriteGuard;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/**
 * Adds to a write what its caller has not sent: computed changes, the removal of other forms of lists and maps, guards for
 * secrets, the need for an approval, and exemptions. No later step changes a write.
 */
record WriteResolver(WriteValidator validator, RuleStages rules) {

    /**
     * Resolves and checks a write as far as the state of this node is good enough. So a write with a wrong value is rejected
     * without a leader. One whose changes depend on the state has none yet, and is returned as it is.
     */
    Write draft(Write asked, WriteContext local) {
        if (asked.kind().computesChangesFromState()) {
            return asked;
        }
        Write stated = withChanges(asked, local);
        rules.checkChanges(stated, local);
        return withExemptions(stated);
    }

    /** For most writes, the state adds nothing to the {@link #draft}. */
    ResolvedWrite resolve(Write asked, Write draft, WriteContext context, boolean dependsOnState) {
        Write stated;
        if (asked.kind().computesChangesFromState()) {
            stated = withChanges(asked, context);
        } else if (dependsOnState && FormReplacement.concerns(asked, context)) {
            stated = withChanges(FormReplacement.completed(asked, context).with(Write.Option.COMPLETED), context);
        } else {
            return new ResolvedWrite(draft, context, dependsOnState, null);
        }
        return new ResolvedWrite(withExemptions(stated), context, dependsOnState, stated);
    }

    private Write withChanges(Write asked, WriteContext context) {
        Write changing = asked.kind().withChanges(asked, context);
        WriteValidator.checkNameLengths(changing.transaction());
        return new RequiredApprovals(validator.names()).proposedIfRequired(SecretOverwriteGuard.guarded(changing, context));
    }

    private Write withExemptions(Write write) {
        return new RequiredApprovals(validator.names()).withExemption(new RequiredTrials(validator).withExemption(write));
    }
}
