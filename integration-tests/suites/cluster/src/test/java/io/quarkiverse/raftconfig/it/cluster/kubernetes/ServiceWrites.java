package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.it.cluster.Percentiles;

/**
 * By default twenty writes a second through a Service, each over a new connection. They don't wait for each other, and none is
 * repeated.
 */
final class ServiceWrites implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(50);
    /** Slower writes are printed, to be compared with the logs of the pods. */
    private static final Duration SLOW = Duration.ofMillis(700);
    private static final int TIMEOUT_MILLIS = 10_000;
    /** So many that no write meets an earlier one of the same property that is still in progress. */
    private static final int PROPERTIES = 400;
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    /** Each client writes higher numbers than those before it. */
    private static final int NUMBERS = 1_000_000;
    private static final AtomicInteger CLIENTS = new AtomicInteger();

    private final Process client;
    /** By property, the highest number that was acknowledged. */
    private final Map<String, Integer> acknowledged = new TreeMap<>();
    private final List<Long> nanos = new ArrayList<>();
    private final List<Duration> times = new ArrayList<>();
    private final Map<String, Integer> failures = new TreeMap<>();
    private final String prefix;

    /** @param address of the Service */
    ServiceWrites(Kubernetes kubernetes, String address) {
        this(kubernetes, address, "");
    }

    /** @param login a user, a colon and the password; empty for none */
    ServiceWrites(Kubernetes kubernetes, String address, String login) {
        this(kubernetes, address, login, INTERVAL, "load.slot-");
    }

    /** @param prefix of the names, encoded for a URL. The values are numbers from a million on */
    ServiceWrites(Kubernetes kubernetes, String address, String login, Duration interval, String prefix) {
        this.prefix = prefix;
        client = kubernetes.startJava(Client.class, address, String.valueOf(NUMBERS * CLIENTS.incrementAndGet()), login,
                interval.toString(), prefix);
        Thread reader = new Thread(this::read, "acknowledgements");
        reader.setDaemon(true);
        reader.start();
    }

    private void read() {
        try (BufferedReader lines = client.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] parts = line.split(" ", 3);
                note(Integer.parseInt(parts[0]), parts[1], Duration.ofNanos(Long.parseLong(parts[2])));
            }
        } catch (IOException e) {
            // The client was ended.
        }
    }

    private synchronized void note(int number, String result, Duration time) {
        times.add(time);
        if (time.compareTo(SLOW) >= 0) {
            System.out.printf("%s: a write has ended with %s after %s%n", Instant.now(), result, Percentiles.millis(time));
        }
        if (result.startsWith("20")) {
            nanos.add(System.nanoTime());
            acknowledged.merge(Client.property(prefix, number), number, Math::max);
        } else {
            failures.merge(result, 1, Integer::sum);
        }
    }

    /** Prints the longest time without an acknowledged write while {@code event} happened, and for two seconds after it. */
    void during(String what, Runnable event) {
        awaitMore(40);
        synchronized (this) {
            nanos.subList(0, nanos.size() - 1).clear();
            times.clear();
            failures.clear();
        }
        event.run();
        awaitMore(40);
        synchronized (this) {
            long longest = 0;
            for (int i = 1; i < nanos.size(); i++) {
                longest = Math.max(longest, nanos.get(i) - nanos.get(i - 1));
            }
            System.out.printf("%s: %d writes acknowledged, longest gap %s, failed: %s, times: %s%n", what,
                    nanos.size() - 1, Percentiles.millis(Duration.ofNanos(longest)), failures, times());
        }
    }

    /** How often each failure has occurred since the last event began. */
    synchronized Map<String, Integer> failures() {
        return new TreeMap<>(failures);
    }

    /** How long the writes have taken since the last event began, with the time to connect. */
    synchronized Percentiles times() {
        return new Percentiles(times);
    }

    /** Waits until so many more are acknowledged. */
    void awaitMore(int count) {
        int before = count();
        Awaitility.await().atMost(PATIENCE).until(() -> count() >= before + count);
    }

    private synchronized int count() {
        return nanos.size();
    }

    /** @param read returns the stored values by name; those of writes that are in progress, or failed, may be newer */
    void assertNothingLost(Supplier<Map<String, String>> read) {
        Map<String, Integer> before;
        synchronized (this) {
            before = new TreeMap<>(acknowledged);
        }
        Map<String, String> values = read.get();
        assertThat(before).isNotEmpty();
        assertThat(before.entrySet()).filteredOn(it -> Integer.parseInt(values.getOrDefault(it.getKey(), "-1")) < it.getValue())
                .as("acknowledged and lost").isEmpty();
    }

    @Override
    public void close() {
        client.destroy();
        client.onExit().join();
    }

    /** The process that writes. Prints the number of each write, its status and its nanoseconds. */
    static final class Client {
        private Client() {
        }

        /** @param arguments the address of the Service, the first number, the login, the interval, and the prefix */
        public static void main(String[] arguments) {
            ExecutorService threads = Executors.newCachedThreadPool();
            int first = Integer.parseInt(arguments[1]);
            long begunAt = System.nanoTime();
            for (int i = 0; !threads.isShutdown(); i++) {
                int number = first + i;
                long sentAt = System.nanoTime();
                threads.execute(() -> {
                    String status = write(arguments[0], arguments[2], property(arguments[4], number), number);
                    System.out.println(number + " " + status + " " + (System.nanoTime() - sentAt));
                });
                LockSupport.parkNanos(begunAt + (i + 1) * Duration.parse(arguments[3]).toNanos() - System.nanoTime());
            }
        }

        static String property(String prefix, int number) {
            return prefix + number % PROPERTIES;
        }

        private static String write(String address, String login, String property, int number) {
            try {
                HttpURLConnection connection = (HttpURLConnection) URI
                        .create("http://" + address + "/raft-config/v1/properties/" + property).toURL().openConnection();
                connection.setConnectTimeout(TIMEOUT_MILLIS);
                connection.setReadTimeout(TIMEOUT_MILLIS);
                connection.setRequestMethod("PUT");
                connection.setRequestProperty("Content-Type", "text/plain");
                connection.setRequestProperty("Connection", "close");
                if (!login.isEmpty()) {
                    connection.setRequestProperty("Authorization",
                            "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
                }
                connection.setDoOutput(true);
                connection.getOutputStream().write(Integer.toString(number).getBytes(StandardCharsets.UTF_8));
                int status = connection.getResponseCode();
                // If the socket outlived its pod, the kernel would send a later connection from this port to the same address.
                connection.disconnect();
                return Integer.toString(status);
            } catch (IOException | UncheckedIOException e) {
                return e.getClass().getSimpleName();
            }
        }
    }
}
