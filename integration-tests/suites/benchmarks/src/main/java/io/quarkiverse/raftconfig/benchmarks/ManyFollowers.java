package io.quarkiverse.raftconfig.benchmarks;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.followers.wire.FeedSettings;
import io.quarkiverse.raftconfig.fleet.followers.wire.TcpFeedTransport;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Many followers in one process, which share a loop and a thread for their listeners. */
final class ManyFollowers {
    /** How many followers a node serves. */
    static final int SERVED_MAX = 20;
    /** One of so many followers serves others. */
    static final int PER_SERVING = 10;
    /** The environment variable for the secret of the members. */
    static final String SECRET = "FOLLOWERS_SECRET";
    private static final long TIMEOUT_MILLIS = 60_000;

    private final String secret;
    private final List<String> addresses;
    private final Consumer<Shown> shown;
    private final VertxLoop loop = new VertxLoop("followers");
    private final ExecutorService lane = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "followers-notifier");
        thread.setDaemon(true);
        return thread;
    });
    private final List<FollowerNode> nodes = new ArrayList<>();

    /**
     * @param addresses of the members
     * @param shown gets each state of each follower, on one thread
     */
    ManyFollowers(String secret, List<String> addresses, Consumer<Shown> shown) {
        this.secret = secret;
        this.addresses = addresses;
        this.shown = shown;
    }

    /**
     * The process of {@link FollowersProcess}. Prints the heap of a follower when all have a state, and again for each line
     * that it reads. Ends when there is nothing more to read, so it never outlives the process that has started it.
     *
     * @param args a file for the states that the followers show, the first number, how many there are, and the members
     */
    public static void main(String[] args) throws IOException {
        int first = Integer.parseInt(args[1]);
        int count = Integer.parseInt(args[2]);
        try (DataOutputStream file = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(Path.of(args[0]))));
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            ManyFollowers followers = new ManyFollowers(Objects.requireNonNull(System.getenv(SECRET), SECRET),
                    List.of(args).subList(3, args.length),
                    it -> write(it, file));
            long before = liveHeapBytes();
            followers.start(first, count);
            do {
                System.out.println((liveHeapBytes() - before) / count);
            } while (in.readLine() != null);
            followers.stop();
        }
    }

    private static void write(Shown shown, DataOutputStream file) {
        try {
            shown.write(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long liveHeapBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    /** Returns when all of them have a state. */
    List<FollowerNode> start(int first, int count) {
        for (int number = first; number < first + count; number++) {
            start(number, number % PER_SERVING == 0);
        }
        nodes.forEach(it -> it.firstState().toCompletableFuture().join());
        return nodes;
    }

    /** Does not wait for its state. */
    FollowerNode start(int number, boolean serves) {
        return start(number, serves, null);
    }

    /** @param token null for the secret of the members */
    FollowerNode start(int number, boolean serves, @Nullable ApplicationToken token) {
        NodeId id = new NodeId("follower-" + number);
        TcpFeedTransport transport = new TcpFeedTransport(loop,
                FeedSettings.of("127.0.0.1", 0, SERVED_MAX, TimeLimits.PRODUCTION),
                new PeerSecurity(
                        token == null ? SecretCredentials.withFollowers(secret, null, id) : SecretCredentials.of(token), false),
                id);
        Random random = new Random();
        FollowerNode node = new FollowerNode(id,
                new FollowerNode.Ports(loop, new NodeExecutors(lane, lane, lane, () -> {
                }), transport, FollowerNode.Keeper.NONE, new WorkTimeMetrics()),
                serves ? SERVED_MAX : 0, null, token == null ? null : token.scope(), random);
        node.addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                shown.accept(new Shown(number, after.revision(), after.propertiesHash(), Shown.nowMicros()));
            }
        });
        node.start(null, addresses, serves ? "127.0.0.1" : null, random);
        nodes.add(node);
        return node;
    }

    /** Returns when the last state was shown. */
    void stop() {
        nodes.forEach(it -> it.stop(TIMEOUT_MILLIS).toCompletableFuture().join());
        loop.close();
        lane.shutdown();
        try {
            if (!lane.awaitTermination(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("the listeners of the followers did not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
