package io.quarkiverse.raftconfig.rest.access;

import static io.quarkiverse.raftconfig.rest.access.AdminPassword.API;
import static io.quarkiverse.raftconfig.rest.access.AdminPassword.PAGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerRequestContext;

import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.restassured.specification.RequestSpecification;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** Vert.x handlers of a service that match our paths. Each passes a request on, unless the header {@code Stop} names it. */
@Singleton
public class Guards {
    private final Set<String> sawAdmin = ConcurrentHashMap.newKeySet();
    private final List<String> usersOfRestFilters = new CopyOnWriteArrayList<>();

    void routes(@Observes Router router) {
        for (int order : List.of(-99, -50, -2, -1)) {
            router.route("/:tenant/*").order(order).handler(request -> guard("order " + order, request));
        }
        router.route().handler(request -> guard("route", request));
        router.route().last().handler(request -> guard("last route", request));
    }

    void filters(@Observes Filters filters) {
        filters.register(request -> guard("filter", request), 1);
    }

    @ServerRequestFilter(preMatching = true)
    void beforeMatching(ContainerRequestContext request) {
        afterMatching(request);
    }

    @ServerRequestFilter
    void afterMatching(ContainerRequestContext request) {
        Principal user = request.getSecurityContext().getUserPrincipal();
        usersOfRestFilters.add(user == null ? "nobody" : user.getName());
    }

    private void guard(String name, RoutingContext request) {
        boolean hasAdmin = request.user() instanceof QuarkusHttpUser user && isAdmin(user.getSecurityIdentity());
        QuarkusHttpUser.getSecurityIdentity(request, null).subscribe().with(deferred -> {
            if (hasAdmin || isAdmin(deferred)) {
                sawAdmin.add(name);
            }
            if (name.equals(request.request().getHeader("Stop"))) {
                var _ = request.response().setStatusCode(403).end();
            } else {
                request.next();
            }
        }, request::fail);
    }

    private static boolean isAdmin(@Nullable SecurityIdentity identity) {
        return identity != null && !identity.isAnonymous() && identity.getPrincipal().getName().equals("admin");
    }

    void noneGetsTheIdentityOfAdmin() {
        for (String path : List.of(PAGE, PAGE + "console.js", API + "properties")) {
            admin().get(path).then().statusCode(200);
        }
        assertThat(sawAdmin).isEmpty();
    }

    void restFiltersSeeAdmin() {
        usersOfRestFilters.clear();
        admin().get(API + "properties").then().statusCode(200);
        assertThat(usersOfRestFilters).containsExactly("admin", "admin");
    }

    /** The pattern of the log must be {@code %u %s %U}. */
    static void theAccessLogNamesAdmin() {
        List<String> lines = new CopyOnWriteArrayList<>();
        Handler reader = new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord line) {
                lines.add(line.getMessage());
            }
        };
        Logger log = Logger.getLogger("io.quarkus.http.access-log");
        log.addHandler(reader);
        try {
            List.of(API + "caller", API + "unknown", PAGE).forEach(path -> admin().get(path));
            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(lines)
                    .contains("admin 200 " + API + "caller", "admin 404 " + API + "unknown", "admin 200 " + PAGE));
        } finally {
            log.removeHandler(reader);
        }
    }

    static void stopAdmin(String path, String... guards) {
        for (String guard : guards) {
            assertThat(admin().header("Stop", guard).get(path).statusCode()).as(guard + " at " + path).isEqualTo(403);
        }
    }

    private static RequestSpecification admin() {
        return AdminPassword.as("admin", AdminPassword.VALUE);
    }
}
