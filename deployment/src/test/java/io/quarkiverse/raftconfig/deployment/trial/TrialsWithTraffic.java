package io.quarkiverse.raftconfig.deployment.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.assertj.core.api.AbstractThrowableAssert;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.TrialFailed;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** The base of tests that try values of the property {@code divisor} while customers call the application. */
abstract class TrialsWithTraffic {
    static final String DIVISOR = "divisor";
    /** Enough for an objection to a route with few requests, or to slow requests. */
    static final WriteOptions LONG = WriteOptions.DEFAULTS.withTrial(Duration.ofSeconds(20));
    static final WriteOptions SHORT = WriteOptions.DEFAULTS.withTrial(WriteOptions.TRIAL_MIN);

    final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private ScheduledExecutorService customers;

    @Inject
    ConfigStore store;

    static QuarkusUnitTest application(String extension, Class<?>... classes) {
        return new QuarkusUnitTest().withApplicationRoot(jar -> jar.addClasses(classes).addClass(Divisor.class))
                .setForcedDependencies(List.of(Dependency.of("io.quarkus", extension, Version.getVersion())))
                .overrideConfigKey("quarkus.http.host", "127.0.0.1").overrideConfigKey("quarkus.http.test-port", "0")
                .overrideConfigKey("quarkus.log.category.\"io.quarkus.vertx.http.runtime.QuarkusErrorHandler\".level", "OFF");
    }

    @Singleton
    public static class Divisor {
        @Inject
        @ConfigProperty(name = DIVISOR, defaultValue = "2")
        Supplier<Integer> value;

        int share() {
            return 100 / value.get();
        }
    }

    @BeforeEach
    void prepareTraffic() {
        customers = Executors.newSingleThreadScheduledExecutor();
    }

    @AfterEach
    void endTraffic() throws InterruptedException {
        customers.shutdownNow();
        assertThat(customers.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        store.delete(DIVISOR);
        awaitDivisor(null);
    }

    static void awaitDivisor(@Nullable String value) {
        await().atMost(ONE_MINUTE).pollInSameThread().untilAsserted(
                () -> assertThat(ConfigProvider.getConfig().getConfigValue(DIVISOR).getValue()).isEqualTo(value));
    }

    /** Makes 50 calls a second until the test ends. {@code call} gets their numbers, and must not wait. */
    void traffic(IntConsumer call) {
        AtomicInteger calls = new AtomicInteger();
        var _ = customers.scheduleWithFixedDelay(() -> call.accept(calls.incrementAndGet()), 0, 20, TimeUnit.MILLISECONDS);
    }

    static int httpPort() {
        return ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class);
    }

    static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort() + path));
    }

    void send(HttpRequest.Builder request) {
        var _ = http.sendAsync(request.build(), BodyHandlers.discarding());
    }

    AbstractThrowableAssert<?, ? extends Throwable> assertThatTrial(String divisor, WriteOptions options) {
        return assertThat(catchThrowable(() -> store.put(DIVISOR, divisor, options))).as("the failure of the trial");
    }

    void assertThatFailuresAreFoundOn(String route) {
        assertThatTrial("0", LONG).isInstanceOf(Refused.class).hasMessageContaining(route + ": ")
                .hasMessageContaining(" requests fail; before, 0 of ").hasMessageNotContaining("canary");
    }

    void assertThatNoRequestIsCounted() {
        assertThatTrial("0", SHORT).isInstanceOf(TrialFailed.class).hasMessageContaining(" 0 HTTP requests");
    }
}
