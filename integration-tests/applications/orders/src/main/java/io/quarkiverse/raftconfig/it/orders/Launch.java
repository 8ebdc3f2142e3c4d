package io.quarkiverse.raftconfig.it.orders;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.arc.lookup.LookupIfProperty;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.http.HttpServerOptions;

/**
 * For {@code BadRestartsIT}: the ways in which a value can break a service after the observers of its start have run. With the
 * variable {@code JOB}, the process is a job that returns 3 at once, or runs until it is stopped.
 */
@QuarkusMain
public class Launch implements QuarkusApplication {
    private static final Duration LATE = Duration.ofSeconds(6);

    @Inject
    Port port;

    @Inject
    Printer printer;

    /** A live value, so a running instance survives it. */
    @ConfigProperty(name = "launch.sign", defaultValue = "Open")
    Supplier<String> sign;

    @Override
    public int run(String... arguments) throws InterruptedException {
        String job = System.getenv("JOB");
        if (job != null) {
            Thread.sleep(job.equals("fails") ? Duration.ZERO : Duration.ofHours(1));
            return 3;
        }
        if (sign.get().equals("Closed")) {
            return 1;
        }
        switch (port.fault) {
            case "run" -> throw new IllegalStateException("the service can't run");
            case "exit" ->
                CompletableFuture.delayedExecutor(LATE.toSeconds(), TimeUnit.SECONDS).execute(() -> Quarkus.asyncExit(1));
            case "bean" -> CompletableFuture.runAsync(printer::print).exceptionally(failure -> null).join();
            default -> {
            }
        }
        Quarkus.waitForExit();
        return 0;
    }

    private static String fault() {
        return ConfigProvider.getConfig().getOptionalValue("launch.fails-by", String.class).orElse("");
    }

    @Singleton
    static class Port implements HttpServerOptionsCustomizer {
        final String fault = fault();

        @Override
        public void customizeHttpServer(HttpServerOptions options) {
            if (fault.equals("port")) {
                new CompletableFuture<Boolean>().completeOnTimeout(true, LATE.toSeconds(), TimeUnit.SECONDS).join();
                throw new IllegalStateException("the port can't be opened");
            }
        }
    }

    @Liveness
    @Singleton
    static class Conveyor implements HealthCheck {
        @Inject
        Port port;

        @Override
        public HealthCheckResponse call() {
            return HealthCheckResponse.named("conveyor").status(!port.fault.equals("liveness")).build();
        }
    }

    /** The condition leaves its creation to the first caller. So the service starts without it, as with {@code live=safe}. */
    @ConfigScoped
    @LookupIfProperty(name = "launch.has-printer", stringValue = "true")
    static class Printer {
        @PostConstruct
        void connect() {
            if (fault().equals("bean")) {
                throw new IllegalStateException("the printer can't be reached");
            }
        }

        void print() {
        }
    }
}
