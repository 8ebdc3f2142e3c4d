package io.quarkiverse.raftconfig.writes;

import java.util.List;

import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.reason.ReasonCode;

/**
 * {@link WriteRule#APPROVAL} and {@link WriteRule#PROPOSABLE}: a write of properties in {@code names.approval} becomes a
 * proposal.
 */
record RequiredApprovals(NameRules names) {
    /** The same write, to be proposed if it must be. If an administrator leaves out the approval, the comment says so. */
    Write checked(Write write) {
        if (!names.haveApprovals() || !write.kind().mayNeedApproval(write)) {
            return write;
        }
        List<String> listed = write.concerned().stream().map(Change::name).filter(names::needsApproval).distinct().toList();
        if (listed.isEmpty()) {
            return write;
        } else if (!write.is(Write.Option.WITHOUT_APPROVAL)) {
            // A dry run shows which changes need it.
            return write.with(Write.Option.PROPOSED, !write.is(Write.Option.DRY_RUN));
        }
        Write explained = AdminExemption.FROM_APPROVAL.granted(write, listed);
        if (!write.is(Write.Option.DRY_RUN)) {
            AuditLog.done(write.transaction().by(), "writes without approval: " + PropertyName.shortened(listed, name -> name));
        }
        return explained;
    }

    static void checkProposable(Write write) {
        if (!write.is(Write.Option.PROPOSED)) {
            return;
        }
        Transaction transaction = write.transaction();
        TrialBeforeWrite trial = write.trial();
        if (transaction.by().isEmpty()) {
            throw new RejectedWrite(RejectedWrite.Reason.NO_AUTHOR,
                    "A change that a second person approves needs an author, but the caller has no name");
        } else if (!transaction.compares().isEmpty() || !transaction.otherwise().isEmpty()) {
            throw WriteErrors.refused("compare", ReasonCode.APPROVAL_WITH_COMPARE.of());
        } else if (trial != null && (trial.leavesOut() || trial.acceptsUnjudged())) {
            throw RejectedWrite.invalid(trial.leavesOut() ? "leaveOut" : "unjudged",
                    ReasonCode.NOT_POSSIBLE.of("must be sent with the approval, because the trial begins then"));
        }
    }
}
