package io.quarkiverse.raftconfig.benchmarks;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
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

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.restarts.Departure;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.InstanceDetails;
import io.quarkiverse.raftconfig.fleet.restarts.ServiceStatus;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;

/** Writes a frame of a follower's link, and reads it again. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
@SuppressWarnings("NullAway.Init") // JMH calls @Setup first.
public class FrameBenchmark {
    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final Bytes CHANGE = Bytes.wrap(new byte[200]);

    /** The first three are most of what a link carries. The last has 100 instances. */
    @Param({ "alive", "report", "part", "write", "roll-call" })
    String type;

    private final FrameFragmenter reader = new FrameFragmenter();
    private FeedFrame frame;

    @Setup
    public void makeFrame() {
        frame = switch (type) {
            case "alive" -> new FeedFrame.Alive(CLUSTER, 7, -2, 9, 250, List.of(), List.of(), null, 3_000);
            case "report" -> new FeedFrame.Report(1, 7);
            case "part" -> new FeedFrame.Part(true, CHANGE);
            case "write" -> new FeedFrame.Ask(1, 5_000, new FeedRequest.Write(CLUSTER, CHANGE, false, true));
            default -> new FeedFrame.Answer(1,
                    new FeedResponse.Present(IntStream.rangeClosed(1, 100).mapToObj(FrameBenchmark::instance).toList()));
        };
    }

    private static Instance instance(int number) {
        var details = new InstanceDetails(new ProcessOrigin(number * 0x9E3779B97F4A7C15L, -5, ProcessOrigin.Role.REPLICA), 0,
                5_000, List.of("orders.limit"), List.of(), List.of(), false,
                new ServiceStatus("1.4.2", ServiceStatus.State.READY, List.of()));
        return new Instance(number, "orders-" + number,
                new ApplicationBuild("orders", "3fa9c1d2e07b", List.of("orders", "prod")), false, Instance.Support.SUPERVISED,
                Instance.Health.ESTABLISHED, 7, List.of("orders.pool"), Departure.Stage.STAYING, 0, details);
    }

    @Benchmark
    public @Nullable FeedFrame writeAndRead() {
        return reader.received(reader.packets(frame).getFirst());
    }
}
