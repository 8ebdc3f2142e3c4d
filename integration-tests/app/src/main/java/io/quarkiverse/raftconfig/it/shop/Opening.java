package io.quarkiverse.raftconfig.it.shop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.StartupEvent;

/** The shop does not open with fees that are higher than the price. No type or constraint of the configuration says so. */
@Singleton
public class Opening {
    void begin(@Observes StartupEvent opening, Fees fees) {
        if (fees.fees().values().stream().mapToInt(Fees.Fee::percent).sum() > 100) {
            throw new IllegalStateException("the fees are higher than the price");
        }
        ConfigProvider.getConfig().getOptionalValue("opening.fails-by", String.class).ifPresent(Opening::fail);
    }

    /** As a service that finds out during its start, or only after it, that it can't work. */
    private static void fail(String method) {
        Executor soon = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);
        switch (method) {
            case "exception" -> throw new IllegalStateException("the shop can't open");
            case "Quarkus.asyncExit" -> soon.execute(() -> Quarkus.asyncExit(1));
            case "System.exit" -> soon.execute(() -> System.exit(1));
            default -> {
            }
        }
    }
}
