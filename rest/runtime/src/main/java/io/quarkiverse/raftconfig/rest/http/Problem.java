package io.quarkiverse.raftconfig.rest.http;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.api.ReasonView;
import io.quarkiverse.raftconfig.api.problems.ProblemView;
import io.quarkiverse.raftconfig.api.writes.DriftView;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.ChangedByOthers;

/** An error response (RFC 9457). It never has the value of a property. */
public final class Problem extends RuntimeException {

    static final String MEDIA_TYPE = "application/problem+json";

    private static final long serialVersionUID = 1L;
    private static final String MISMATCH = "Not at the expected revision";
    private static final String UNKNOWN = "The outcome is unknown";
    /** How many violations {@code detail} repeats at most. */
    private static final int DETAILS_MAX = 20;
    private static final String RETRY_AFTER_SECONDS = "1";
    private static final Pattern TOKEN_CHALLENGE = Pattern.compile("(?i)(Bearer|DPoP)\\b.*");

    private final int status;
    private final String type;
    private final String title;
    private String detail;
    /** Null if only the violations have reasons. */
    private @Nullable String summary;
    private transient @Nullable ReasonView reason;
    private transient List<ProblemView.Violation> violations = List.of();
    // Each of these belongs to one type.
    private transient ProblemView.@Nullable Login login;
    private @Nullable String right;
    private transient @Nullable List<String> prefixes;
    private @Nullable Long currentIndex;
    private @Nullable Long oldestRevision;
    private @Nullable Long currentRevision;
    private transient @Nullable List<DriftView> drift;
    private transient @Nullable List<String> unchecked;
    private final transient Map<String, String> headers = new LinkedHashMap<>();

    private Problem(int status, String type, String title, String detail) {
        super(detail, null, false, false);
        this.status = status;
        this.type = type;
        this.title = title;
        this.detail = detail;
        this.summary = detail;
        this.reason = new ReasonView(type, Map.of(), null);
    }

    /** Replaces the general reason that the type gives. */
    public Problem because(CodedReason coded) {
        detail = coded.messageWith(HttpHints.of(coded));
        summary = coded.message();
        reason = ReasonViews.of(coded);
        return this;
    }

    /** Adds a way out to the general reason that the type gives. */
    public Problem withHint(String hint) {
        detail = summary + ". " + hint;
        reason = new ReasonView(Objects.requireNonNull(reason).code(), reason.arguments(), hint);
        return this;
    }

    public static Problem invalid(List<CodedViolation> violations) {
        return violated(400, "invalid-request", "Invalid request", violations);
    }

    public static Problem invalid(String field, String message) {
        return invalid(field, ReasonCode.INVALID_INPUT.of(message));
    }

    public static Problem invalid(String field, CodedReason reason) {
        return invalid(List.of(reason.at(field)));
    }

    /** For an import with properties that can't be stored. Some may not even have valid names. */
    public static Problem notImported(boolean invalidNames, List<CodedViolation> violations) {
        Problem problem = invalidNames ? invalid(violations) : refused(violations);
        String listed = problem.detail;
        problem.because(ReasonCode.PARTLY_IMPORTABLE.of());
        problem.detail = listed + ". " + problem.detail;
        return problem;
    }

    private static Problem refused(List<CodedViolation> violations) {
        return violated(422, "refused", "The change is not allowed", violations);
    }

    /** @param challenge headers that tell the client how to authenticate */
    public static Problem unauthorized(Map<? extends CharSequence, String> challenge) {
        Problem problem = new Problem(401, "unauthorized", "Authentication is required",
                "The request has no credentials, or they are invalid or have expired");
        challenge.forEach((name, value) -> problem.header(name.toString(), value));
        return problem;
    }

    public static Problem withoutLogin() {
        return new Problem(401, "unauthorized", "Authentication is required", "Nobody can log in. Start the application with "
                + "a password for the user admin in the environment variable QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD");
    }

    /** It has no challenge, so a browser asks for nothing. */
    public static Problem withoutTls() {
        return new Problem(401, "unauthorized", "Authentication is required", "You can't log in at this address, because your "
                + "password would be sent in clear text. Use an address with https://, or forward the port to localhost. If "
                + "you trust the network, set quarkus.raft-config.console.insecure=true");
    }

    /** Tells a client without a login where it can get a token. */
    public void offerLogin(String issuer, String clientId, List<String> scopes, @Nullable String audience) {
        login = new ProblemView.Login(issuer, clientId, scopes, audience);
    }

    /** The credentials may be valid: clients must not ask the user to log in again. */
    public static Problem authenticationUnavailable() {
        return new Problem(503, "authentication-unavailable", "The credentials can't be checked",
                "This application can't check credentials, for instance because its identity provider does not answer. The log of "
                        + "this node has the details")
                .retryLater();
    }

    /**
     * @param what the right is missing for
     * @param prefixes of the names for which the caller has it
     */
    public static Problem forbidden(String right, String what, List<String> prefixes) {
        Problem problem = new Problem(403, "forbidden", "The caller lacks a right",
                "Missing right: " + right + " for " + what + (prefixes.isEmpty() ? ""
                        : ". You have it for properties that begin with \"" + String.join("\" or \"", prefixes) + "\""));
        problem.right = right;
        problem.prefixes = prefixes;
        return problem;
    }

    /** For an author who would be alone with a change. */
    public static Problem secondPerson(String detail) {
        return new Problem(403, "forbidden", "A second person must approve", detail);
    }

    public static Problem fromOtherSite() {
        return new Problem(403, "forbidden", "Requests from other sites can't change anything",
                "The browser sent this request for a page of another site. If this is intended, add the origin of that site to "
                        + "quarkus.http.cors.origins and set quarkus.http.cors.enabled=true. If the page is on this server, behind a proxy: "
                        + "let the proxy keep the Host header, or see quarkus.http.proxy.enable-forwarded-host");
    }

    public static Problem notFound(String detail) {
        return new Problem(404, "not-found", "Not found", detail);
    }

    public static Problem methodNotAllowed(String allowed) {
        return new Problem(405, "method-not-allowed", "Method not allowed", "This path supports " + allowed)
                .header("Allow", allowed);
    }

    public static Problem notAcceptable(String offered) {
        return new Problem(406, "not-acceptable", "No acceptable media type", "Available here: " + offered);
    }

    public static Problem conflict(String detail) {
        return new Problem(409, "conflict", "Conflict with the current state", detail);
    }

    public static Problem changeInProgress(String detail) {
        return new Problem(409, "membership-change-in-progress", "Another membership change is in progress", detail);
    }

    public static Problem membershipMismatch(long currentIndex) {
        Problem problem = new Problem(412, "revision-mismatch", MISMATCH,
                "The membership has changed and is now at index " + currentIndex + ". Read it again and check your change");
        problem.currentIndex = currentIndex;
        return problem.header("ETag", "\"" + currentIndex + "\"");
    }

    /** A restore has no idempotency key, so only the state shows its outcome. */
    public static Problem ofRestore(Throwable unknown) {
        return new Problem(504, "outcome-unknown", UNKNOWN, text(unknown)).withHint(
                "To check, read GET /properties: its revision is that of the backup when the restore is done, and 0 before");
    }

    static Problem compacted(long revision, long oldestRevision) {
        Problem problem = new Problem(410, "revision-compacted", "This revision is no longer kept",
                "Revision " + revision + " is no longer kept. Start again without a revision and without a cursor. "
                        + "For one application, or for a prefix, the history may go back further");
        problem.oldestRevision = oldestRevision;
        return problem;
    }

    public static Problem tooLarge(String detail) {
        return new Problem(413, "too-large", "A limit is exceeded", detail);
    }

    static Problem unsupported(String supported) {
        return new Problem(415, "unsupported-media-type", "Unsupported media type", "Supported here: " + supported)
                .header("Accept", supported);
    }

    public static Problem preconditionRequired(String detail) {
        return new Problem(428, "precondition-required", "If-Match is required", detail);
    }

    public static Problem of(Throwable failure) {
        return switch (failure) {
            case Problem problem -> problem;
            case RevisionMismatch mismatch -> mismatch(mismatch, text(mismatch));
            case RevisionCompacted compacted -> compacted(compacted.revision(), compacted.oldestRevision());
            case LimitExceeded limit -> limit(limit);
            case RejectedWrite rejected -> ofRejection(rejected);
            case NoLeader _ -> new Problem(503, "no-leader", "No leader can be reached", text(failure)).retryLater();
            case OutcomeUnknown _ -> new Problem(504, "outcome-unknown", UNKNOWN, text(failure))
                    .withHint("To get the outcome, repeat the request if it has an Idempotency-Key. "
                            + "Otherwise read the current state");
            case RequestFailedException failed -> ofNode(failed);
            default -> new Problem(500, "internal-error", "Unexpected error", "The log of this node has the details");
        };
    }

    private static Problem ofRejection(RejectedWrite rejected) {
        List<CodedViolation> violations = rejected.violations();
        Problem problem = switch (rejected.reason()) {
            case REFUSED -> refused(violations);
            case INVALID -> invalid(violations);
            case TOO_LARGE -> tooLarge(text(rejected));
            case NO_AUTHOR -> secondPerson(text(rejected));
            case NO_CONDITION -> preconditionRequired(text(rejected));
            case NOT_FOUND -> notFound(text(rejected));
            case CONFLICT, TRIAL_FAILED -> conflict(text(rejected));
            // A follower does not learn the applications, so it can't list them.
            case UNCHECKED -> rejected.applications().isEmpty() ? of(new NoLeader(text(rejected))) : unchecked(rejected);
        };
        if (rejected instanceof ChangedByOthers changed) {
            problem.drift = PropertyViews.drift(changed.drift());
        }
        return violations.isEmpty() || !problem.violations.isEmpty() ? problem
                : problem.because(violations.getFirst().reason());
    }

    private static Problem unchecked(RejectedWrite rejected) {
        Problem problem = new Problem(503, "unchecked", "An application has not checked the values", text(rejected));
        problem.unchecked = List.copyOf(rejected.applications());
        return problem.retryLater();
    }

    /** For requests to the node itself: membership changes and other cluster operations. */
    private static Problem ofNode(RequestFailedException failed) {
        String reason = text(failed);
        return switch (failed.kind()) {
            case NO_LEADER -> of(new NoLeader(reason));
            case OUTCOME_UNKNOWN -> new Problem(504, "outcome-unknown", UNKNOWN,
                    reason)
                    .withHint("GET /members and GET /status show whether it was done");
            case STORE_FULL -> of(new LimitExceeded(LimitExceeded.Kind.STORE_FULL, reason));
            case TOO_MANY_REQUESTS, CHECKS_OUTDATED -> of(new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS, reason));
            case MEMBERSHIP_MISMATCH -> new Problem(412, "revision-mismatch", MISMATCH, reason);
            case CHANGE_IN_PROGRESS -> changeInProgress(reason);
            case CONFLICT -> conflict(reason);
        };
    }

    /** The name in {@code type}, without the common prefix. */
    public String type() {
        return type;
    }

    /** Whether it has a challenge that browsers answer themselves: they ask for a password, but not for a token. */
    public boolean asksBrowser() {
        return headers.entrySet().stream().anyMatch(header -> header.getKey().equalsIgnoreCase("WWW-Authenticate")
                && !TOKEN_CHALLENGE.matcher(header.getValue()).matches());
    }

    public Map<String, String> headers() {
        return Map.copyOf(headers);
    }

    /** Whether the caller is unknown or lacks a right. */
    boolean isForStrangers() {
        return is(401) || is(403) || type().equals("authentication-unavailable");
    }

    public boolean is(int other) {
        return status == other;
    }

    public ProblemView view() {
        return new ProblemView(ProblemView.TYPE_PREFIX + type, title, status, detail, violations, summary,
                reason == null ? "" : reason.code(), reason == null ? null : reason.arguments(), login, right, prefixes,
                currentIndex,
                oldestRevision, currentRevision, drift, unchecked, reason == null ? null : reason.hint());
    }

    public ResponseBuilder response() {
        ResponseBuilder response = Response.status(status).type(MEDIA_TYPE).entity(Json.bytes(view()));
        headers.forEach(response::header);
        return response;
    }

    private static Problem mismatch(RevisionMismatch mismatch, String detail) {
        long current = mismatch.currentRevision();
        Problem problem = new Problem(412, "revision-mismatch", MISMATCH, detail);
        problem.currentRevision = current;
        return current == 0 && !mismatch.name().isEmpty() ? problem : problem.header("ETag", "\"" + current + "\"");
    }

    public static Problem overloaded() {
        return tooManyRequests("This node gets more writes than it can handle. Retry later, or send fewer writes at a time");
    }

    public static Problem filtersBlocked() {
        return tooManyRequests("Too many requests are waiting in the REST filters of this application. Retry later");
    }

    private static Problem tooManyRequests(String detail) {
        return new Problem(429, "too-many-requests", "Too many requests", detail).retryLater();
    }

    private static Problem limit(LimitExceeded limit) {
        return switch (limit.kind()) {
            case TOO_LARGE -> tooLarge(text(limit));
            case TOO_MANY_REQUESTS -> tooManyRequests(text(limit));
            case STORE_FULL -> new Problem(507, "store-full", "The store is full", text(limit));
        };
    }

    private static Problem violated(int status, String type, String title, List<CodedViolation> violations) {
        int more = violations.size() - DETAILS_MAX;
        Problem problem = new Problem(status, type, title, violations.stream().limit(DETAILS_MAX)
                .map(it -> it.name() + " " + it.reason().messageWith(HttpHints.of(it.reason())))
                .collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + more + " more, in violations" : ""));
        // Each violation has a reason of its own.
        problem.summary = null;
        problem.reason = null;
        problem.violations = violations.stream()
                .map(it -> new ProblemView.Violation(it.name(), it.reason().message(), ReasonViews.of(it.reason()))).toList();
        return problem;
    }

    private Problem header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    private Problem retryLater() {
        return header("Retry-After", RETRY_AFTER_SECONDS);
    }

    private static String text(Throwable failure) {
        return String.valueOf(failure.getMessage());
    }
}
