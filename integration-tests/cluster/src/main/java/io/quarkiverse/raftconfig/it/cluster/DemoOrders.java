package io.quarkiverse.raftconfig.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import org.awaitility.Awaitility;

import com.sun.net.httpserver.HttpServer;

/** For the {@link Demo}: payment services that put their names on receipts, and customers who pay at each replica in turn. */
final class DemoOrders implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int ORDERS_IN_A_ROW = 20;

    private final List<Replica> replicas;
    private final HttpServer services;
    private final ExecutorService customers = Executors.newSingleThreadExecutor();
    /** By the name of the service; failed orders have an empty one. */
    private final Map<String, Integer> receipts = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    DemoOrders(List<Replica> replicas) {
        this.replicas = replicas;
        try {
            services = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("the payment services can't start", e);
        }
        services.createContext("/", exchange -> {
            try (exchange) {
                byte[] name = exchange.getRequestURI().getPath().substring(1).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, name.length);
                exchange.getResponseBody().write(name);
            }
        });
        services.start();
    }

    String addressOf(String service) {
        return "http://127.0.0.1:" + services.getAddress().getPort() + "/" + service;
    }

    /** Returns when all replicas pay at {@code service}. From then on, orders come until {@link #close}. */
    void begin(String service) {
        Awaitility.await().atMost(PATIENCE).until(() -> replicas.stream().allMatch(it -> pay(it).equals(service)));
        customers.execute(() -> {
            while (!isClosed) {
                replicas.forEach(it -> receipts.merge(pay(it), 1, Integer::sum));
            }
        });
    }

    private static String pay(Replica replica) {
        try {
            Reply reply = replica.ask(PATIENCE, "POST", "/shop/payments", "a customer");
            return reply.isSuccess() ? reply.body() : "";
        } catch (UncheckedIOException e) {
            return "";
        }
    }

    void awaitOrdersAt(String service) {
        Awaitility.await().atMost(PATIENCE).until(() -> paidAt(service) >= ORDERS_IN_A_ROW);
    }

    int paidAt(String service) {
        return receipts.getOrDefault(service, 0);
    }

    int failed() {
        return paidAt("");
    }

    @Override
    public void close() {
        isClosed = true;
        customers.shutdown();
        Awaitility.await().atMost(PATIENCE).until(customers::isTerminated);
        services.stop(0);
    }
}
