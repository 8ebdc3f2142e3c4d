package io.quarkiverse.raftconfig.api.problems;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.ReasonView;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.writes.DriftView;

/**
 * An error (RFC 9457).
 *
 * @param message null if only the violations have reasons
 */
public record ProblemView(
        String type,
        String title,
        int status,
        String detail,
        @IfAny List<Violation> violations,
        @Nullable String message,
        @IfAny String code,
        @Nullable Map<String, Object> arguments,
        @Nullable Login login,
        @Nullable String right,
        @Nullable List<String> prefixes,
        @Nullable Long currentIndex,
        @Nullable Long oldestRevision,
        @Nullable Long currentRevision,
        @Nullable List<DriftView> drift,
        @Nullable List<String> unchecked,
        @Nullable String hint) {

    /** The beginning of each {@link #type}. */
    public static final String TYPE_PREFIX = "urn:raft-config:problem:";

    /**
     * A problem with only the fields of the RFC.
     *
     * @param name such as {@code not-found}
     */
    public static ProblemView of(String name, String title, int status, String detail) {
        return new ProblemView(TYPE_PREFIX + name, title, status, detail, List.of(), null, "", null, null, null, null, null,
                null, null, null, null, null);
    }

    public boolean is(String name) {
        return type.equals(TYPE_PREFIX + name);
    }

    public ReasonView reason() {
        return new ReasonView(code, arguments == null ? Map.of() : arguments, hint);
    }

    public record Violation(String field, String message, @Inline ReasonView reason) {
    }

    /** Where a client without a login gets a token. */
    public record Login(String issuer, String clientId, List<String> scopes, @Nullable String audience) {
    }
}
