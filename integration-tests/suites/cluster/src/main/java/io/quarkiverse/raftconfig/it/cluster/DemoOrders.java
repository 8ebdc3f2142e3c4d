package io.quarkiverse.raftconfig.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;

import com.sun.net.httpserver.HttpServer;

/** For the {@link Demo}: a payment service, and customers who pay at each replica in turn. */
final class DemoOrders implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long INTERVAL_MILLIS = 20;

    private final List<Replica> replicas;
    private final HttpServer service;
    private final ScheduledExecutorService customers = Executors.newSingleThreadScheduledExecutor();
    private final Map<Replica, Integer> failures = new ConcurrentHashMap<>();

    DemoOrders(List<Replica> replicas) {
        this.replicas = replicas;
        try {
            service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("the payment service can't start", e);
        }
        service.createContext("/payments", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, -1);
            }
        });
        service.start();
    }

    String address() {
        return "http://127.0.0.1:" + service.getAddress().getPort() + "/payments";
    }

    /** A valid URL, at which the service answers 404. */
    String wrongAddress() {
        return address().replace("/payments", "/v2/payments");
    }

    /** Returns when all replicas can pay. From then on, orders come until {@link #close}. */
    void begin() {
        awaitPayments();
        var _ = customers.scheduleWithFixedDelay(
                () -> replicas.forEach(it -> failures.merge(it, pays(it) ? 0 : 1, Integer::sum)),
                0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    void awaitPayments() {
        Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> replicas.stream().allMatch(DemoOrders::pays));
    }

    private static boolean pays(Replica replica) {
        try {
            return replica.ask(PATIENCE, "POST", "/orders/payments", "a customer").isSuccess();
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    int failedAt(Replica replica) {
        return failures.getOrDefault(replica, 0);
    }

    @Override
    public void close() {
        customers.shutdown();
        Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(customers::isTerminated);
        service.stop(0);
    }
}
