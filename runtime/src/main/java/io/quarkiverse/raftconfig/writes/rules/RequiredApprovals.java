package io.quarkiverse.raftconfig.writes.rules;

import java.util.List;

import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.AuditLog;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.model.WriteRule;

/**
 * {@link WriteRule#APPROVAL} and {@link WriteRule#PROPOSABLE}: a write of properties in {@code names.approval} becomes a
 * proposal.
 */
public record RequiredApprovals(NameRules names) {
    /** The same write, to be stored as a proposal if it needs an approval. A dry run only shows which changes need one. */
    public Write proposedIfRequired(Write write) {
        return write.with(Write.Option.PROPOSED,
                !write.is(Write.Option.WITHOUT_APPROVAL) && !write.is(Write.Option.DRY_RUN) && !listed(write).isEmpty());
    }

    void check(Write write) {
        List<String> exempted = exempted(write);
        if (exempted.isEmpty()) {
            return;
        }
        AdminExemption.FROM_APPROVAL.check(write, exempted);
        if (!write.is(Write.Option.DRY_RUN)) {
            AuditLog.done(write.transaction().by(),
                    "writes without approval: " + PropertyName.shortened(exempted, name -> name));
        }
    }

    /** The same write. If an administrator leaves out its approval, the comment says so. */
    public Write withExemption(Write write) {
        return exempted(write).isEmpty() ? write : AdminExemption.FROM_APPROVAL.noted(write);
    }

    private List<String> exempted(Write write) {
        return write.is(Write.Option.WITHOUT_APPROVAL) ? listed(write) : List.of();
    }

    /** The names for which {@code write} needs an approval. */
    private List<String> listed(Write write) {
        return !names.haveApprovals() || !write.requires(WriteRule.APPROVAL) || !write.kind().mayNeedApproval(write) ? List.of()
                : write.concerned().stream().map(Change::name).filter(names::needsApproval).distinct().toList();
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
        } else if (trial != null && (trial.leavesOut() || trial.acceptsUnjudged() || !trial.accepted().isEmpty())) {
            throw RejectedWrite.invalid(
                    trial.leavesOut() ? "leaveOut" : trial.acceptsUnjudged() ? "unjudged" : trial.accepted().getFirst().word(),
                    ReasonCode.NOT_POSSIBLE.of("must be sent with the approval, because the trial begins then"));
        }
    }
}
