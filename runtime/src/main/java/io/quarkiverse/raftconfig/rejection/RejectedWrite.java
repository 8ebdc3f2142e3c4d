package io.quarkiverse.raftconfig.rejection;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.FailureCode;
import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.TrialFailed;

/**
 * A write was rejected on this node or on a member, and nothing was changed. The rejection keeps this type until it reaches an
 * edge: the Java API ({@link #forJavaApi}), the HTTP API ({@code Problem.of}), or a connection to another node. Its message has
 * no hints, because each edge adds its own.
 */
public class RejectedWrite extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final transient List<CodedViolation> violations;
    private final transient List<String> applications;

    public enum Reason {
        /** A name or a value breaks a rule, or the sender may not write it. */
        REFUSED,
        /** A name, a value or the whole write exceeds a limit. */
        TOO_LARGE,
        /** The values could not be tried to the end. */
        TRIAL_FAILED,
        /** An application has not checked the values, and may do so later. */
        UNCHECKED,
        /** A parameter of the request is invalid. */
        INVALID,
        /** A proposal needs an author. */
        NO_AUTHOR,
        /** The request needs {@code If-Match}. */
        NO_CONDITION,
        /** What the write is about does not exist. */
        NOT_FOUND,
        /** The request conflicts with the current state of the cluster. */
        CONFLICT
    }

    /** For a rejection without a code. */
    public RejectedWrite(Reason reason, String message) {
        this(reason, message, List.of(), List.of());
    }

    protected RejectedWrite(Reason reason, List<CodedViolation> violations) {
        this(reason, violations.stream().map(it -> it.sentence().strip()).collect(Collectors.joining("; ")), violations,
                List.of());
    }

    private RejectedWrite(Reason reason, String message, List<CodedViolation> violations, Collection<String> applications) {
        super(message, null, true, false);
        this.reason = reason;
        this.violations = List.copyOf(violations);
        this.applications = List.copyOf(applications);
    }

    public static RejectedWrite of(Reason reason, CodedReason why) {
        return new RejectedWrite(reason, List.of(why.at("")));
    }

    public static RejectedWrite refused(List<CodedViolation> violations) {
        return new RejectedWrite(Reason.REFUSED, violations);
    }

    /** A member refuses the write as a whole, for a reason that has no code of its own. */
    public static RejectedWrite byMember(String message) {
        return new RejectedWrite(Reason.REFUSED, message,
                List.of(ReasonCode.REJECTED_BY_MEMBER.of(message).with(ContextArguments.FORWARDED, true).at("write")),
                List.of());
    }

    public static RejectedWrite invalid(String field, String message) {
        return invalid(field, ReasonCode.INVALID_INPUT.of(message));
    }

    public static RejectedWrite invalid(String field, CodedReason why) {
        return new RejectedWrite(Reason.INVALID, List.of(why.at(field)));
    }

    public static RejectedWrite unchecked(Collection<String> applications, CodedReason why) {
        return new RejectedWrite(Reason.UNCHECKED, why.message(), List.of(why.at("")), applications);
    }

    public static RejectedWrite conflict(String message) {
        return new RejectedWrite(Reason.CONFLICT, message);
    }

    /** Whether {@code failure} is a rejection for this reason. */
    public static boolean is(@Nullable Throwable failure, Reason reason) {
        return failure instanceof RejectedWrite rejected && rejected.reason == reason;
    }

    /** The violations of {@code failure} if it is {@link Reason#REFUSED}; otherwise empty. */
    public static List<CodedViolation> refusalsIn(@Nullable Throwable failure) {
        return failure instanceof RejectedWrite rejected && rejected.reason == Reason.REFUSED ? rejected.violations : List.of();
    }

    public Reason reason() {
        return reason;
    }

    /**
     * What is wrong, with codes. {@link Reason#REFUSED} and {@link Reason#INVALID} have one violation for each wrong input. The
     * other reasons have at most one, and its name is empty.
     */
    public List<CodedViolation> violations() {
        return violations;
    }

    /** The applications that have left the write {@link Reason#UNCHECKED}. Empty on a follower, which only gets a text. */
    public List<String> applications() {
        return applications;
    }

    /** The exception for a caller of the Java API, with the {@link JavaHints}. */
    public RaftConfigException forJavaApi() {
        String message = violations.isEmpty() ? String.valueOf(getMessage()) : withHint(violations.getFirst());
        return switch (reason) {
            case REFUSED, INVALID -> new Refused(
                    violations.stream().map(it -> new Refused.Violation(it.name(), withHint(it), codeOf(it))).toList());
            case TOO_LARGE -> new LimitExceeded(LimitExceeded.Kind.TOO_LARGE, codeOr(FailureCode.TOO_LARGE), message);
            case TRIAL_FAILED -> new TrialFailed(codeOr(FailureCode.CONFLICT), message);
            case UNCHECKED -> new NoLeader(codeOr(FailureCode.UNCHECKED), message);
            case NOT_FOUND -> refusedAsWhole(FailureCode.NOT_FOUND, message);
            case CONFLICT, NO_AUTHOR, NO_CONDITION -> refusedAsWhole(FailureCode.CONFLICT, message);
        };
    }

    private Refused refusedAsWhole(FailureCode general, String message) {
        return new Refused(List.of(new Refused.Violation("write", "is rejected: " + message, codeOr(general))));
    }

    /** @param general the type of the HTTP problem, which stands for a missing code */
    private FailureCode codeOr(FailureCode general) {
        return violations.isEmpty() ? general : codeOf(violations.getFirst());
    }

    private static FailureCode codeOf(CodedViolation violation) {
        return new FailureCode(violation.reason().code());
    }

    private static String withHint(CodedViolation violation) {
        return violation.reason().messageWith(JavaHints.of(violation.reason()));
    }
}
