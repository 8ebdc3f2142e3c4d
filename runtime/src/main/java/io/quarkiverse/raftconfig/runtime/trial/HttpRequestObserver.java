package io.quarkiverse.raftconfig.runtime.trial;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/**
 * Reports the HTTP requests of the application to the {@link RequestFailureProbe}. Its route is disabled outside of trials.
 * It is only loaded in an application with an HTTP server.
 */
@Singleton
public class HttpRequestObserver {

    /** Before the filters of the application, which may refuse or delay requests. */
    private static final int ORDER = -1_000;

    private final RequestFailureProbe probe;
    private final List<String> ignored = new CopyOnWriteArrayList<>();
    private volatile String root = "/";
    private volatile @Nullable String graphQlPath;
    private volatile RouterPaths paths = new RouterPaths("/", List.of());

    HttpRequestObserver(RequestFailureProbe probe) {
        this.probe = probe;
    }

    void register(@Observes Router router) {
        Route route = router.route().order(ORDER).disable();
        route.handler(context -> {
            if (probe.isCounting()) {
                observe(context);
            } else {
                route.disable();
            }
            context.next();
        });
        probe.onSample(() -> {
            paths = new RouterPaths(root, router.getRoutes());
            route.enable();
        });
    }

    /** Requests to {@code paths} and below are not for the application, unless a path is that of all, {@code root}. */
    public void ignore(String root, List<String> paths) {
        this.root = root;
        paths.stream().map(HttpRequestObserver::withSlash).filter(it -> !it.equals(withSlash(root))).forEach(ignored::add);
    }

    /** Requests to {@code path} count by what the {@code GraphQlObserver} reports. */
    public void expectGraphQlAt(String path) {
        graphQlPath = withSlash(path);
    }

    private static String withSlash(String path) {
        return path.replaceAll("/+$", "") + "/";
    }

    private void observe(RoutingContext context) {
        HttpServerRequest http = context.request();
        String path = context.normalizedPath();
        String folder = path.endsWith("/") ? path : path + "/";
        if (ignored.stream().anyMatch(folder::startsWith) || isOtherProtocol(http)) {
            return;
        }
        // A request that is rerouted comes here again, and has lost the handler for its headers.
        CountedRequest request = CountedRequest.current();
        if (request == null) {
            request = probe.began(CountedRequest.route(http.method().name(), paths.matching(path)),
                    http.getHeader("User-Agent"));
        }
        if (request != null) {
            request.makeCurrent();
            new HttpOutcome(context, request, folder.equals(graphQlPath), probe::isCounting).await();
        }
    }

    /** Their HTTP status is not their outcome. {@link GrpcCallObserver} counts the calls that the application serves. */
    private static boolean isOtherProtocol(HttpServerRequest http) {
        String type = http.getHeader("Content-Type");
        return "websocket".equalsIgnoreCase(http.getHeader("Upgrade")) || (type != null && type.startsWith("application/grpc"));
    }
}
