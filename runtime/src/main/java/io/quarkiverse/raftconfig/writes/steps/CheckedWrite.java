package io.quarkiverse.raftconfig.writes.steps;

import java.util.List;

import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.rules.RuleFindings;

/**
 * A write that has passed the checks so far, and what they have found.
 *
 * @param findings of the rules on this node
 * @param checkResults of the other applications
 * @param startProblems as in {@link CompletedWrite#startProblems}
 */
record CheckedWrite(WriteCall call, ResolvedWrite resolved, RuleFindings findings, CombinedCheckResults checkResults,
        List<CodedViolation> startProblems) {

    /** Before other applications are asked. */
    static CheckedWrite of(WriteCall call, ResolvedWrite resolved, RuleFindings findings) {
        return new CheckedWrite(call, resolved, findings, CombinedCheckResults.NOT_ASKED, List.of());
    }

    Write write() {
        return resolved.write();
    }

    WriteContext context() {
        return resolved.context();
    }

    CheckedWrite with(WriteCall newCall) {
        return new CheckedWrite(newCall, resolved, findings, checkResults, startProblems);
    }

    CheckedWrite with(CombinedCheckResults newResults) {
        return new CheckedWrite(call, resolved, findings, newResults, startProblems);
    }

    CheckedWrite adding(RuleFindings later) {
        return new CheckedWrite(call, resolved, findings.and(later), checkResults, startProblems);
    }

    /** @param start what the applications say about their start after a return to an earlier state */
    CheckedWrite withStartProblems(CombinedCheckResults start) {
        return new CheckedWrite(call, resolved, findings, checkResults.withGapsOf(start), start.violations());
    }
}
