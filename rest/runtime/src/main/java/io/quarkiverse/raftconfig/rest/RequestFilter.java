package io.quarkiverse.raftconfig.rest;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.rest.access.AdminLogin;
import io.quarkiverse.raftconfig.rest.access.Authentication;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.MemoryBudget;
import io.quarkiverse.raftconfig.rest.http.MemoryClaim;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.http.StreamIntervals;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/**
 * Checks requests before Quarkus REST reads their bodies: the site ({@link CrossSiteRequests}), the caller
 * ({@link Authentication}, {@code Rights}), the method, the load ({@link WriteBacklog}), and the size of the body and the
 * memory for it. Quarkus would reject unknown methods and large bodies too, but without a {@link Problem}. Only requests to
 * this API pass through here.
 */
@Singleton
public class RequestFilter {
    private static final String ADMISSION = WriteBacklog.Admission.class.getName();

    private final Responses responses;
    private final Authentication authentication;
    private final WriteLimits limits;
    private final MemoryBudget budget;
    private final StreamIntervals intervals;
    private final WriteBacklog backlog;

    public RequestFilter(Responses responses, Authentication authentication, ConfigClient client, MemoryBudget budget,
            StreamIntervals intervals, Node node) {
        this.backlog = new WriteBacklog(node.clock()::nowMillis, node.limits().lateWriteMillis());
        this.budget = budget;
        this.intervals = intervals;
        this.responses = responses;
        this.authentication = authentication;
        this.limits = client.validator().limits();
    }

    /**
     * @param path of the API on this server, without a slash at its end
     * @param secured whether callers must be authenticated, and need rights
     * @param bodyBytesMax the limit of the application's HTTP server
     * @param hasBlockingFilters whether the filters of the application must run on threads of ours
     */
    public record Scope(String path, boolean secured, long bodyBytesMax, boolean hasBlockingFilters) {
    }

    /** Whether {@code request} is one to this API, and this filter has passed it on. */
    public static boolean hasPassed(RoutingContext request) {
        return Caller.isAttachedTo(request);
    }

    /**
     * Rejects a request without valid credentials before a policy of the application can redirect it to a login page.
     * {@link #handle} checks the rights later, because the policy may add roles.
     */
    public void authenticate(RoutingContext context) {
        if (CrossSiteRequests.sent(context.request())) {
            reject(context, Problem.fromOtherSite());
            return;
        }
        authentication.authenticate(context, false, caller -> {
            caller.attachTo(context);
            context.next();
        }, problem -> rejectUnauthenticated(context, problem));
    }

    /** Rejects the request, or passes it on. */
    public void handle(RoutingContext context, Scope scope) {
        if (CrossSiteRequests.sent(context.request())) {
            reject(context, Problem.fromOtherSite());
            return;
        }
        if (!scope.secured()) {
            check(Authentication.optional(context), context, scope);
            return;
        }
        authentication.authenticate(context, false, caller -> check(caller, context, scope),
                problem -> rejectUnauthenticated(context, problem));
    }

    /**
     * Rejects a request that Quarkus could not authenticate before it got here. The response may already have the challenge.
     */
    public void handleFailure(RoutingContext context) {
        Throwable failure = context.failure();
        if (failure == null || hasPassed(context) || context.response().ended() || context.response().headWritten()) {
            context.next();
        } else {
            rejectUnauthenticated(context, Authentication.problem(failure));
        }
    }

    private void rejectUnauthenticated(RoutingContext context, Problem problem) {
        authentication.beforeRejection(context, problem);
        reject(context, problem);
    }

    /** Only callers with a right get to know whether a path exists. */
    private void check(Caller caller, RoutingContext context, Scope scope) {
        HttpServerRequest request = context.request();
        String path = within(scope.path(), context);
        Route route = Route.find(request.method().name(), path);
        Right needed = route == null ? Right.READ : route.access().right();
        if (!caller.rights().have(needed)) {
            reject(context, caller.forbidden(needed, request.method() + " /" + RequestChecks.printable(path)));
        } else if (route == null) {
            reject(context, Route.notFound(path));
        } else if (path.indexOf(';') >= 0) {
            // Quarkus REST removes what follows (RFC 3986 §3.3), so the request would be for another property.
            reject(context, Problem.invalid("name", "has a semicolon, which must be encoded as %3B"));
        } else if (needed == Right.WRITE && !admit(caller, context)) {
            reject(context, true, Problem.overloaded());
        } else {
            caller.attachTo(context);
            checkBody(caller, context, route.access().body(), scope);
        }
    }

    /** Returns false if the node is overloaded. */
    private boolean admit(Caller caller, RoutingContext context) {
        Set<String> names = caller.account().names();
        context.put(ADMISSION, (Supplier<WriteBacklog.Admission>) () -> backlog.begin(names));
        return backlog.admits(names);
    }

    /**
     * Counts {@code operation} while it runs, if it is a write. The end of the response would not do, because a filter of the
     * application can replace the handler for that.
     */
    static <T> Uni<T> counted(RoutingContext context, Uni<T> operation) {
        Supplier<WriteBacklog.Admission> admission = context.get(ADMISSION);
        return admission == null ? operation
                : Uni.createFrom().item(admission).chain(begun -> operation.onTermination().invoke(begun::end));
    }

    /**
     * The path within this API, encoded. It is empty if Vert.x has removed segments, because the name of a property can begin
     * with a slash: {@code properties//a} must not mean property {@code a}.
     */
    private static String within(String api, RoutingContext context) {
        String path = context.normalizedPath();
        String sent = context.request().path();
        boolean whole = path.equals(sent) || slashes(path) == slashes(sent);
        return whole && path.length() > api.length() ? path.substring(api.length() + 1) : "";
    }

    private static long slashes(String path) {
        return path.chars().filter(it -> it == '/').count();
    }

    private void checkBody(Caller caller, RoutingContext context, BodyLimit kind, Scope scope) {
        // No array can have more.
        long max = Math.min(Math.min(scope.bodyBytesMax(), kind.bytesMax(limits)), Integer.MAX_VALUE - 8);
        if (RequestBodyReader.contentLength(context.request()) > max) {
            UnreadBody.skipAndClose(context, true);
            write(context, kind.exceeded(max, limits));
            return;
        }
        MemoryClaim memory = budget.claimOf(context, caller::account);
        RequestBodyReader body = RequestBodyReader.attach(context, kind, max, () -> kind.exceeded(max, limits), memory);
        FirstRestFilter.prepare(context, () -> body.read(intervals.stuck()), memory, scope.hasBlockingFilters());
        context.next();
    }

    private void reject(RoutingContext context, Problem problem) {
        reject(context, false, problem);
    }

    private void reject(RoutingContext context, boolean hasRight, Problem problem) {
        UnreadBody.skip(context, hasRight);
        write(context, problem);
    }

    private void write(RoutingContext context, Problem problem) {
        // For the access log.
        AdminLogin.show(context);
        HttpServerRequest request = context.request();
        Response built = responses.of(problem);
        HttpServerResponse response = request.response().setStatusCode(built.getStatus());
        built.getStringHeaders().forEach((String name, List<String> values) -> response.putHeader(name, values));
        @Nullable
        Object body = built.getEntity();
        if (request.method().equals(HttpMethod.HEAD) || !(body instanceof byte[] bytes)) {
            response.end();
        } else {
            response.end(new String(bytes, StandardCharsets.UTF_8));
        }
    }
}
