package io.quarkiverse.raftconfig.writes.steps;

import static io.quarkiverse.raftconfig.messages.RaftConfigLog.AUDIT;

import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.AuditLog;
import io.quarkiverse.raftconfig.writes.model.ChangedByOthers;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;

/** Writes the outcome of each write to the {@link AuditLog}. */
final class WriteAudit {
    private WriteAudit() {
    }

    private static boolean isAudited(Write write) {
        return !write.is(Write.Option.DRY_RUN) && write.kind().isAudited();
    }

    static void made(Write write, @Nullable Outcome outcome) {
        if (!AUDIT.isInfoEnabled() || !isAudited(write)) {
            return;
        } else if (outcome instanceof Outcome.RolledBack done && !done.repeated() && done.changed()) {
            AuditLog.wrote(write.transaction().by(), what(write), done.revision());
        } else if (outcome instanceof Outcome.Applied applied && !applied.repeated()) {
            String what = write.kind().describe(write, applied);
            if (!what.isEmpty()) {
                AuditLog.wrote(write.transaction().by(), what, applied.revision());
            }
        }
    }

    /** @param names that are no longer secret, if the write has stored their values */
    static void revealed(Write write, Outcome outcome, Set<String> names) {
        if (!names.isEmpty() && outcome instanceof Outcome.Applied applied && !applied.repeated()) {
            applied.results().stream().map(Outcome.Result::name).filter(names::contains)
                    .forEach(name -> AuditLog.done(write.transaction().by(), "make the secret " + name + " readable"));
        }
    }

    static void failed(Write write, Throwable failure) {
        if (!isAudited(write)) {
            return;
        }
        String by = write.transaction().by();
        TrialBeforeWrite trial = write.trial();
        if (trial != null && trial.hasFailed()) {
            // The log of this node has the reason.
            AuditLog.refused(by, what(write), "its trial has failed");
        } else if (failure instanceof OutcomeUnknown) {
            AuditLog.done(by, what(write) + ", outcome unknown");
        } else if (lacksTrial(failure)) {
            AuditLog.refused(by, what(write), "not tried first");
        } else if (RejectedWrite.is(failure, RejectedWrite.Reason.NO_CONDITION)) {
            AuditLog.refused(by, what(write), "precondition-required");
        } else if (RejectedWrite.is(failure, RejectedWrite.Reason.REFUSED)) {
            AuditLog.refused(by, what(write), "not allowed");
        } else if (RejectedWrite.is(failure, RejectedWrite.Reason.TOO_LARGE)) {
            AuditLog.refused(by, what(write), "too large");
        } else if (isRejection(failure)) {
            AuditLog.refused(by, what(write), reason(failure));
        }
    }

    /**
     * Without a leader, a write is neither made nor rejected, and an overloaded cluster should not log each attempt. A missing
     * right is logged where it is checked.
     */
    private static boolean isRejection(Throwable failure) {
        return failure instanceof ChangedByOthers
                || (failure instanceof RaftConfigException && !(failure instanceof NoLeader) && !isTooMuchAtOnce(failure));
    }

    private static boolean lacksTrial(Throwable failure) {
        return RejectedWrite.refusalsIn(failure).stream().map(CodedViolation::reason)
                .anyMatch(it -> it.is(ReasonCode.TRIAL_REQUIRED) || it.is(ReasonCode.TRIAL_REQUIRED_LATER));
    }

    private static boolean isTooMuchAtOnce(Throwable failure) {
        return failure instanceof LimitExceeded limit && limit.kind() == LimitExceeded.Kind.TOO_MANY_REQUESTS;
    }

    /** Not the message of the exception: it may contain a value. */
    private static String reason(Throwable failure) {
        if (failure instanceof LimitExceeded limit) {
            return limit.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        return failure.getClass().getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    }

    private static String what(Write write) {
        return write.kind().describe(write);
    }
}
