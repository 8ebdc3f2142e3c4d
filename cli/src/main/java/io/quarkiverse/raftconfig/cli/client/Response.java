package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.problems.ProblemView;

/** A complete response. */
public final class Response {
    private final int status;
    private final String revision;
    private final byte[] body;
    private final Json json;
    /** Null unless it is an error of the HTTP API. */
    private final @Nullable ProblemView problem;
    private final Duration retryAfter;

    /** @param revision in the ETag; empty if there is none */
    private Response(int status, String revision, byte[] body, Json json, Duration retryAfter) {
        this.status = status;
        this.revision = revision;
        this.body = body;
        this.json = json;
        ProblemView error = isSuccess() ? null : json.as(ProblemView.class);
        this.problem = error != null && error.type().startsWith(ProblemView.TYPE_PREFIX) ? error : null;
        this.retryAfter = retryAfter;
    }

    /** A response without headers, such as the last event of a trial. */
    static Response of(int status, Json json) {
        return new Response(status, "", new byte[0], json, Duration.ZERO);
    }

    /** @throws IOException if the body is not of its type */
    static Response of(HttpURLConnection connection, byte[] body) throws IOException {
        int status = connection.getResponseCode();
        String etag = Objects.requireNonNullElse(connection.getHeaderField("ETag"), "");
        // A proxy may have changed the ETag to W/"042" or "42-gzip".
        String revision = etag.replaceFirst("\\D*0*(\\d+).*", "$1");
        String type = Objects.requireNonNullElse(connection.getContentType(), "");
        Json json = type.contains("json") && body.length > 0 ? Json.parse(body) : Json.MISSING;
        // Only the time of a 429 counts, because the command finds a new leader sooner by itself.
        int seconds = status == 429 ? Math.max(0, connection.getHeaderFieldInt("Retry-After", 0)) : 0;
        return new Response(status, revision, body, json, Duration.ofSeconds(seconds));
    }

    /**
     * What is wrong, in one line. Unlike {@code detail}, it has no hints for users of the HTTP API. The problems that
     * the command itself reports have only {@code detail}.
     */
    public static String messageOf(ProblemView problem) {
        if (!problem.violations().isEmpty()) {
            return problem.violations().stream().map(it -> it.field() + " " + it.message()).collect(Collectors.joining("; "));
        }
        return Objects.requireNonNullElse(problem.message(), problem.detail());
    }

    /** Why it is not a success, in one line. */
    String reason() {
        return problem == null ? "HTTP status " + status : messageOf(problem);
    }

    public <T extends Record> T as(Class<T> type) {
        return json.as(type);
    }

    public <T extends Record> Received<T> received(Class<T> type) {
        return new Received<>(json, type);
    }

    public String revision() {
        return revision;
    }

    public byte[] body() {
        return body;
    }

    /** {@link Json#MISSING} if the body has another type. */
    public Json json() {
        return json;
    }

    int status() {
        return status;
    }

    /** How long to wait before the request is sent to a busy store again; zero if the store names no time. */
    Duration retryAfter() {
        return retryAfter;
    }

    /** Whether the node has failed on the request. A proxy reports a broken connection with an error of its own. */
    boolean isCrash() {
        return status == 500 || (status > 500 && !isProblem());
    }

    boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Whether it is an error of the HTTP API, and not of a proxy or another server. */
    boolean isProblem() {
        return problem != null;
    }

    /** Whether the HTTP API has no route for the request. */
    boolean lacksPath() {
        return hasCode("no-such-path");
    }

    boolean hasCode(String code) {
        return problem != null && problem.code().equals(code);
    }

    boolean is(String type) {
        return problem != null && problem.is(type);
    }
}
