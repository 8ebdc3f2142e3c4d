package io.quarkiverse.raftconfig.reason;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Refused;

/**
 * Creates exceptions that carry their codes to the HTTP API and to followers. The exceptions of the Java API have no fields for
 * codes, so these are attached as a suppressed exception. The message of each exception has the {@link JavaHints}.
 */
public final class CodedExceptions {
    private CodedExceptions() {
    }

    /** Never thrown. A stack trace shows its codes. */
    private static final class Codes extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final CodedViolation[] violations;

        Codes(List<CodedViolation> violations) {
            super(violations.stream().map(it -> it.reason().code()).distinct().collect(Collectors.joining(", ")), null, false,
                    false);
            this.violations = violations.toArray(CodedViolation[]::new);
        }
    }

    public static Refused refused(List<CodedViolation> violations) {
        Refused refused = new Refused(
                violations.stream().map(it -> new Refused.Violation(it.name(), forJava(it.reason()))).toList());
        refused.addSuppressed(new Codes(violations));
        return refused;
    }

    /** @param constructor gets the message. Its exception must allow suppressed ones */
    public static <E extends RuntimeException> E create(CodedReason reason, Function<String, E> constructor) {
        E exception = constructor.apply(forJava(reason));
        exception.addSuppressed(new Codes(List.of(reason.at(""))));
        return exception;
    }

    private static String forJava(CodedReason reason) {
        return reason.messageWith(JavaHints.of(reason));
    }

    /**
     * What {@code failure} was created from. A reason that was given to {@link #create} has an empty name. Empty if another
     * class has created {@code failure}, unless it is {@link Refused}: then the violations have no specific code.
     */
    public static List<CodedViolation> violationsOf(Throwable failure) {
        for (Throwable suppressed : failure.getSuppressed()) {
            if (suppressed instanceof Codes codes) {
                return List.of(codes.violations);
            }
        }
        return failure instanceof Refused refused
                ? refused.violations().stream().map(it -> ReasonCode.UNSPECIFIED.of(it.message()).at(it.name())).toList()
                : List.of();
    }

    /** The first reason of {@link #violationsOf}; null if there is none. */
    public static @Nullable CodedReason reasonOf(Throwable failure) {
        List<CodedViolation> violations = violationsOf(failure);
        return violations.isEmpty() ? null : violations.get(0).reason();
    }
}
