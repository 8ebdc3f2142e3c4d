package io.quarkiverse.raftconfig.benchmarks;

import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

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

import io.quarkus.arc.Arc;
import io.quarkus.runtime.Quarkus;

/**
 * A call of a bean through its proxy. It starts the application of {@code integration-tests/applications/live}, which must be
 * on the class path.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 2, jvmArgsAppend = { "-Djava.util.logging.manager=org.jboss.logmanager.LogManager", "-Djmh.shutdownTimeout=1",
        "-Djmh.shutdownTimeout.step=1",
        "-Dquarkus.http.host=127.0.0.1", "-Dquarkus.http.port=0", "-Dquarkus.raft-config.data-dir=target/scope-benchmark" })
@SuppressWarnings("NullAway.Init") // JMH calls @Setup first.
public class ScopeBenchmark {
    /**
     * {@code @ApplicationScoped}, that with an empty interceptor, {@code @ConfigScoped}, and that with {@code @PreDestroy},
     * whose calls are counted.
     */
    @Param({ "application", "intercepted", "config", "counted" })
    String scope;

    private IntSupplier bean;

    @Setup
    public void start() {
        Quarkus.manualInitialize();
        Quarkus.manualStart();
        bean = Arc.container().<IntSupplier> instance(scope).get();
    }

    @Benchmark
    public int call() {
        return bean.getAsInt();
    }
}
