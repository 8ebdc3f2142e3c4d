package io.quarkiverse.raftconfig.rest.http;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.UriInfo;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;

/**
 * One HTTP request, as its operation sees it: parameters, headers and body. Parameters that the operation does not read
 * are rejected, because a mistyped {@code dryRun} must not write.
 */
public final class ApiCall {
    private static final Pattern LIMIT = Pattern.compile("[1-9][0-9]{0,2}|1000");

    /** The parameters of all routes. */
    private static final List<String> PARAMETERS = List.of("after", "application", "approval", "at", "await", "broken", "build",
            "by",
            "clusterId", "comment", "commit", "consistency", "contains", "drift", "dryRun", "errors", "failures", "format",
            "from", "latency", "leaveOut", "limit", "logLevels", "maxRemovals", "minRevision", "mode", "passwords", "prefix",
            "profile", "refusals", "replaceProfiles", "revision", "secret", "secrets", "since", "skip", "source", "timeout",
            "to", "trial",
            "unchecked", "unjudged", "unknown", "unreadable", "until", "unused");
    private static final Pattern SEPARATOR = Pattern.compile(";(?=(" + String.join("|", PARAMETERS) + ")=)");
    /** Of a JSON body without properties. The largest is a list of members. */
    private static final int JSON_ENTRIES_MAX = 10_000;

    private final UriInfo uri;

    private final Map<String, List<String>> query;
    private final HttpHeaders headers;
    private final RoutingContext context;
    private volatile byte[] body;
    private final TimeLimits limits;
    private final MemoryClaim memory;
    private final RequestChecks checks = new RequestChecks();
    private final SortedSet<String> known = new TreeSet<>();
    private boolean isApplicationChecked;

    /** @param sent the body; null if there is none */
    public ApiCall(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent, TimeLimits limits,
            MemoryClaim memory) {
        this.memory = memory;
        this.uri = uri;
        this.query = parameters(context.request());
        this.headers = headers;
        this.context = context;
        this.body = sent == null ? new byte[0] : sent;
        this.limits = limits;
    }

    /**
     * A semicolon separates parameters only before the name of one. So {@code comment=a;b} is one comment, and
     * {@code comment=a;dryRun=true} is a dry run, as in the previous release.
     */
    private static Map<String, List<String>> parameters(HttpServerRequest request) {
        String query = SEPARATOR.matcher(Objects.requireNonNullElse(request.query(), "")).replaceAll("&");
        return QueryStringDecoder.builder().hasPath(false).semicolonIsNormalChar(true).build(query).parameters();
    }

    public MemoryClaim memory() {
        return memory;
    }

    public HttpHeaders headers() {
        return headers;
    }

    public @Nullable String header(String name) {
        return headers.getHeaderString(name);
    }

    public RoutingContext context() {
        return context;
    }

    /** Collects what is invalid in the request. */
    public RequestChecks checks() {
        return checks;
    }

    /** By which the client has reached this server. */
    public String host() {
        return Objects.requireNonNullElse(uri.getRequestUri().getHost(), "localhost");
    }

    /** The path on this server, encoded. */
    public String path() {
        return uri.getRequestUri().getRawPath();
    }

    /** Those of the header {@code Prefer} (RFC 7240), in lower case. A node ignores those that it does not know. */
    public List<String> preferences() {
        return Stream.of(Objects.requireNonNullElse(header("Prefer"), "").split(",", -1))
                .map(it -> it.strip().toLowerCase(Locale.ROOT)).toList();
    }

    /** Whether its names are as they are stored, also in an embedded store. */
    public boolean hasStoredNames() {
        return header("Prefer") != null && preferences().contains("names=stored");
    }

    public byte[] body() {
        return body;
    }

    /** As {@link #body}, for the only call of a request. Its memory is free as soon as the caller has parsed it. */
    public byte[] takeBody() {
        byte[] taken = body;
        body = new byte[0];
        return taken;
    }

    public ObjectNode json() {
        MediaTypes.sent(headers, MediaTypes.JSON);
        return anyJson();
    }

    /** As {@link #json}, whatever the media type is. */
    public ObjectNode anyJson() {
        return Json.readObject(body(), JSON_ENTRIES_MAX,
                () -> Problem.tooLarge("The body has more than " + JSON_ENTRIES_MAX + " fields and elements"));
    }

    /** Whether the client prefers events to JSON, if the operation can send any. */
    public boolean wantsEvents(boolean canSend) {
        return MediaTypes.EVENTS.equals(canSend ? MediaTypes.accepted(headers, MediaTypes.JSON, MediaTypes.EVENTS)
                : MediaTypes.accepted(headers, MediaTypes.JSON));
    }

    /** Some clients prefer text by default, but expect JSON. So this is false if JSON or events are acceptable too. */
    public boolean wantsOnlyText() {
        return MediaTypes.isAccepted(headers, MediaTypes.TEXT) && !MediaTypes.isAccepted(headers, MediaTypes.JSON)
                && !MediaTypes.isAccepted(headers, MediaTypes.EVENTS);
    }

    /** A parameter of the query; null if missing. */
    public @Nullable String get(String name) {
        if (!PARAMETERS.contains(name)) {
            throw new AssertionError("not in the list of parameters: " + name);
        }
        List<String> values = query.get(name);
        if (known.add(name) && values != null && values.size() > 1) {
            checks.addViolation(name, "must be given once");
        }
        return values == null ? null : values.getFirst();
    }

    /** A parameter that is one of a few words; null if missing. */
    public @Nullable String oneOf(String name, String... words) {
        String value = get(name);
        if (value != null && !List.of(words).contains(value)) {
            checks.addViolation(name, "must be " + String.join(" or ", words));
        }
        return value;
    }

    /** A parameter that is a revision; null if missing. */
    public @Nullable Long revision(String name) {
        return checks.revision(name, get(name));
    }

    /** Of names; empty if missing. */
    public String prefix() {
        return checks.prefix(Objects.requireNonNullElse(get("prefix"), ""));
    }

    /**
     * Returns the stored form of a name or prefix in the request: {@code %orders.x} for {@code x} with the parameter
     * {@code application=orders}. All names of a request pass through here before anything else looks at them.
     *
     * @param field where the request has the name
     * @throws Problem at once if the name is too long
     */
    public String stored(String field, String name) {

        String application = get("application");
        if (application != null && !isApplicationChecked) {
            isApplicationChecked = true;
            checks.application(application);
        }
        if (application != null && name.startsWith("%")) {
            checks.addViolation("application", "must not be sent with a name that has a profile, such as "
                    + RequestChecks.printable(name) + ". Leave out the profile");
        }
        return checks.shortName(field, application == null ? name : ParsedName.withProfile(application, name));
    }

    /** As the other method, for the only name of a request. */
    public String stored(String name) {
        return stored("name", name);
    }

    /** {@link #prefix} as it is {@link #stored}. */
    public String storedPrefix() {
        return stored("prefix", prefix());
    }

    /** The maximum number of entries in a page. */
    public int limit() {
        String limit = Objects.requireNonNullElse(get("limit"), "100");
        if (LIMIT.matcher(limit).matches()) {
            return Integer.parseInt(limit);
        }
        checks.addViolation("limit", "must be a number from 1 to 1000");
        return 1;
    }

    /** Null for the first page. */
    public @Nullable PageCursor cursor() {
        return PageCursor.read(get("after"), checks);
    }

    public RequestTimeout timeout() {
        return RequestTimeout.of(get("timeout"), checks, limits);
    }

    /** How to read. Call this after everything else was checked. */
    public ReadOptions readOptions() {
        String consistency = oneOf("consistency", "linearizable", "local");
        Long minRevision = revision("minRevision");
        RequestTimeout timeout = timeout();
        throwIfInvalid();
        return new ReadOptions(!"local".equals(consistency), minRevision == null ? 0 : minRevision, timeout.whole());
    }

    /** @throws Problem if there are violations, or parameters that were not read */
    public void throwIfInvalid() {
        for (String name : query.keySet()) {
            if (!known.contains(name)) {
                checks.addViolation(RequestChecks.printable(name), "is unknown; expected "
                        + (known.isEmpty() ? "no parameters" : "one of " + String.join(", ", known)));
            }
        }
        checks.throwIfInvalid();
    }
}
