package io.quarkiverse.raftconfig.writes;

import java.util.Collection;
import java.util.List;

import io.quarkiverse.raftconfig.reason.CodedExceptions;
import io.quarkiverse.raftconfig.reason.CodedReason;

/** A write is rejected for a reason that has no exception in the Java API. Nothing was changed. */
public final class RejectedWrite extends RuntimeException {
    private final Reason reason;
    private final String field;
    private final List<String> applications;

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
        CONFLICT,
        /** An application has not checked the values, and may do so later. */
        UNCHECKED
    }

    RejectedWrite(Reason reason, String message) {
        this(reason, "", List.of(), message);
    }

    private RejectedWrite(Reason reason, String field, List<String> applications, String message) {
        super(message, null, true, false);
        this.reason = reason;
        this.field = field;
        this.applications = applications;
    }

    static RejectedWrite invalid(String field, String message) {
        return new RejectedWrite(Reason.INVALID, field, List.of(), message);
    }

    static RejectedWrite invalid(String field, CodedReason why) {
        return CodedExceptions.create(why, message -> invalid(field, message));
    }

    static RejectedWrite of(Reason reason, CodedReason why) {
        return CodedExceptions.create(why, message -> new RejectedWrite(reason, message));
    }

    static RejectedWrite unchecked(Collection<String> applications, String message) {
        return new RejectedWrite(Reason.UNCHECKED, "", List.copyOf(applications), message);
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

    /** Those that have left the write {@link Reason#UNCHECKED}. */
    public List<String> applications() {
        return applications;
    }
}
