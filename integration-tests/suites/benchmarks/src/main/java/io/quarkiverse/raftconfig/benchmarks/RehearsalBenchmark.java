package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.Quarkus;

/**
 * A write with and without its rehearsal, until the beans have the new value. It starts the application of
 * {@code integration-tests/applications/live}, which must be on the class path.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 8, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 1, jvmArgsAppend = { "-Djava.util.logging.manager=org.jboss.logmanager.LogManager", "-Djmh.shutdownTimeout=1",
        "-Djmh.shutdownTimeout.step=1", "-Dquarkus.http.host=127.0.0.1", "-Dquarkus.log.level=ERROR" })
@SuppressWarnings("NullAway.Init") // JMH calls @Setup first.
public class RehearsalBenchmark {

    private static final String OF_TEN_BEANS = "lanes.pattern";
    private static final WriteOptions OPTIONS = WriteOptions.DEFAULTS.awaitingBeans();

    /** Ten beans read the first name, and none the second. */
    @Param({ OF_TEN_BEANS, "other.pattern" })
    String name;

    @Param({ "true", "false" })
    boolean rehearsed;

    private ConfigStore store;
    private long writes;

    @Setup
    public void start() throws IOException {
        Path data = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "rehearsal-benchmark");
        System.setProperty("quarkus.raft-config.data-dir", data.toString());
        // With the port 0, the start would not create the beans.
        System.setProperty("quarkus.http.port", String.valueOf(Ports.free()));
        Quarkus.manualInitialize();
        Quarkus.manualStart();
        ConfigStore checking = Arc.container().instance(ConfigStore.class).get();
        requireTenBeans(checking);
        store = rehearsed ? checking : checking.acceptingBroken();
    }

    private static void requireTenBeans(ConfigStore store) {
        int failing = 0;
        try {
            store.put(OF_TEN_BEANS, "[a-z");
        } catch (Refused e) {
            failing = e.violations().size();
        }
        if (failing != 10) {
            throw new IllegalStateException("the application rehearses " + failing + " beans instead of ten");
        }
    }

    @Benchmark
    public Property write() {
        return store.put(name, "[a-z]+-" + writes++, OPTIONS);
    }
}
