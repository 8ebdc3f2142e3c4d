package io.quarkiverse.raftconfig.it.combinations;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import org.jboss.resteasy.reactive.server.jaxrs.HttpHeadersImpl;
import org.jspecify.annotations.Nullable;

import io.netty.handler.codec.http.QueryStringEncoder;
import io.quarkiverse.raftconfig.rest.ApiResource;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.sim.VirtualTime;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/** One HTTP request by an administrator, and its response. It calls the route of {@link ApiResource} as Quarkus REST would. */
final class Exchange {
    private static final List<Route> ROUTES = Stream.of(ApiResource.class.getMethods())
            .filter(it -> it.isAnnotationPresent(Path.class)).map(Route::of).toList();

    private final String method;
    private final String path;
    private final MultivaluedMap<String, String> query = new MultivaluedHashMap<>();
    private final Map<String, String> headers = new HashMap<>();
    private byte @Nullable [] body;
    private String caller = "ann";

    private record Route(String method, String template, Pattern pattern, Method handler) {
        static Route of(Method handler) {
            String method = Stream.of(handler.getAnnotations())
                    .flatMap(it -> Stream.ofNullable(it.annotationType().getAnnotation(jakarta.ws.rs.HttpMethod.class)))
                    .findFirst().orElseThrow().value();
            String template = handler.getAnnotation(Path.class).value();
            return new Route(method, template, Pattern.compile(template.replaceAll("\\{\\w+}", "([^/]+)")), handler);
        }
    }

    /** @param path below the root of the API, not encoded */
    Exchange(String method, String path) {
        this.method = method;
        this.path = path;
    }

    static Exchange get(String path) {
        return new Exchange("GET", path);
    }

    static Exchange put(String name, Object value) {
        return new Exchange("PUT", "properties/" + name).body("text/plain", value.toString());
    }

    /** Without the trial or approval that the name may need. */
    Exchange inEmergency() {
        return query("trial", "none").query("approval", "none").query("comment", "emergency");
    }

    boolean isWatch() {
        return path.equals("watch");
    }

    /** The paths of all routes that read, with their variables, such as <code>properties/{name}</code>. */
    static List<String> readRoutes() {
        return ROUTES.stream().filter(it -> it.method().equals("GET")).map(Route::template).sorted().toList();
    }

    Exchange query(String name, Object value) {
        query.add(name, value.toString());
        return this;
    }

    Exchange header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    Exchange body(String type, byte[] bytes) {
        body = bytes;
        return header("Content-Type", type);
    }

    Exchange body(String type, String text) {
        return body(type, Buffer.buffer(text).getBytes());
    }

    Exchange by(String name) {
        caller = name;
        return this;
    }

    /** Sends the request. It can be sent again. */
    Connection send(ApiResource api, VirtualTime time) {
        for (Route route : ROUTES) {
            Matcher variables = route.pattern().matcher(path);
            if (route.method().equals(method) && variables.matches()) {
                return new Connection(time).call(api, route.handler(), variables);
            }
        }
        throw new IllegalArgumentException("no route for " + this);
    }

    @Override
    public String toString() {
        return method + " " + path + " " + query;
    }

    /** Stands in for the objects of Vert.x and Quarkus REST. Its timers never fire. */
    final class Connection {
        private final VirtualTime time;
        private final Map<Object, Object> attributes = new HashMap<>();
        private final List<Handler<?>> endHandlers = new ArrayList<>();
        private final Buffer written = Buffer.buffer();
        private final CompletableFuture<Answer> answer = new CompletableFuture<>();

        private Connection(VirtualTime time) {
            this.time = time;
        }

        CompletableFuture<Answer> answer() {
            return answer;
        }

        /** Ends a stream of events. */
        void close() {
            endHandlers.forEach(it -> it.handle(null));
        }

        private Connection call(ApiResource api, Method handler, Matcher variables) {
            RoutingContext context = context();
            new Caller(caller, Rights.ALL, null).attachTo(context);
            List<@Nullable Object> arguments = new ArrayList<>();
            for (int i = 1; i <= variables.groupCount(); i++) {
                arguments.add(variables.group(i));
            }
            arguments.addAll(List.of(uri(), new HttpHeadersImpl(headers.entrySet()), context));
            if (arguments.size() < handler.getParameterCount()) {
                arguments.add(body);
            }
            try {
                ((Uni<?>) handler.invoke(api, arguments.toArray())).subscribe()
                        .with(response -> respond((Response) response), answer::completeExceptionally);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
            return this;
        }

        private void respond(Response response) {
            Object entity = response.getEntity();
            if (entity != null) {
                written.appendBuffer(entity instanceof byte[] bytes ? Buffer.buffer(bytes) : Buffer.buffer(entity.toString()));
            }
            answer.complete(new Answer(response.getStatus(), written));
        }

        private UriInfo uri() {
            return standIn(UriInfo.class, (name, arguments) -> switch (name) {

                case "getRequestUri" -> URI.create("/raft-config/v1");
                default -> throw new UnsupportedOperationException(name);
            });
        }

        private RoutingContext context() {
            return standIn(RoutingContext.class, (name, arguments) -> switch (name) {
                case "get" -> attributes.get(arguments[0]);
                case "remove" -> attributes.remove(arguments[0]);
                case "put" -> {
                    attributes.put(arguments[0], arguments[1]);
                    yield context();
                }
                case "addEndHandler" -> {
                    endHandlers.add((Handler<?>) arguments[0]);
                    yield endHandlers.size();
                }

                case "request" -> standIn(HttpServerRequest.class,
                        (asked, none) -> asked.equals("query") ? queryString() : HttpMethod.valueOf(method));
                case "response" -> response();
                case "vertx" -> vertx();
                default -> throw new UnsupportedOperationException(name);
            });
        }

        private String queryString() {
            QueryStringEncoder encoder = new QueryStringEncoder("");
            query.forEach((name, values) -> values.forEach(value -> encoder.addParam(name, value)));
            return encoder.toString().replaceFirst("^\\?", "");
        }

        private HttpServerResponse response() {
            return standIn(HttpServerResponse.class, (name, arguments) -> switch (name) {
                case "write" -> {
                    written.appendBuffer((Buffer) arguments[0]);
                    yield Future.succeededFuture();
                }
                case "setStatusCode", "putHeader", "setChunked", "drainHandler" -> response();
                case "closed", "writeQueueFull" -> false;
                default -> throw new UnsupportedOperationException(name);
            });
        }

        private Vertx vertx() {
            return standIn(Vertx.class, (name, arguments) -> switch (name) {
                case "getOrCreateContext" -> eventLoop();
                case "setPeriodic" -> 0L;
                case "cancelTimer" -> true;
                default -> throw new UnsupportedOperationException(name);
            });
        }

        private Context eventLoop() {
            return standIn(Context.class, (name, arguments) -> switch (name) {
                case "owner" -> vertx();
                case "runOnContext" -> {
                    time.schedule(0, () -> ((Handler<?>) arguments[0]).handle(null));
                    yield null;
                }
                default -> throw new UnsupportedOperationException(name);
            });
        }
    }

    /** @param methods gets the name and the arguments of each call */
    private static <T> T standIn(Class<T> type, BiFunction<String, Object[], @Nullable Object> methods) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
                (proxy, method, arguments) -> methods.apply(method.getName(), arguments)));
    }
}
