package io.quarkiverse.raftconfig.it.cluster.applications;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** They pay at each replica, all the time. */
final class Customers implements AutoCloseable {
    private static final int INTERVAL_MILLIS = 500;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int SOME = 3;

    private final List<Replica> replicas;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    /** How many have paid at a replica since the last failure there. */
    private final Map<Replica, Integer> paid = new ConcurrentHashMap<>();
    private final SortedMap<String, String> failed = new ConcurrentSkipListMap<>();

    Customers(List<Replica> replicas) {
        this.replicas = List.copyOf(replicas);
        var _ = thread.scheduleAtFixedRate(() -> replicas.forEach(this::pay), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void pay(Replica replica) {
        var _ = http.sendAsync(HttpRequest.newBuilder(replica.uri().resolve("/shop/payments")).timeout(PATIENCE)
                .POST(BodyPublishers.ofString(replica.id())).build(), BodyHandlers.ofString())
                .whenComplete((response, failure) -> ended(replica, response, failure));
    }

    private void ended(Replica replica, @Nullable HttpResponse<String> response, @Nullable Throwable failure) {
        if (response != null && response.statusCode() == 200) {
            paid.merge(replica, 1, Integer::sum);
        } else {
            paid.remove(replica);
            failed.put(replica.id(), response == null ? String.valueOf(failure) : String.valueOf(response.statusCode()));
        }
    }

    /** Waits until everybody can pay everywhere. */
    void awaitAllPay() {
        paid.clear();
        Awaitility.await().atMost(Cluster.START_TIMEOUT)
                .until(() -> replicas.stream().allMatch(it -> paid.getOrDefault(it, 0) >= SOME));
    }

    /** The replicas that have failed payments since the last call, and how. */
    SortedMap<String, String> failed() {
        SortedMap<String, String> failures = new TreeMap<>(failed);
        failed.clear();
        return failures;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
