package io.quarkiverse.raftconfig.cluster.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.followers.host.MemberFeed;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.fleet.trials.HealthSample;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.fleet.trials.host.CoordinatedTrial;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/**
 * Three members of a store, and the services {@code orders} and {@code billing} as their followers, in virtual time. Nodes and
 * protocols are real. Only the applications are not: the services accept discounts up to 100, and the store reads none.
 */
final class StoreWithServices {
    static final String DISCOUNT = "discount";
    static final long TIMEOUT_MILLIS = 5_000;

    final VirtualCluster cluster;
    final VirtualTime time;
    final SplittableRandom random;
    final List<NodeId> members;
    final List<Instance> instances = new ArrayList<>();
    final List<FollowerNode> followers = new ArrayList<>();
    /** The members that get requests, because they are ready. */
    final SortedSet<NodeId> ready = new TreeSet<>();
    private final InMemoryFeeds feeds;
    private final Map<NodeId, MemberFeed> ports = new TreeMap<>();
    /** Whether an instance ends as soon as it gets the values of a trial. */
    boolean valuesCrash;

    StoreWithServices(long seed, int orders, int billing) {
        random = new SplittableRandom(seed);
        cluster = new VirtualCluster(3, seed);
        time = cluster.time();
        feeds = new InMemoryFeeds(time, random.split());
        members = List.of(VirtualCluster.id(1), VirtualCluster.id(2), VirtualCluster.id(3));
        members.forEach(this::startNode);
        members.forEach(this::startApplication);
        cluster.awaitLeader();
        // Members that have just started wait for the applications that have properties, even for a retired one.
        cluster.get(cluster.put(cluster.leader(), "%orders." + DISCOUNT, "1"));
        cluster.get(cluster.put(cluster.leader(), "%legacy." + DISCOUNT, "1"));
        IntStream.range(0, orders).forEach(i -> startService("orders"));
        IntStream.range(0, billing).forEach(i -> startService("billing"));
        time.passMillis(5_000);
    }

    /** The node serves followers from now on, although its application still starts. */
    void startNode(NodeId id) {
        cluster.start(id);
        SimLoop loop = cluster.loop(id);
        MemberFeed feed = new MemberFeed(cluster.fleet(id), loop, feeds.transport(id.value(), loop),
                (follower, sent, purpose, isRehearsed, _, timeoutMillis) -> CompletableFuture
                        .failedFuture(new AssertionError("no writes")),
                1_000, null);
        ports.put(id, feed);
        cluster.get(feed.open());
        cluster.fleet(id).serves(feed.followers());
    }

    void startApplication(NodeId id) {
        cluster.fleet(id).runs(new Instance("store", id.value(), () -> {
        }));
        ready.add(id);
    }

    /** The orderly stop, in the order of production. Half of them have no hand-over, as if that had taken too long. */
    void stop(NodeId id) {
        MemberFeed feed = Objects.requireNonNull(ports.remove(id));
        if (random.nextBoolean()) {
            cluster.get(feed.handOver());
        }
        cluster.get(feed.close());
        time.passMillis(random.nextInt(600));
        cluster.stop(id);
    }

    Instance startService(String application) {
        String name = application + "-" + instances.size();
        SimLoop loop = new SimLoop(time);
        FeedTransport transport = feeds.transport(name, loop);
        NodeExecutors executors = new NodeExecutors(loop::execute, loop::execute, loop::execute, loop::kill);
        FollowerNode node = new FollowerNode(new NodeId(name),
                new FollowerNode.Ports(loop, executors, transport, FollowerNode.Keeper.NONE, cluster.times()), 0,
                random.split());
        Instance instance = new Instance(application, name, () -> {
            loop.kill();
            var _ = transport.close();
        });
        instances.add(instance);
        followers.add(node);
        node.runs(instance);
        node.start(null, members.stream().map(it -> InMemoryFeeds.address(it.value())).toList(), null, random.split());
        return instance;
    }

    CompletableFuture<CombinedCheckResults> check(NodeId through, String name, int discount) {
        CheckRequest request = CheckRequest.of(CheckRequest.Topic.TYPES, 0,
                List.of(new Change(name, String.valueOf(discount), Expectation.none())));
        // As a dry run, because only so many rejections of other writes count.
        return cluster.fleet(through).applications().check(() -> request, false, true, TIMEOUT_MILLIS).toCompletableFuture();
    }

    CoordinatedTrial startTrial(NodeId through, String name) {
        RaftNode node = cluster.node(through);
        Bytes values = Bytes.wrap(CommandCodec.encode(VirtualCluster.write(name, "7", null)));
        FeedFrame.About about = new FeedFrame.About(List.of(name), "ann", through.value(), 10_000, 0, "");
        return cluster.fleet(through).startTrial(
                new CoordinatedTrial.Values(about, node.state().revision(), values, List.of(), false, () -> false, progress -> {
                }));
    }

    /** The application in one process. */
    final class Instance implements QueryableApplication {
        final String application;
        final String name;
        final Runnable crash;
        /** How many trials it has got values of. */
        int trials;

        private Instance(String application, String name, Runnable crash) {
            this.application = application;
            this.name = name;
            this.crash = crash;
        }

        @Override
        public ApplicationBuild build() {
            return new ApplicationBuild(application, "1", List.of(application, "prod"));
        }

        @Override
        public boolean declares(List<String> names) {
            return !application.equals("store");
        }

        @Override
        public CompletionStage<FeedResponse.Checked> evaluate(CheckRequest request, long timeoutMillis) {
            List<CodedViolation> problems = request.changes().stream()
                    .filter(it -> declares(List.of(it.name())) && Integer.parseInt(it.value()) > 100)
                    .map(it -> ReasonCode.INVALID_VALUE.of("must be at most 100").at(it.name())).toList();
            CompletableFuture<FeedResponse.Checked> answer = new CompletableFuture<>();
            time.schedule(random.nextInt(100_000),
                    () -> answer.complete(new FeedResponse.Checked(problems, new CheckResult(true, new TreeMap<>()), null)));
            return answer;
        }

        @Override
        public void tries(FeedFrame.@Nullable Try values) {
            if (values != null) {
                trials++;
                if (valuesCrash) {
                    time.schedule(random.nextBoolean() ? 0 : random.nextInt(2_000_000), crash);
                }
            }
        }

        @Override
        public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
            return CompletableFuture.completedFuture(new HealthSample(now, null, "test", true));
        }
    }
}
