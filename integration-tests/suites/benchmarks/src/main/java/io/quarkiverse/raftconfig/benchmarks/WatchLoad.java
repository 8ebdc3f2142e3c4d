package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.parsetools.RecordParser;

/**
 * Many watches on one follower, while the leader is written to at an even pace: how long after a write was acknowledged its
 * event is there, and what the watches take of the follower's memory.
 */
final class WatchLoad {
    private static final int CHANGES_PER_SECOND = 100;
    /** Of so many watches one is looked at closely: the others only count. */
    private static final int WATCHES_PER_SAMPLED = 10;

    private final Cluster cluster;
    private final int watches;
    private final PrintStream out;

    private final Map<Long, Long> acknowledgedAt = new ConcurrentHashMap<>();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();
    private final AtomicLong events = new AtomicLong();
    /** For the one event loop of the readers, until that is closed. */
    private final List<Event> sampled = new ArrayList<>();

    private record Event(long revision, long at) {
    }

    /** What was measured, from one time to another. */
    private record Stretch(long begin, long end, long events, int ended, long failed) {
    }

    WatchLoad(Cluster cluster, int watches, PrintStream out) {
        this.cluster = cluster;
        this.watches = watches;
        this.out = out;
    }

    void measure(Duration duration) throws IOException {
        cluster.start();
        Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
        Replica watched = cluster.allBut(leader).getFirst();
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        try (var gauge = new Gauge(watched); var load = new HttpLoad(16, List.of(leader))) {
            long heapBefore = gauge.liveHeapBytes();
            HttpClient client = vertx.createHttpClient(new HttpClientOptions().setMaxPoolSize(watches));
            for (int i = 0; i < watches; i++) {
                watch(client, watched, i % WATCHES_PER_SAMPLED == 0);
            }
            while (open.get() < watches && ended.get() == 0) {
                Load.pause(Duration.ofMillis(10));
            }
            long heapOpen = gauge.liveHeapBytes();
            Stretch stretch;
            try (var writes = PacedWrites.start(CHANGES_PER_SECOND, 16,
                    (writer, name, value) -> noted(load.write(writer, name, value)))) {
                Load.pause(duration); // Until what matters is compiled.
                stretch = stretch(duration, writes);
            }
            long heapBusy = gauge.liveHeapBytes();
            long resident = Gauge.residentBytes(watched.handle());
            vertx.close().toCompletionStage().toCompletableFuture().join();
            report(stretch);
            out.printf(Locale.ROOT, "live heap of the replica: %.1f MB, %.1f MB with %d watches, %.1f MB after so many events; "
                    + "%.0f MB resident%n", heapBefore / 1e6, heapOpen / 1e6, watches, heapBusy / 1e6, resident / 1e6);
        }
    }

    private Stretch stretch(Duration duration, PacedWrites writes) {
        long begin = System.nanoTime();
        long before = events.get();
        Load.pause(duration);
        return new Stretch(begin, System.nanoTime(), events.get() - before, ended.get(), writes.failed());
    }

    private void report(Stretch stretch) {
        var took = new ArrayList<Duration>();
        for (Event event : sampled) {
            Long acknowledged = acknowledgedAt.get(event.revision);
            if (acknowledged != null && acknowledged - stretch.begin >= 0 && acknowledged - stretch.end < 0) {
                // An event may be there before the acknowledgement, which takes another way.
                took.add(Duration.ofNanos(Math.max(0, event.at - acknowledged)));
            }
        }
        out.printf(Locale.ROOT, "%d watches, %d changes a second: %,.0f events a second, %d streams ended, %d writes failed%n",
                watches, CHANGES_PER_SECOND, stretch.events * 1e9 / (stretch.end - stretch.begin), stretch.ended,
                stretch.failed);
        out.println("from acknowledgement to event: " + new Percentiles(took));
    }

    private CompletionStage<?> noted(CompletionStage<?> write) {
        return write.thenAccept(body -> {
            long now = System.nanoTime();
            acknowledgedAt.put(((Buffer) body).toJsonObject().getLong("revision"), now);
        });
    }

    private void watch(HttpClient client, Replica replica, boolean isSampled) {
        client.request(HttpMethod.GET, replica.httpPort(), "127.0.0.1", "/raft-config/v1/watch?timeout=60s")
                .compose(request -> request.send().onSuccess(response -> {
                    response.handler(RecordParser.newDelimited("\n\n", event -> heard(event, isSampled)));
                    response.endHandler(end -> ended.incrementAndGet());
                    response.exceptionHandler(failure -> ended.incrementAndGet());
                }))
                .onFailure(failure -> ended.incrementAndGet());
    }

    private void heard(Buffer event, boolean isSampled) {
        long now = System.nanoTime();
        String head = event.getString(0, Math.min(event.length(), 64));
        if (head.contains("event: snapshot")) {
            open.incrementAndGet();
        } else if (head.contains("event: change")) {
            events.incrementAndGet();
            if (isSampled) {
                sampled.add(new Event(Long.parseLong(head, "id: ".length(), head.indexOf('\n'), 10), now));
            }
        }
    }
}
