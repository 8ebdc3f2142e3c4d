package io.quarkiverse.raftconfig.it.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * A value is written once after a successful trial, and not at all after another one. Soon after a trial, whatever has ended
 * it, all instances use the stored value.
 */
final class TrialsPromise implements Promise {
    private static final String BANNER = "shop.banner";
    private static final String DEPLOYED = "Welcome";
    /** Longer than a trial that waits for late answers. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration SOON = Duration.ofSeconds(90);

    private @Nullable CompletableFuture<@Nullable Reply> trial;
    private int begun;
    private int written;

    /** There is one trial at a time. */
    @Override
    public void use(Replica replica) {
        if (trial == null) {
            String value = "tried " + ++begun;
            String path = Requests.property(BANNER) + "?trial=10s&unjudged=accept&comment=" + comment(begun);
            trial = CompletableFuture.supplyAsync(() -> {
                try {
                    return replica.ask(PATIENCE, "PUT", path, value);
                } catch (UncheckedIOException noAnswer) {
                    return null;
                }
            });
        }
    }

    private static String comment(int number) {
        return "trial-" + number;
    }

    @Override
    public void check(Cluster healed, boolean wereAllDown) {
        Reply reply = trial == null ? null : trial.join();
        trial = null;
        Replica leader = healed.awaitLeader(SOON);

        // The history shows how often it was written.
        Reply history = leader.ask(PATIENCE, "GET", Requests.property(BANNER) + "/history", null);
        int writes = Collections.frequency(history.json().findValuesAsText("comment"), comment(begun));
        written += writes;
        if (reply == null || reply.status() >= 500) {
            assertThat(writes).as("after an unknown outcome: %s", history.body()).isLessThanOrEqualTo(1);
        } else {
            assertThat(writes).as("after %s: %s", reply.body(), history.body()).isEqualTo(reply.isSuccess() ? 1 : 0);
        }

        Reply stored = leader.ask(PATIENCE, "GET", Requests.property(BANNER), null);
        String value = stored.isSuccess() ? stored.json().path("value").textValue() : DEPLOYED;
        await().atMost(SOON).ignoreExceptions()
                .until(() -> healed.replicas().stream().allMatch(it -> Requests.injectedBanner(it).equals(value)));
    }

    @Override
    public String toString() {
        return begun + " trials, " + written + " written";
    }
}
