package io.quarkiverse.raftconfig.writes;

/** A write is rejected for a reason that has no exception in the Java API. Nothing was changed. */
public final class RejectedWrite extends RuntimeException {
    private final Reason reason;
    private final String field;

    public enum Reason {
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

    RejectedWrite(Reason reason, String message) {
        this(reason, "", message);
    }

    private RejectedWrite(Reason reason, String field, String message) {
        super(message, null, false, false);
        this.reason = reason;
        this.field = field;
    }

    static RejectedWrite invalid(String field, String message) {
        return new RejectedWrite(Reason.INVALID, field, message);
    }

    static RejectedWrite conflict(String message) {
        return new RejectedWrite(Reason.CONFLICT, message);
    }

    public Reason reason() {
        return reason;
    }

    /** The parameter that is {@link Reason#INVALID}. */
    public String field() {
        return field;
    }
}
