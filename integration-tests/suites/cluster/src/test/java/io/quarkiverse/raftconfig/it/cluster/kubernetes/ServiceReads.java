package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;

/**
 * Customers ask a Service for the banner, by default ten times a second, each over a new connection. No request is repeated.
 */
final class ServiceReads implements AutoCloseable {
    static final String PATH = "/shop/config/banner";
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Process client;
    private final Duration interval;
    private final Map<String, Integer> answers = new ConcurrentHashMap<>();

    ServiceReads(Kubernetes kubernetes, String address) {
        this(kubernetes, address, PATH);
    }

    /** Asks for any line of text. Returns after the first answer. */
    ServiceReads(Kubernetes kubernetes, String address, String path) {
        this(kubernetes, address, path, INTERVAL);
    }

    ServiceReads(Kubernetes kubernetes, String address, String path, Duration interval) {
        this.interval = interval;
        client = kubernetes.startJava(Client.class, address + path, String.valueOf(interval.toMillis()));
        Thread reader = new Thread(this::read, "answers");
        reader.setDaemon(true);
        reader.start();
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !answers.isEmpty());
    }

    private void read() {
        try (BufferedReader lines = client.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                answers.merge(line, 1, Integer::sum);
            }
        } catch (IOException e) {
            // The client was ended.
        }
    }

    /** How often each banner was returned, and each failure occurred. */
    Map<String, Integer> answers() {
        return new TreeMap<>(answers);
    }

    /** Without the answers that {@code before} has counted. */
    Map<String, Integer> answersSince(Map<String, Integer> before) {
        Map<String, Integer> since = answers();
        before.forEach((answer, count) -> since.merge(answer, -count, Integer::sum));
        since.values().removeIf(it -> it == 0);
        return since;
    }

    /** Waits for the requests of that time. */
    Map<String, Integer> answersAfter(Duration duration) {
        during(duration, () -> {
        });
        return answers();
    }

    /** Runs {@code event}, and returns when the requests of at least {@code duration} have ended since it began. */
    void during(Duration duration, Runnable event) {
        long end = count() + duration.dividedBy(interval);
        event.run();
        Awaitility.await().atMost(duration.multipliedBy(2)).until(() -> count() >= end);
    }

    private int count() {
        return answers.values().stream().mapToInt(Integer::intValue).sum();
    }

    @Override
    public void close() {
        client.destroy();
        client.onExit().join();
    }

    /** The process that reads. Prints each banner or failure. */
    static final class Client {
        private Client() {
        }

        /** @param arguments the address of the Service with the path, and the interval in milliseconds */
        public static void main(String[] arguments) {
            var _ = Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(
                    () -> System.out.println(banner(arguments[0])), 0, Long.parseLong(arguments[1]), TimeUnit.MILLISECONDS);
        }

        private static String banner(String address) {
            try {
                HttpURLConnection connection = (HttpURLConnection) URI.create("http://" + address).toURL()
                        .openConnection();
                connection.setConnectTimeout(TIMEOUT_MILLIS);
                connection.setReadTimeout(TIMEOUT_MILLIS);
                connection.setRequestProperty("Connection", "close");
                return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                return "failed: " + e.getMessage();
            }
        }
    }
}
