package io.quarkiverse.raftconfig.runtime.trial;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.vertx.ext.web.Route;

/**
 * Names the routes of the Vert.x router. The router itself can't, because it forgets the route of a request that fails.
 * Immutable.
 */
final class RouterPaths {

    private final List<List<String>> templates;

    /** Leaves out the routes that take all paths below some prefix, as those of Quarkus REST and of static files do. */
    RouterPaths(String root, List<Route> routes) {
        templates = routes.stream().filter(Route::isExactPath).map(Route::getPath).filter(Objects::nonNull)
                .map(it -> segments((root + it).replace("//", "/"))).toList();
    }

    private static List<String> segments(String path) {
        return List.of(path.substring(1).split("/"));
    }

    /** The first template that {@code path} matches, such as {@code /orders/{id}}; null if there is none. */
    @Nullable
    String matching(String path) {
        List<String> segments = segments(path);
        return templates.stream().filter(it -> matches(it, segments)).findFirst()
                .map(it -> "/" + String.join("/", it).replaceAll(":(\\w+)", "{$1}")).orElse(null);
    }

    private static boolean matches(List<String> template, List<String> segments) {
        return template.size() == segments.size() && IntStream.range(0, template.size())
                .allMatch(i -> template.get(i).contains(":") || template.get(i).equals(segments.get(i)));
    }
}
