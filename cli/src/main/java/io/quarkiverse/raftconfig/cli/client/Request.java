package io.quarkiverse.raftconfig.cli.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/** A request to the HTTP API. Its methods change it, and return it. */
public final class Request {
    private static final String KEY = "Idempotency-Key";

    private final String method;
    private final String path;
    private final Map<String, String> parameters = new LinkedHashMap<>();
    private final Map<String, String> headers = new LinkedHashMap<>(Map.of("Accept", "application/json"));
    private Body body = Body.of(null, new byte[0]);
    private boolean hasTimeout = true;
    private boolean usesLogin = true;
    private boolean needsRights = true;
    private Predicate<ServerSentEvent> listener = event -> true;
    private String howToCheck = "raft-config history";

    /** @param segments of the path below {@code /v1}, not encoded */
    public Request(String method, String... segments) {
        this.method = method;
        StringBuilder joined = new StringBuilder();
        for (String segment : segments) {
            // The server would resolve these, and the request would have another meaning.
            if (segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
                throw CommandFailure.usage("\"" + segment + "\" is not a valid name. Check the arguments.");
            }
            joined.append('/').append(encoded(segment));
        }
        this.path = joined.toString();
    }

    public static Request get(String... segments) {
        return new Request("GET", segments);
    }

    /** Adds a parameter, unless its value is null. */
    public Request with(String name, @Nullable Object value) {
        if (value != null) {
            parameters.put(name, value.toString());
        }
        return this;
    }

    public Request without(String parameter) {
        parameters.remove(parameter);
        return this;
    }

    public Request dryRun(boolean isDryRun) {
        return with("dryRun", isDryRun ? "true" : null);
    }

    /** For operations that reject the parameter {@code timeout}. */
    public Request withoutTimeout() {
        hasTimeout = false;
        return this;
    }

    /** Sends it without the credentials of the user, and does not ask for any. */
    Request withoutLogin() {
        usesLogin = false;
        return this;
    }

    boolean usesLogin() {
        return usesLogin;
    }

    /** For an operation that also succeeds for a user without any right. */
    Request needingNoRights() {
        needsRights = false;
        return this;
    }

    boolean needsRights() {
        return needsRights;
    }

    public Request header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** Adds a preference (RFC 7240). */
    public Request prefer(String preference) {
        headers.merge("Prefer", preference, (earlier, added) -> earlier + ", " + added);
        return this;
    }

    public Request ifMatch(long revision) {
        return header("If-Match", "\"" + revision + "\"");
    }

    /** Adds a new idempotency key. With it, the store makes the write once, however often it is sent. */
    public Request idempotent() {
        return header(KEY, UUID.randomUUID().toString());
    }

    /** @param command that shows whether this write was made, for an unknown outcome */
    public Request checkedBy(String command) {
        howToCheck = command;
        return this;
    }

    public Request body(String type, byte[] bytes) {
        return body(type, Body.of(null, bytes));
    }

    public Request body(String type, Body content) {
        body = content;
        return header("Content-Type", type);
    }

    public Request body(Record content) {
        // Json.of would parse it again, and the parser limits the length of a value.
        return body(new Json(content));
    }

    public Request body(Json json) {
        return body("application/json", json.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Asks for events. The listener returns false to end the stream. */
    public Request onEvent(Predicate<ServerSentEvent> newListener) {
        listener = newListener;
        return header("Accept", "text/event-stream, application/json;q=0.9");
    }

    String method() {
        return method;
    }

    Map<String, String> headers() {
        return headers;
    }

    Body body() {
        return body;
    }

    Predicate<ServerSentEvent> listener() {
        return listener;
    }

    String howToCheck() {
        return howToCheck;
    }

    boolean isRead() {
        return method.equals("GET");
    }

    boolean changesStore() {
        return !isRead() && !parameters.containsKey("dryRun");
    }

    /** Whether a proxy would change the meaning of the path by decoding it. Proxies encode a percent sign again. */
    boolean hasEncodedName() {
        return path.replace("%25", "").contains("%");
    }

    boolean hasKey() {
        return headers.containsKey(KEY);
    }

    /** The path and the query. */
    String target(Duration timeout) {
        Map<String, String> query = new LinkedHashMap<>(parameters);
        if (hasTimeout) {
            query.put("timeout", timeout.toMillis() + "ms");
        }
        return query.isEmpty() ? path
                : query.entrySet().stream().map(it -> it.getKey() + "=" + encoded(it.getValue()))
                        .collect(Collectors.joining("&", path + "?", ""));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
