package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/** Trials on three instances of a service, of which some have no customers, or are scaled down. */
@Tag("long")
class TrialInstancesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService customers = Executors.newSingleThreadScheduledExecutor();
    @AutoClose
    private final Cluster cluster = Cluster.of(Path.of(ThreeReplicas.required("cluster.live")),
            ThreeReplicas.directory(TrialInstancesIT.class), LongLimits.JVM, 3);
    private final List<Replica> instances = cluster.replicas();
    private final Replica coordinator = instances.get(0);
    private volatile Replica busy = instances.get(1);

    @BeforeEach
    void start() {
        instances.forEach(it -> it.set("quarkus.shutdown.delay", "8s"));
        cluster.start();
        instances.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        var _ = customers.scheduleWithFixedDelay(() -> pay(busy), 0, 50, TimeUnit.MILLISECONDS);
    }

    @Test
    void theInstanceThatHasCustomersTriesTheValueFirst() {
        for (Replica instance : instances) {
            busy = instance;

            Reply reply = tryOut("0", "10s");

            assertThat(reply.status()).as(reply.body()).isEqualTo(422);
            assertThat(reply.body()).contains(" " + instance.id() + ": POST /tolls/pay: ");
        }
    }

    @Test
    void theValueIsNotBlamedForAnInstanceThatIsScaledDown() {
        // given an instance that tries a value
        var trial = CompletableFuture.supplyAsync(() -> tryOut("4", "30s"));
        Awaitility.await().atMost(PATIENCE).until(() -> pay(busy).body().equals("25"));

        // when it stops, and is not ready for a while before it exits
        busy.stop();

        // then the trial has no result
        Reply reply = trial.join();
        assertThat(reply.status()).as(reply.body()).isEqualTo(409);
        assertThat(reply.body()).contains("without a result", busy.id() + ": is shutting down", "Nothing was written");
    }

    @Test
    void aCoordinatorThatIsScaledDownAsksToSendTheWriteAgain() {
        busy = coordinator;
        var trial = CompletableFuture.supplyAsync(() -> tryOut("4", "30s"));
        Awaitility.await().atMost(PATIENCE).until(() -> pay(coordinator).body().equals("25"));

        var stop = CompletableFuture.runAsync(coordinator::stop, task -> new Thread(task).start());

        // The second one begins during the delay of the shutdown.
        assertThat(List.of(trial.join(), tryOut("4", "30s"))).allSatisfy(reply -> {
            assertThat(reply.status()).as(reply.body()).isEqualTo(503);
            assertThat(reply.body()).contains("Nothing was written. Send the write again");
        });
        stop.join();
    }

    private static Reply pay(Replica instance) {
        return instance.ask(PATIENCE, "POST", "/tolls/pay", null);
    }

    private Reply tryOut(String divisor, String duration) {
        return coordinator.ask(PATIENCE, "PUT", "/raft-config/v1/properties/tolls.divisor?trial=" + duration, divisor);
    }
}
