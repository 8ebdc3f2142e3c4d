package io.quarkiverse.raftconfig.rest;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.rest.access.AdminLogin;
import io.quarkiverse.raftconfig.rest.access.Authentication;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/**
 * Serves the web console: one page, and the scripts and styles that it loads. The page itself needs a login where the API does,
 * so that the browser sends credentials with the requests of the page. The other files are the same for everyone.
 */
@Singleton
public final class ConsoleHandler {
    /** Within {@link #DIRECTORY}. It is served as the directory. */
    public static final String PAGE = "index.html";
    /** Next to this class. */
    public static final String DIRECTORY = "console/";

    /** By the end of a file's name. Other files are not served. */
    private static final Map<String, String> TYPES = Map.of("html", "text/html; charset=utf-8", "js",
            "text/javascript; charset=utf-8", "css", "text/css; charset=utf-8", "svg", "image/svg+xml");
    private static final String ALLOWED_CONTENT = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'self'";

    private final Authentication authentication;
    private final AdminLogin admin;
    private final Executor workers;
    private final Map<String, File> read = new ConcurrentHashMap<>();

    public ConsoleHandler(Authentication authentication, AdminLogin admin, Node node) {
        this.workers = node.workers();
        this.admin = admin;
        this.authentication = authentication;
    }

    /**
     * @param path of the page on this server, without a slash at its end
     * @param files that may be served, as paths within {@link #DIRECTORY}
     * @param secured whether the page needs a login
     */
    public record Site(String path, Set<String> files, boolean secured) {
        /** The file that the request reads. Empty for the page, and null if the request is for something else. */
        @Nullable
        String fileOf(RoutingContext context) {
            String requested = context.normalizedPath();
            if (!Route.isRead(context.request()) || !requested.startsWith(path + "/")) {
                return null;
            }
            String name = requested.substring(path.length() + 1);
            return name.isEmpty() || (!name.equals(PAGE) && files.contains(name)) ? name : null;
        }
    }

    private record File(Buffer content, String type, String etag) {
        static File read(String name, Set<String> files) {
            try (InputStream in = ConsoleHandler.class.getResourceAsStream(DIRECTORY + name)) {
                byte[] bytes = Objects.requireNonNull(in, name).readAllBytes();
                if (name.equals(PAGE)) {
                    // A browser then requests all scripts at once.
                    String links = files.stream().filter(it -> it.endsWith(".js")).sorted()
                            .map(it -> "<link rel=\"modulepreload\" href=\"" + it + "\" />").collect(Collectors.joining());
                    bytes = new String(bytes, StandardCharsets.UTF_8).replace("<!-- all scripts -->", links)
                            .getBytes(StandardCharsets.UTF_8);
                }
                CRC32C crc = new CRC32C();
                crc.update(bytes);
                return new File(Buffer.buffer(bytes), Objects.requireNonNull(TYPES.get(end(name)), name),
                        '"' + HexFormat.of().toHexDigits(crc.getValue(), 8) + '-' + bytes.length + '"');
            } catch (IOException e) {
                throw new UncheckedIOException("reading " + name, e);
            }
        }
    }

    /** Whether a file with this name can be part of the page. */
    public static boolean canServe(String name) {
        return TYPES.containsKey(end(name));
    }

    private static String end(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Serves the request if it is for one of the files, or passes it on. */
    public void handle(RoutingContext context, Site site) {
        String path = context.normalizedPath();
        String name = site.fileOf(context);
        if (Route.isRead(context.request()) && path.equals(site.path())) {
            // Relative, because a proxy may have removed the beginning of the path.
            String query = context.request().query() == null ? "" : "?" + context.request().query();
            String location = path.substring(path.lastIndexOf('/') + 1) + "/" + query;
            context.response().setStatusCode(302).putHeader("Location", location).end();
        } else if (name == null) {
            context.next();
        } else if (name.isEmpty()) {
            servePage(context, site);
        } else {
            serve(context, name, site);
        }
    }

    /**
     * The first step of {@link AdminLogin}. With the parameter {@code admin}, the page asks for that password even if the
     * application has a login of its own.
     */
    public void takeAdminCredentials(RoutingContext context, Site site) {
        String file = site.fileOf(context);
        boolean lacksPassword = file != null && !authentication.takeAdminPassword(context, file.isEmpty());
        boolean asksForPassword = lacksPassword && admin.hasPassword() && "admin".equals(context.request().query());
        if (!asksForPassword) {
            context.next();
        } else if (authentication.exposesLogin(context)) {
            Problem problem = Problem.withoutTls();
            explain(context, problem, String.valueOf(problem.getMessage()));
        } else {
            explain(context, Problem.unauthorized(AdminLogin.CHALLENGE), "Log in as admin to open this page.");
        }
    }

    private void servePage(RoutingContext context, Site site) {
        if (!site.secured()) {
            serve(context, PAGE, site);
            return;
        }
        authentication.authenticate(context, true, caller -> serve(context, PAGE, site), problem -> {
            if (!problem.is(401) || authentication.isClosed(context) || authentication.exposesLogin(context)) {
                explain(context, problem, String.valueOf(problem.getMessage()));
            } else if (problem.asksBrowser()) {
                explain(context, problem, "Log in to open this page.");
            } else {
                // Only the page itself can ask for a token.
                serve(context, PAGE, site);
            }
        });
    }

    /** Handles a request for the page whose credentials Quarkus could not check before it got here. */
    public void handleFailure(RoutingContext context) {
        Throwable failure = context.failure();
        Problem problem = failure == null || context.response().headWritten() ? null : Authentication.problem(failure);
        if (problem == null || problem.is(401)) {
            context.next();
        } else {
            explain(context, problem, String.valueOf(problem.getMessage()));
        }
    }

    private static void explain(RoutingContext context, Problem problem, String text) {
        problem.headers().forEach(context.response()::putHeader);
        context.response().setStatusCode(problem.is(401) ? 401 : 503).putHeader("Cache-Control", "no-store")
                .putHeader("Content-Type", "text/plain; charset=utf-8");
        end(context, Buffer.buffer(text));
    }

    private void serve(RoutingContext context, String name, Site site) {
        File file = read.get(name);
        if (file != null) {
            send(context, file);
            return;
        }
        CompletionStage<File> reading = CompletableFuture
                .supplyAsync(() -> read.computeIfAbsent(name, it -> File.read(it, site.files())), workers);
        Future.fromCompletionStage(reading, context.vertx().getOrCreateContext())
                .onSuccess(it -> send(context, it))
                .onFailure(failure -> {
                    RaftConfigLog.LOG.requestFailed(failure);
                    context.fail(failure);
                });
    }

    private static void send(RoutingContext context, File file) {
        // For the access log.
        AdminLogin.show(context);
        HttpServerResponse response = context.response()
                .putHeader("Content-Security-Policy", ALLOWED_CONTENT)
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Referrer-Policy", "same-origin")
                .putHeader("Cache-Control", "no-cache")
                .putHeader("ETag", file.etag());
        String known = context.request().getHeader("If-None-Match");
        if (known != null && known.contains(file.etag())) {
            response.setStatusCode(304).end();
            return;
        }
        response.putHeader("Content-Type", file.type());
        end(context, file.content());
    }

    private static void end(RoutingContext context, Buffer body) {
        if (context.request().method().equals(HttpMethod.HEAD)) {
            context.response().putHeader("Content-Length", String.valueOf(body.length())).end();
        } else {
            context.response().end(body);
        }
    }
}
