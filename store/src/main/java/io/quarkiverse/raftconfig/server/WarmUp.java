package io.quarkiverse.raftconfig.server;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkus.runtime.ImageMode;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.vertx.http.HttpServerStart;
import io.quarkus.vertx.http.HttpsServerStart;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;

/**
 * Sends dry runs of a write to the HTTP port of this member, and keeps the member from being ready meanwhile. So the JVM loads
 * and compiles most code of a write while the other members still get the requests (docs/design/packaging.md).
 * <p>
 * A dry run is neither stored nor audited. Its name belongs to the store's own application, so no service is asked about it.
 */
@Singleton
final class WarmUp {
    /** {@code application.properties} keeps this path out of the metrics. */
    private static final String PATH = "/raft-config/v1/properties/raft-config-warm-up";
    /** The JVM compiles a method after about 250 calls. */
    private static final int DRY_RUNS = 300;
    /** A system property, only for tests. */
    private static final String SKIP = "raft-config.test.skip-warm-up";
    private static final Set<String> ALL_ADDRESSES = Set.of("0.0.0.0", "::", "[::]");

    private final Vertx vertx;
    private final WarmUpLogin login;
    private final boolean needsTls;
    private final AtomicBoolean isInProgress = new AtomicBoolean();
    private final AtomicInteger dryRuns = new AtomicInteger();
    private final long begunNanos = System.nanoTime();

    WarmUp(Vertx vertx, WarmUpLogin login,
            @ConfigProperty(name = "quarkus.http.insecure-requests", defaultValue = "enabled") String insecureRequests) {
        this.vertx = vertx;
        this.login = login;
        this.needsTls = !insecureRequests.equalsIgnoreCase("enabled");
    }

    /** An executable is compiled already. A store of one member would only be unavailable for longer. */
    void begin(@Observes StartupEvent start) {
        RaftConfigHolder.ifMember(member -> {
            if (ImageMode.current() == ImageMode.JVM && !member.status().peers().isEmpty() && !Boolean.getBoolean(SKIP)) {
                isInProgress.set(true);
                member.setWarmingUp(true);
                int millis = member.limits().warmUpMillis();
                vertx.setTimer(millis, timer -> end("its time of " + millis + " ms has passed"));
            }
        });
    }

    void onHttp(@ObservesAsync HttpServerStart start) {
        if (!needsTls) {
            sendTo(start.options());
        }
    }

    void onHttps(@ObservesAsync HttpsServerStart start) {
        if (needsTls) {
            sendTo(start.options());
        }
    }

    void onStop(@Observes ShutdownEvent stop) {
        end("the member is stopping");
    }

    private void sendTo(HttpServerOptions server) {
        if (!isInProgress.get()) {
            return;
        }
        String host = ALL_ADDRESSES.contains(server.getHost()) ? "localhost" : server.getHost();
        // The server is this process, and its certificate has another name.
        HttpClient client = vertx.createHttpClient(new HttpClientOptions().setDefaultHost(host).setDefaultPort(server.getPort())
                .setSsl(needsTls).setTrustAll(true).setVerifyHost(false).setKeepAlive(false));
        String target = PATH + "?dryRun=true&unknown=accept&application=" + RaftConfigHolder.application().orElse("store");
        sendRemaining(client, target, login.open()).onComplete(result -> {
            end(result.succeeded() ? null : String.valueOf(result.cause().getMessage()));
            login.close();
            client.close();
        });
    }

    /** Fails at the first error. Without a leader, for example, no other member could serve in place of this one. */
    private Future<Void> sendRemaining(HttpClient client, String target, String authorization) {
        if (!isInProgress.get() || dryRuns.get() == DRY_RUNS) {
            return Future.succeededFuture();
        }
        return client.request(HttpMethod.PUT, target)
                .compose(request -> request.putHeader("Authorization", authorization).putHeader("Content-Type", "text/plain")
                        .send(dryRuns.toString()).compose(response -> response.end().map(response.statusCode())))
                .compose(status -> {
                    if (status / 100 != 2) {
                        return Future.failedFuture("a dry run got the status " + status);
                    }
                    dryRuns.incrementAndGet();
                    return sendRemaining(client, target, authorization);
                });
    }

    /** @param reason why it ends early; null if it is complete */
    private void end(@Nullable String reason) {
        if (!isInProgress.getAndSet(false)) {
            return;
        }
        if (reason == null) {
            RaftConfigLog.LOG.warmedUp(dryRuns.get(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos));
        } else {
            RaftConfigLog.LOG.warmUpEndedEarly(dryRuns.get(), reason);
        }
        RaftConfigHolder.ifMember(member -> member.setWarmingUp(false));
    }
}
