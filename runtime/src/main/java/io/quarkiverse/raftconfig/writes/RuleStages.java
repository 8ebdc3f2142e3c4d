package io.quarkiverse.raftconfig.writes;

import java.util.concurrent.CompletableFuture;

import io.quarkiverse.raftconfig.writes.WriteStep.Pipeline;

/** Checks the rules of a write, one {@link WriteRule.Stage} at a time. */
record RuleStages(RuleChecks checks) {

    /** A write whose changes depend on the state has none yet, so {@link #checkAfterRead} checks this stage for it. */
    <R> CompletableFuture<R> checkBeforeRead(PendingWrite pending, WriteContext local, Pipeline<R> next) {
        pending.write = UndoWrite.recognize(pending.asked, local);
        if (!pending.write.kind().computesChangesFromState()) {
            checkChanges(pending, local);
        }
        return next.run(pending, local);
    }

    <R> CompletableFuture<R> checkAfterRead(PendingWrite pending, WriteContext context, Pipeline<R> next) {
        if (pending.write.kind().computesChangesFromState()) {
            checkChanges(pending, context);
        }
        pending.write = UndoWrite.recognize(pending.write, context);
        check(pending, context, WriteRule.Stage.AFTER_READ);
        return next.run(pending, context);
    }

    private void checkChanges(PendingWrite pending, WriteContext context) {
        pending.write = pending.write.kind().withChanges(pending.write, context);
        WriteValidator.checkNameLengths(pending.write.transaction());
        check(pending, context, WriteRule.Stage.BEFORE_READ);
    }

    /** Throws at the first rule of {@code stage} that the write violates. */
    void check(PendingWrite pending, WriteContext context, WriteRule.Stage stage) {
        for (WriteRule rule : pending.write.rules()) {
            if (rule.stage() == stage && (rule != WriteRule.NEXT_START || pending.dependsOnState)) {
                pending.rule = rule;
                pending.write = checks.apply(rule, pending.write, context, pending.checkResults);
            }
        }
        pending.rule = null;
    }
}
