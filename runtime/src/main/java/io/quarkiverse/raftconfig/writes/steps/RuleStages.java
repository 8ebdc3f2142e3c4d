package io.quarkiverse.raftconfig.writes.steps;

import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteRule;
import io.quarkiverse.raftconfig.writes.rules.RuleChecks;
import io.quarkiverse.raftconfig.writes.rules.RuleFindings;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/** Checks the rules of a write, one {@link WriteRule.Stage} at a time. Each method throws at the first violated rule. */
record RuleStages(WriteValidator validator) {

    /** {@link WriteRule.Stage#BEFORE_READ}. Its rules only reject, and have no findings. */
    void checkChanges(Write write, WriteContext context) {
        check(WriteRule.Stage.BEFORE_READ, write, context, CombinedCheckResults.NOT_ASKED, false);
    }

    /** {@link WriteRule.Stage#AFTER_READ}. Changes that the state has added first pass the same rules as those of a caller. */
    CheckedWrite checkWithState(WriteCall call, ResolvedWrite resolved) {
        if (resolved.unchecked() != null) {
            checkChanges(resolved.unchecked(), resolved.context());
        }
        return CheckedWrite.of(call, resolved, check(WriteRule.Stage.AFTER_READ, resolved.write(), resolved.context(),
                CombinedCheckResults.NOT_ASKED, resolved.dependsOnState()));
    }

    /** {@link WriteRule.Stage#AFTER_CHECK_RESULTS}. */
    CheckedWrite checkAnswers(CheckedWrite checked, WriteContext context) {
        return checked.adding(check(WriteRule.Stage.AFTER_CHECK_RESULTS, checked.write(), context, checked.checkResults(),
                checked.resolved().dependsOnState()));
    }

    /** Checks the next start and the beans on this node again, after another write has changed what they read. */
    CheckedWrite checkAgain(CheckedWrite checked, WriteContext later) {
        if (!checked.resolved().dependsOnState()) {
            return checked;
        }
        Write write = checked.write();
        RuleChecks checks = new RuleChecks(validator, write, later, checked.checkResults());
        checks.check(WriteRule.NEXT_START);
        return write.requires(WriteRule.REHEARSED) ? checked.adding(checks.check(WriteRule.REHEARSED)) : checked;
    }

    /** Whether the rules of {@code write} need the current state: this node may lag behind. */
    boolean needCurrentState(Write write) {
        for (WriteRule rule : write.rules()) {
            if (RuleChecks.needsCurrentState(rule, write, validator)) {
                return true;
            }
        }
        return false;
    }

    private RuleFindings check(WriteRule.Stage stage, Write write, WriteContext context, CombinedCheckResults checkResults,
            boolean dependsOnState) {
        RuleChecks checks = new RuleChecks(validator, write, context, checkResults);
        RuleFindings findings = RuleFindings.NONE;
        for (WriteRule rule : write.rules()) {
            boolean mayBlock = rule == WriteRule.NEXT_START || rule == WriteRule.REHEARSED;
            if (rule.stage() == stage && (!mayBlock || dependsOnState)) {
                findings = findings.and(checks.check(rule));
            }
        }
        return findings;
    }
}
