package io.quarkiverse.raftconfig.cluster.ports;

import java.util.List;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.reason.CodedViolation;

/** A request that was not done, or of which nobody knows whether it was. */
public final class RequestFailedException extends RuntimeException {
    private final RequestFailure kind;
    private final transient List<CodedViolation> violations;

    public RequestFailedException(RequestFailure kind, String reason) {
        this(kind, reason, List.of());
    }

    /** @param violations why a member has rejected the write of a follower; empty if the reason has no code */
    public RequestFailedException(RequestFailure kind, String reason, List<CodedViolation> violations) {
        super(reason);
        this.kind = kind;
        this.violations = List.copyOf(violations);
    }

    public List<CodedViolation> violations() {
        return violations;
    }

    public RequestFailure kind() {
        return kind;
    }

    /** Why a stage has failed; null if it has not. */
    public static @Nullable Throwable cause(@Nullable Throwable failure) {
        return failure == null ? null : unwrapped(failure);
    }

    /** The failure of a stage, without the {@link CompletionException} in which later stages get it. */
    public static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** The same for a caller. Only our own messages are quoted: another one may contain the value of a property. */
    public static String describe(@Nullable Throwable failure) {
        Throwable cause = cause(failure);
        if (cause instanceof RequestFailedException || cause instanceof PeerTransport.AnswerLostException) {
            return String.valueOf(cause.getMessage());
        }
        return cause == null ? "the answer is of another kind" : cause.getClass().getSimpleName();
    }
}
