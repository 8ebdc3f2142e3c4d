package io.quarkiverse.raftconfig.rest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.vertx.core.http.HttpServerRequest;

/**
 * A route of the API. {@link ApiResource} is the table of routes: the annotations of each method are one row. A method without
 * {@link Access} can't be called.
 *
 * @param prefix of the path, up to its first parameter
 */
record Route(String method, String prefix, Pattern path, Access access) {
    /** What a route requires in addition to its HTTP method and path. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @interface Access {
        /** Needed for at least one name. The operation then checks the names in the path, query and body. */
        Right right();

        BodyLimit body() default BodyLimit.SMALL;
    }

    /** In the order of the header {@code Allow}. */
    private static final List<String> METHODS = List.of("GET", "PUT", "POST", "PATCH", "DELETE");
    private static final List<Route> ALL = Stream.of(ApiResource.class.getDeclaredMethods())
            .filter(it -> it.isAnnotationPresent(Access.class)).map(Route::of)
            .sorted(Comparator.comparingInt(it -> METHODS.indexOf(it.method))).toList();

    private static Route of(Method method) {
        String verb = Stream.of(method.getAnnotations()).map(it -> it.annotationType().getAnnotation(HttpMethod.class))
                .filter(Objects::nonNull).findFirst().orElseThrow().value();
        String template = method.getAnnotation(Path.class).value();
        String path = template.replaceAll("\\{\\w+}", "[^/]+");
        return new Route(verb, template.replaceFirst("\\{.*", ""), Pattern.compile(path + "/?"),
                method.getAnnotation(Access.class));
    }

    /**
     * @param path within this API, encoded
     * @return null if this API does not have the route
     */
    static @Nullable Route find(String method, String path) {
        String verb = method.equals("HEAD") ? "GET" : method;
        for (Route route : ALL) {
            // The method and the prefix first: then few patterns are left to match.
            if (route.method.equals(verb) && path.startsWith(route.prefix) && route.path.matcher(path).matches()) {
                return route;
            }
        }
        return null;
    }

    /** The problem for a path that does not exist, or does not have the method of the request. */
    static Problem notFound(String path) {
        String allowed = ALL.stream().filter(it -> it.path.matcher(path).matches())
                .map(it -> it.method.equals("GET") ? "GET, HEAD" : it.method)
                .collect(Collectors.joining(", "));
        if (!allowed.isEmpty()) {
            return Problem.methodNotAllowed(allowed);
        }
        return noSuchPath(path);
    }

    static Problem noSuchPath(String path) {
        boolean named = path.startsWith("properties/") || path.startsWith("plans/");
        CodedReason reason = ReasonCode.NO_SUCH_PATH
                .of("This API does not have this path" + (named ? ". In the name of a property, encode / as %2F" : ""));
        return Problem.notFound(reason.message()).because(reason);
    }

    static boolean isRead(HttpServerRequest request) {
        String method = request.method().name();
        return method.equals("GET") || method.equals("HEAD");
    }
}
