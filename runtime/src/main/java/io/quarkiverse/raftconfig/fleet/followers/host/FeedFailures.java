package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.List;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse.FailureCause;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ContextArguments;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

/** Converts a failure on a member into the response to a follower, and that response into a failure on the follower. */
final class FeedFailures {
    private FeedFailures() {
    }

    static FeedResponse.Failed toResponse(Throwable failure) {
        Throwable cause = RequestFailedException.unwrapped(failure);
        if (cause instanceof RejectedWrite rejected) {
            // The follower adds this code itself.
            return new FeedResponse.Failed(causeOf(rejected), String.valueOf(rejected.getMessage()),
                    rejected.violations().stream().filter(it -> !it.reason().is(ReasonCode.REJECTED_BY_MEMBER)).toList());
        }
        return new FeedResponse.Failed(causeOf(cause),
                cause instanceof RaftConfigException ? String.valueOf(cause.getMessage())
                        : RequestFailedException.describe(cause));
    }

    private static FailureCause causeOf(Throwable failure) {
        return switch (failure) {
            case RequestFailedException failed -> switch (failed.kind()) {
                case NO_LEADER -> FailureCause.UNAVAILABLE;
                case OUTCOME_UNKNOWN -> FailureCause.OUTCOME_UNKNOWN;
                case STORE_FULL -> FailureCause.STORE_FULL;
                case TOO_MANY_REQUESTS, CHECKS_OUTDATED -> FailureCause.TOO_MANY_REQUESTS;
                case MEMBERSHIP_MISMATCH, CHANGE_IN_PROGRESS, CONFLICT -> FailureCause.REFUSED;
            };
            case NoLeader _ -> FailureCause.UNAVAILABLE;
            case RejectedWrite rejected when rejected.reason() == RejectedWrite.Reason.UNCHECKED -> FailureCause.UNAVAILABLE;
            case LimitExceeded limit when limit.kind() == LimitExceeded.Kind.TOO_MANY_REQUESTS ->
                FailureCause.TOO_MANY_REQUESTS;
            case OutcomeUnknown _ -> FailureCause.OUTCOME_UNKNOWN;
            case RejectedWrite _,RaftConfigException _ -> FailureCause.REFUSED;
            default -> FailureCause.OUTCOME_UNKNOWN;
        };
    }

    static RuntimeException toException(FeedResponse.Failed failed) {
        List<CodedViolation> violations = failed.violations();
        return switch (failed.kind()) {
            // The violations are all about the write as a whole.
            case REFUSED -> violations.isEmpty() ? RejectedWrite.byMember(failed.reason())
                    : RejectedWrite.refused(violations.stream()
                            .map(it -> forwarded(it).withMessage("is rejected: " + it.sentence().strip()).at("write"))
                            .toList());
            case UNAVAILABLE -> violations.isEmpty() ? new RequestFailedException(RequestFailure.NO_LEADER, failed.reason())
                    : RejectedWrite.unchecked(List.of(), forwarded(violations.getFirst()));
            case OUTCOME_UNKNOWN -> new RequestFailedException(RequestFailure.OUTCOME_UNKNOWN, failed.reason());
            case STORE_FULL -> new RequestFailedException(RequestFailure.STORE_FULL, failed.reason());
            case TOO_MANY_REQUESTS -> new RequestFailedException(RequestFailure.TOO_MANY_REQUESTS, failed.reason());
        };
    }

    private static CodedReason forwarded(CodedViolation ofMember) {
        return ofMember.reason().with(ContextArguments.FORWARDED, true).with(ContextArguments.PROPERTY,
                ofMember.name().isEmpty() ? null : ofMember.name());
    }
}
