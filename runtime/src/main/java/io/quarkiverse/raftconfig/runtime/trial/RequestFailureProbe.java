package io.quarkiverse.raftconfig.runtime.trial;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.trial.Observation;
import io.quarkiverse.raftconfig.cluster.trial.RequestComparison;
import io.quarkiverse.raftconfig.cluster.trial.TrialHealthProbe;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/**
 * Passes the HTTP requests of the application to a {@link RequestComparison} during a trial. Outside of trials it watches no
 * requests. Only loaded in an application with an HTTP server.
 */
@Singleton
public class RequestFailureProbe implements TrialHealthProbe {
    /** Before the filters of the application, which may refuse or delay requests. */
    private static final int FILTER_PRIORITY = 1_000;

    private final TimeLimits limits;
    private final List<String> ignored = new CopyOnWriteArrayList<>();
    private volatile List<String> declared = List.of();
    private volatile String root = "/";
    private volatile @Nullable Router router;
    private volatile @Nullable Watch watch;
    private volatile long askedMillis;
    /** These are only used by the thread that asks. */
    private Phase phase = Phase.BEFORE;
    private Observation observation = Observation.NONE;
    private String summary = "";
    private boolean hasSeenWork;

    /** What a request needs during one trial. The comparison is its own lock. */
    private record Watch(RequestComparison comparison, RouteTemplates templates) {
    }

    RequestFailureProbe(TimeLimits limits) {
        this.limits = limits;
    }

    void register(@Observes Filters filters) {
        filters.register(this::handle, FILTER_PRIORITY);
    }

    void routedBy(@Observes Router routes) {
        router = routes;
    }

    /** Requests to {@code paths} and below are not for the application, unless a path is that of all, {@code root}. */
    public void ignore(String root, List<String> paths) {
        this.root = root;
        paths.stream().map(RequestFailureProbe::withSlash).filter(it -> !it.equals(withSlash(root))).forEach(ignored::add);
    }

    /** @param paths the templates of the application's REST resources, from the root of the server */
    public void declare(List<String> paths) {
        declared = paths;
    }

    private static String withSlash(String path) {
        return path.replaceAll("/+$", "") + "/";
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }

    private void handle(RoutingContext context) {
        Watch current = watch;
        if (current != null) {
            if (now() - askedMillis > limits.trialUnaskedMillis()) {
                watch = null;
            } else if (isCompared(context)) {
                watch(context, current.comparison(), current.templates());
            }
        }
        context.next();
    }

    /** The handshake of a WebSocket calls no handler when it ends, so it would seem to hang. */
    private boolean isCompared(RoutingContext context) {
        return ignored.stream().noneMatch(it -> (context.normalizedPath() + "/").startsWith(it))
                && !"websocket".equalsIgnoreCase(context.request().getHeader("Upgrade"));
    }

    /** A request ends with the head of its response, because a stream of events may stay open for ever. */
    private static void watch(RoutingContext context, RequestComparison comparison, RouteTemplates templates) {
        String route = RouteTemplates.route(context.request().method().name(), templates.matching(context.normalizedPath()));
        RequestComparison.Request request;
        synchronized (comparison) {
            request = comparison.began(now(), route);
        }
        context.addHeadersEndHandler(head -> ended(comparison, request, context.response().getStatusCode()));
        context.addEndHandler(end -> ended(comparison, request, end.succeeded() ? context.response().getStatusCode() : 0));
    }

    /** Without the routes that take all paths below some prefix, as those of Quarkus REST and of static files do. */
    private List<String> allTemplates() {
        Router known = router;
        Stream<String> ofRouter = known == null ? Stream.empty()
                : known.getRoutes().stream().filter(it -> it.isExactPath() && it.getPath() != null)
                        .map(it -> (root + it.getPath()).replace("//", "/").replaceAll(":(\\w+)", "{$1}"));
        return Stream.concat(declared.stream(), ofRouter).toList();
    }

    private static void ended(RequestComparison comparison, RequestComparison.Request request, int status) {
        synchronized (comparison) {
            comparison.ended(now(), request, status);
        }
    }

    @Override
    public @Nullable String problem(Phase requested) {
        long now = now();
        Watch current = watch;
        if (current == null || now - askedMillis > limits.trialUnaskedMillis() || requested.compareTo(phase) < 0) {
            current = new Watch(new RequestComparison(now, limits.trialSlowerMillis()), new RouteTemplates(allTemplates()));
        }
        askedMillis = now;
        watch = current;
        phase = requested;
        RequestComparison comparison = current.comparison();
        synchronized (comparison) {
            observation = comparison.sample(now(), requested);
            summary = comparison.summary();
            hasSeenWork = comparison.hasSeenWork();
        }
        return null;
    }

    @Override
    public Observation observation() {
        return observation;
    }

    @Override
    public String looksAt() {
        return summary;
    }

    @Override
    public boolean hasSeenWork() {
        return hasSeenWork;
    }
}
