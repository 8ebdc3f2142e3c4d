package io.quarkiverse.raftconfig.writes.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.node.VirtualCluster;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyCheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyUsage;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.trials.HealthSample;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.writes.DuePlans;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/**
 * Three members on virtual time, with small limits. The applications orders and billing run on two of them. All clients use the
 * third.
 */
final class TeamStore {
    static final NodeId ORDERS = VirtualCluster.id(1);
    static final NodeId BILLING = VirtualCluster.id(2);
    static final NodeId STORE = VirtualCluster.id(3);

    private static final HistoryLimits HISTORY = new HistoryLimits(200, Long.MAX_VALUE, 60_000);
    private static final StoreLimits SIZES = new StoreLimits(1_000, 30_000, 20_000);
    private static final int KEYS_MAX = 400;
    private static final int WATCHES_MAX = 8;

    final VirtualCluster cluster;

    /** The requests that orders never answers. */
    Predicate<CheckRequest> hangsAt = request -> false;

    private final Map<NodeId, ConfigClient> clients = new HashMap<>();

    TeamStore(long seed) {
        cluster = new VirtualCluster(3, seed).with(base -> new NodeSettings(base.raft(), base.members(), 300,
                base.snapshotBytes(), base.inFlightMax(), KEYS_MAX, base.idempotencyAgeMillis(), HISTORY, SIZES,
                base.membership(), base.snapshotChunkBytes(), base.ownerCheckMillis(), base.logsElections()));
        recover();
    }

    ConfigClient client() {
        return Objects.requireNonNull(clients.get(STORE));
    }

    /** Ends all faults. */
    void recover() {
        cluster.network().heal();
        Stream.of(ORDERS, BILLING, STORE).filter(it -> !cluster.running().contains(it)).forEach(this::start);
        cluster.awaitLeader();
        cluster.await(() -> cluster.fleet(STORE).applications().buildConstraints().size() == 3);
    }

    private void start(NodeId id) {
        RaftNode node = cluster.start(id);
        SimLoop loop = cluster.loop(id);
        var encryption = new SecretEncryption("", new Keyring("the key of the members of this test", List.of()),
                NameRules.DEFAULTS, Map::of);
        var limits = new WriteLimits(200, 2_000, SIZES, 100, 20_000, 30_000, 600_000, false);
        var client = new ConfigClient(cluster.fleet(id), new WriteValidator(limits, TestRules.ANY_VALUE, encryption),
                AnyThread.alone(),
                WATCHES_MAX);
        clients.put(id, client);
        cluster.fleet(id).runs(new Application(id.equals(ORDERS) ? "orders" : id.equals(BILLING) ? "billing" : "store"));
        // Orders lacks the key for secrets.
        cluster.fleet(id).reportConstraints(
                new BuildConstraints(new TreeMap<>(), new TreeSet<>(id.equals(ORDERS) ? List.of() : encryption.keyIds())));
        DuePlans plans = new DuePlans(node::state, () -> node.status().role() == Role.LEADER, client::writer, encryption,
                node.clock()::read, node::stops, (delay, task) -> loop.schedule(delay.toMillis(), task));
        node.addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                plans.changed();
            }

            @Override
            public void leaderChanged(@Nullable NodeId leader, long term) {
                // The status follows a moment after the event.
                loop.schedule(1, plans::changed);
            }
        });
    }

    /** Accepts all values, is always healthy, and uses only its own names. */
    private final class Application implements QueryableApplication {
        private final String name;

        Application(String name) {
            this.name = name;
        }

        @Override
        public ApplicationBuild build() {
            return new ApplicationBuild(name, "1", List.of(name, "prod"));
        }

        @Override
        public CompletionStage<FeedResponse.Checked> evaluate(CheckRequest request, long timeoutMillis) {
            SortedMap<String, PropertyCheckResult> results = new TreeMap<>();
            request.names().forEach(it -> results.put(it, it.startsWith("%" + name + ".")
                    ? new PropertyCheckResult(PropertyUsage.of(ChangeEffect.LIVE), false, null, null, false, List.of())
                    : new PropertyCheckResult(PropertyUsage.UNUSED, false, null, "is not used", false, List.of())));
            return name.equals("orders") && hangsAt.test(request) ? new CompletableFuture<>()
                    : CompletableFuture
                            .completedFuture(new FeedResponse.Checked(List.of(), new CheckResult(true, results), null));
        }

        @Override
        public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
            return CompletableFuture.completedFuture(new HealthSample(now, null, "test", true));
        }
    }

    /** A write of one property. */
    static Write put(String by, String name, String value) {
        return TestWrites.change(new Transaction(by, null, null, List.of(new Change(name, value, Expectation.none()))),
                Duration.ofSeconds(10));
    }

    static TrialBeforeWrite trial(int seconds) {
        return new TrialBeforeWrite(Duration.ofSeconds(seconds), List.of(), false, List.of(), progress -> {
        });
    }

    CompletableFuture<CompletedWrite> send(Write write) {
        return TestWrites.send(client(), write).subscribeAsCompletionStage();
    }
}
