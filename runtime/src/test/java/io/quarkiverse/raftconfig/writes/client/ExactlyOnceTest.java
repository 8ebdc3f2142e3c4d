package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Comparison;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.cluster.node.TestSettings;
import io.quarkiverse.raftconfig.cluster.node.VirtualCluster;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftSettings;
import io.quarkiverse.raftconfig.sim.NewSeed;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;
import io.smallrye.mutiny.Uni;

/** What a caller of the stores sees of a leader that dies, or is cut off, with a write: that it takes longer. */
class ExactlyOnceTest {
    private static final CallingThread THREAD = AnyThread.alone();
    private static final NodeId WRITTEN_THROUGH = VirtualCluster.id(3);

    @Test
    void eachKindOfWriteIsMadeOnceThoughTheLeaderDiesBeforeItsAnswer() {
        outlivesItsLeader(store -> store.put("a", "2").map(Property::version), 2L);
        outlivesItsLeader(store -> store.delete("a"), true);
        outlivesItsLeader(store -> store.apply(Changes.none().put("a", "2").put("b", "1")).map(it -> it.revision()), 2L);
        outlivesItsLeader(
                store -> store.transact(Comparison.when("a", Expectation.value("1")).then(Changes.none().put("a", "2")))
                        .map(it -> it.succeeded()),
                true);
        outlivesItsLeader(store -> store.rollback(0, "", WriteOptions.DEFAULTS), 2L);
    }

    private static <T> void outlivesItsLeader(Function<ReactiveConfigStore, Uni<T>> write, T expected) {
        // given a cluster with a property, in which the leader's answers are lost from now on
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId follower = cluster.follower();
        ReactiveConfigStore store = store(cluster, follower);
        cluster.get(store.put("a", "1").subscribeAsCompletionStage());
        cluster.network().lose((to, what) -> what instanceof PeerResponse.ProposalApplied);

        // when something is written through a follower, and the leader dies after it was made
        CompletionStage<T> written = write.apply(store).subscribeAsCompletionStage();
        cluster.await(() -> cluster.node(leader).state().revision() == 2);
        cluster.crash(leader);
        cluster.network().lose((to, what) -> false);

        // then the caller is told what became of it, and it was made once
        assertThat(cluster.get(written)).isEqualTo(expected);
        assertThat(cluster.node(follower).state().revision()).isEqualTo(2);
    }

    @Test
    void aLeaderThatIsCutOffIsNotWaitedFor() {
        // given a leader that is cut off, and does not know it yet
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId follower = cluster.follower();
        cluster.network().isolate(Set.of(cluster.leader()));

        // when something is written through another node, with a minute's time
        long begunAt = cluster.time().nowMillis();
        Property written = cluster.get(store(cluster, follower)
                .put("a", "1", WriteOptions.DEFAULTS.withTimeout(Duration.ofMinutes(1))).subscribeAsCompletionStage());

        // then the next leader makes it, as soon as there is one
        assertThat(written.version()).isEqualTo(1);
        assertThat(cluster.time().nowMillis() - begunAt).isLessThan(5_000);
    }

    @Test
    void isUnknownWhenTheTimeIsOver() {
        // given a cluster in which the leader's answers are lost
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        cluster.network().lose((to, what) -> what instanceof PeerResponse);

        // when something is written through a follower
        long begunAt = cluster.time().nowMillis();
        CompletionStage<@Nullable Throwable> failure = store(cluster, cluster.follower()).put("a", "1")
                .subscribeAsCompletionStage().handle((written, why) -> why);

        // then nobody knows what became of it, and that is told when its time is over
        assertThat(cluster.get(failure)).isInstanceOf(OutcomeUnknown.class);
        assertThat(cluster.time().nowMillis() - begunAt).isGreaterThanOrEqualTo(WriteOptions.DEFAULTS.timeout().toMillis());
    }

    @Test
    void aNodeThatIsCaughtUpByASnapshotFindsItsWriteInIt() {
        // given a leader whose messages arrive, and that hears nothing any more: what it has made others will commit
        VirtualCluster cluster = new VirtualCluster(3, 1).with(ExactlyOnceTest::withShortLogs);
        cluster.startAll();
        NodeId leader = cluster.awaitLeader();
        NodeId follower = cluster.follower();
        cluster.running().forEach(from -> cluster.network().cut(from, leader));
        CompletionStage<Property> written = store(cluster, leader)
                .put("a", "1", WriteOptions.DEFAULTS.withTimeout(Duration.ofMinutes(1))).subscribeAsCompletionStage();

        // when the others go on until their logs do not reach back to it
        cluster.await(() -> cluster.node(follower).state().revision() == 1);
        for (int i = 0; i < 50; i++) {
            cluster.get(store(cluster, follower).put("b", "" + i).subscribeAsCompletionStage());
        }
        assertThat(written.toCompletableFuture()).isNotDone();
        cluster.network().heal();

        // then it is told what became of its write
        assertThat(cluster.get(written).revision()).isEqualTo(1);
        assertThat(cluster.node(leader).state().revision()).isEqualTo(51);
    }

    @Test
    void everyWriteIsThereOnceWhateverDies() {
        int lost = 0;
        for (int seed = 1; seed <= 10; seed++) {
            lost += writeWhileOthersDie(seed);
        }
        assertThat(lost).as("answers that were lost").isGreaterThan(10);
    }

    @Test
    @Tag("core")
    void theSameHoldsWithNewSeeds(@NewSeed int first) {
        for (int seed = first; seed < first + 10; seed++) {
            writeWhileOthersDie(seed);
        }
    }

    /** @return how many answers were lost, of writes that were made */
    private static int writeWhileOthersDie(int seed) {
        // given four writers on a node that lives, a network that loses answers, and short logs
        SplittableRandom random = new SplittableRandom(seed);
        VirtualCluster cluster = new VirtualCluster(3, seed).with(ExactlyOnceTest::withShortLogs);
        cluster.startAll();
        cluster.awaitLeader();
        List<Object> lost = new ArrayList<>();
        cluster.network()
                .lose((to, what) -> what instanceof PeerResponse.ProposalApplied && random.nextInt(10) == 0 && lost.add(what));
        ReactiveConfigStore store = store(cluster, WRITTEN_THROUGH);
        List<Writer> writers = List.of(new Writer(store, "a"), new Writer(store, "b"), new Writer(store, "c"),
                new Writer(store, "d"));
        writers.forEach(Writer::next);

        // when each leader is killed and comes back, or is cut off for a while if it is theirs
        for (int faults = 0; faults < 100 && !writers.stream().allMatch(Writer::isDone); faults++) {
            cluster.time().passMillis(random.nextInt(300));
            NodeId leader = cluster.awaitLeader();
            if (leader.equals(WRITTEN_THROUGH)) {
                cluster.network().isolate(Set.of(leader));
                cluster.time().passMillis(random.nextInt(5_000));
                cluster.network().heal();
            } else {
                cluster.crash(leader);
                cluster.time().passMillis(random.nextInt(3_000));
                cluster.start(leader);
            }
        }

        // then each write was told to be done, and was done once
        assertThat(writers).as("seed %d", seed).allSatisfy(writer -> assertThat(writer.versions).isEqualTo(Writer.ONE_EACH));
        assertThat(cluster.node(WRITTEN_THROUGH).state().revision()).as("seed %d", seed).isEqualTo(4 * Writer.WRITES);
        return lost.size();
    }

    /** Writes one value after the other, and notes which version of its property each was told to be. */
    private static final class Writer {
        private static final int WRITES = 50;
        private static final List<Long> ONE_EACH = LongStream.rangeClosed(1, WRITES).boxed().toList();

        private final ReactiveConfigStore store;
        private final String name;
        private final List<Long> versions = new ArrayList<>();

        Writer(ReactiveConfigStore store, String name) {
            this.store = store;
            this.name = name;
        }

        boolean isDone() {
            return versions.size() == WRITES;
        }

        void next() {
            String value = "" + versions.size();
            store.put(name, value, WriteOptions.DEFAULTS.withTimeout(Duration.ofMinutes(10))).subscribe().with(written -> {
                versions.add(written.version());
                if (!isDone()) {
                    next();
                }
            });
        }
    }

    private static NodeSettings withShortLogs(NodeSettings settings) {
        RaftSettings raft = new RaftSettings(1000, 100, 1000, 4, 10_000, 64 << 20, 0, 1 << 20);
        return TestSettings.of(raft, settings.members(), 10, settings.snapshotBytes(), settings.inFlightMax(),
                settings.idempotencyKeysMax(), settings.idempotencyAgeMillis());
    }

    private static ReactiveConfigStore store(VirtualCluster cluster, NodeId node) {
        WriteValidator validator = TestRules.of(WriteLimits.DEFAULTS, NameRules.DEFAULTS);
        return new UniConfigStore(new ConfigClient(cluster.fleet(node), validator, THREAD, 0));
    }
}
