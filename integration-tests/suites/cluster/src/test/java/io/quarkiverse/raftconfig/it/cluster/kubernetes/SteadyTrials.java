package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Tries one address of the bank after the other on the service {@code orders}, which must have requests meanwhile. */
final class SteadyTrials implements AutoCloseable {
    private static final String TARGET = "/raft-config/v1/properties/quarkus.rest-client.bank.url?application=orders&trial=10s";

    private final CompletableFuture<List<String>> responses;
    private volatile boolean isEnding;

    /**
     * @param member returns the host and port for the next trial. A trial ends if the member that got its request stops, so
     *        that must be one which runs for another 20 seconds
     */
    SteadyTrials(Kubernetes kubernetes, String login, Supplier<String> member) {
        responses = CompletableFuture.supplyAsync(() -> {
            List<String> all = new ArrayList<>();
            while (!isEnding) {
                all.add(kubernetes.run("curl", "-sS", "--max-time", "120", "-u", login, "-X", "PUT", "-H",
                        "Content-Type: text/plain", "-d", "http://localhost:8080/banks/tried-" + System.nanoTime(), "-w",
                        " %{http_code}", "http://" + member.get() + TARGET));
            }
            return all;
        }, task -> new Thread(task, "trials").start());
    }

    /** Waits for the trial in progress. Returns the body of each response, followed by a space and its status. */
    List<String> end() {
        close();
        return responses.join();
    }

    @Override
    public void close() {
        isEnding = true;
    }
}
