package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.runtime.checks.CheckRequestEvaluator;
import io.quarkiverse.raftconfig.runtime.checks.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.Quarkus;

/**
 * The work of a service when a store asks it about a new timeout of a REST client. It starts the application of
 * {@code integration-tests/applications/live}, which must be on the class path.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 12, time = 1)
@Measurement(iterations = 8, time = 1)
@Fork(value = 1, jvmArgsAppend = { "-Djava.util.logging.manager=org.jboss.logmanager.LogManager", "-Djmh.shutdownTimeout=1",
        "-Djmh.shutdownTimeout.step=1", "-Dquarkus.http.host=127.0.0.1", "-Dquarkus.http.port=0",
        "-Dquarkus.log.level=ERROR", "-Dquarkus.raft-config.application=orders" })
@SuppressWarnings("NullAway.Init") // JMH calls @Setup first.
public class CheckBenchmark {
    private static final int CHANGES_AT_ONCE = 25;

    /** How many own properties the service has in the store. */
    @Param({ "25", "250", "2500" })
    int properties;

    private LocalValueChecks checks;
    private UsageReporter usage;
    private PublishedState stored;
    private DecryptedState state;

    @Setup
    public void start() throws IOException {
        Path data = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "check-benchmark");
        System.setProperty("quarkus.raft-config.data-dir", data.toString());
        Quarkus.manualInitialize();
        Quarkus.manualStart();
        ConfigStore store = Arc.container().instance(ConfigStore.class).get();
        for (int first = 0; first < properties; first += CHANGES_AT_ONCE) {
            Changes changes = Changes.none();
            for (int i = first; i < first + CHANGES_AT_ONCE; i++) {
                changes = changes.put("%orders.group-" + i / 10 + ".limit-" + i, String.valueOf(i));
            }
            store.apply(changes);
        }
        checks = Arc.container().instance(LocalValueChecks.class).get();
        usage = Arc.container().instance(UsageReporter.class).get();
        stored = Arc.container().instance(Node.class).get().state();
        state = Arc.container().instance(ConfigClient.class).get().validator().encryption().decrypted(stored);
        if (evaluatorOf("-1").problemsOfNextStart(state, List.of()).isEmpty()) {
            throw new IllegalStateException("the application does not check the timeout");
        }
    }

    @Benchmark
    public List<Object> check() {
        CheckRequestEvaluator evaluator = evaluatorOf("2000");
        return List.of(evaluator.problemsOfValues(state), evaluator.resultsAfterWrite(stored),
                evaluator.problemsOfNextStart(state, List.of()));
    }

    private CheckRequestEvaluator evaluatorOf(String timeout) {
        Change change = new Change("%orders.quarkus.rest-client.stock.read-timeout", timeout, Expectation.none());
        return new CheckRequestEvaluator(CheckRequest.of(CheckRequest.Topic.NEW_VALUES, state.revision(), List.of(change)),
                checks, usage, List.of("orders", "prod"), true, false, List.of());
    }
}
