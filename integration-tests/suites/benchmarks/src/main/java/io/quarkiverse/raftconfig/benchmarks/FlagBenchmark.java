package io.quarkiverse.raftconfig.benchmarks;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.Value;
import io.quarkiverse.raftconfig.openfeature.FlagProvider;

/** An evaluation through the client of OpenFeature, for 1,024 users in turn. Their contexts exist already. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class FlagBenchmark {
    private static final int USERS = 1024;

    private final OpenFeatureAPI api = OpenFeatureAPI.createIsolated();
    private final Client client = api.getClient();
    private final List<ImmutableContext> users = IntStream.range(0, USERS)
            .mapToObj(i -> new ImmutableContext("user-" + i + "@example.com", Map.of("tenant", new Value("globex")))).toList();
    private int next;

    @Setup
    public void start() {
        FlagProvider provider = new FlagProvider(() -> null);
        provider.update(Map.of("percentage", "20%", "rule", """
                {"state":"ENABLED","variants":{"on":true,"off":false},"defaultVariant":"off",
                 "targeting":{"if":[{"==":[{"var":"tenant"},"acme"]},"on",{"fractional":[["on",20],["off",80]]}]}}"""));
        api.setProviderAndWait(provider);
        if (users.stream().noneMatch(it -> percentage() && rule())) {
            throw new IllegalStateException("the flags are never on, so this would measure an error");
        }
    }

    @TearDown
    public void stop() {
        api.shutdown();
    }

    @Benchmark
    public boolean percentage() {
        return isOn("percentage");
    }

    @Benchmark
    public boolean rule() {
        return isOn("rule");
    }

    private boolean isOn(String key) {
        next = (next + 1) % USERS;
        return client.getBooleanValue(key, false, users.get(next));
    }
}
