package io.quarkiverse.raftconfig.deployment.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.TrialFailed;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import io.vertx.ext.web.Router;

/** An application with an HTTP server, and with the core alone: trials count its requests. */
@Tag("applications")
class TrialWithoutApiTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Orders.class, Refunds.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-rest", Version.getVersion())))
            .overrideConfigKey("quarkus.http.root-path", "/shop")
            .overrideConfigKey("quarkus.http.host", "127.0.0.1")
            .overrideConfigKey("quarkus.http.test-port", "0");

    @Inject
    ConfigStore store;

    @Path("/orders")
    public static class Orders {
        @Inject
        @ConfigProperty(name = "orders.status", defaultValue = "200")
        Supplier<Integer> status;

        @GET
        public Response orders() {
            return Response.status(status.get()).build();
        }
    }

    @Test
    void aValueThatFailsRequestsIsRejected() {
        assertThat(triedDuring("500", "/shop/orders")).failsWithin(Duration.ZERO).withThrowableThat().havingCause()
                .isInstanceOf(Refused.class).withMessageContaining("GET /shop/orders: ")
                .withMessageContaining(" requests fail; before, 0 of ");
        assertThat(store.get("orders.status")).isEmpty();
    }

    @ApplicationScoped
    public static class Refunds {
        @Inject
        @ConfigProperty(name = "orders.status", defaultValue = "200")
        Supplier<Integer> status;

        void route(@Observes Router router) {
            router.get("/refunds/:id").handler(request -> {
                if (status.get() >= 500) {
                    request.fail(status.get());
                } else {
                    request.end();
                }
            });
        }
    }

    @Test
    void theFailuresOfARouteOfVertxHaveItsTemplate() {
        assertThat(triedDuring("503", "/shop/refunds/canary")).failsWithin(Duration.ZERO).withThrowableThat().havingCause()
                .isInstanceOf(Refused.class).withMessageContaining("GET /shop/refunds/{id}: ")
                .withMessageNotContaining("canary");
    }

    @Test
    void probesAreNotWorkOfTheApplication() {
        assertThat(triedDuring("201", "/shop/q/health")).failsWithin(Duration.ZERO).withThrowableThat().havingCause()
                .isInstanceOf(TrialFailed.class).withMessageContaining(" 0 HTTP requests");
    }

    /** Sends requests to {@code path} until the trial has ended. */
    private CompletableFuture<?> triedDuring(String status, String path) {
        CompletableFuture<?> write = CompletableFuture.supplyAsync(
                () -> store.put("orders.status", status, WriteOptions.DEFAULTS.withTrial(WriteOptions.TRIAL_MIN)));
        await().atMost(ONE_MINUTE).pollInSameThread().until(() -> {
            get(path);
            return write.isDone();
        });
        return write;
    }

    private static void get(String path) throws IOException {
        int port = ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class);
        HttpURLConnection request = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        assertThat(request.getResponseCode()).isPositive();
        request.disconnect();
    }
}
