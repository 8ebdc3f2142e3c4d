package io.quarkiverse.raftconfig.cluster.node;

import static io.quarkiverse.raftconfig.cluster.node.StoreWithServices.DISCOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.InstanceResult;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Reason;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Verdict;
import io.quarkiverse.raftconfig.fleet.trials.host.CoordinatedTrial;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.sim.NewSeed;

/**
 * An orderly restart of a member changes the result of no check and no trial.
 * <p>
 * {@code -Drestarts.first} chooses other seeds, and {@code -Drestarts.seeds} how many.
 */
class RollingRestartsTest {
    private static final List<String> NAMES = List.of(DISCOUNT, "%orders." + DISCOUNT);
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);

    private long firstSeed = Long.getLong("restarts.first", 1);

    @Test
    void noWriteIsUnchecked() {
        seeds(8).forEach(seed -> {
            StoreWithServices store = new StoreWithServices(seed, 1 + (int) (seed % 3), 1);
            List<CompletableFuture<?>> writes = new ArrayList<>();
            Map<NodeId, CompletableFuture<?>> inProgress = new HashMap<>();
            every(store, 100, () -> {
                NodeId through = List.copyOf(store.ready).get(store.random.nextInt(store.ready.size()));
                writes.add(write(store, through, seed));
                inProgress.merge(through, writes.getLast(), CompletableFuture::allOf);
            });

            for (NodeId member : store.members) {
                restart(store, member, () -> store.cluster.await(inProgress.getOrDefault(member, DONE)::isDone));
            }

            assertThat(writes).hasSizeGreaterThan(50);
            List.copyOf(writes).forEach(store.cluster::get);
        });
    }

    private static CompletableFuture<?> write(StoreWithServices store, NodeId through, long seed) {
        String name = NAMES.get(store.random.nextInt(NAMES.size()));
        boolean isValid = store.random.nextBoolean();
        String what = "seed " + seed + ", " + name + " through " + through + " at " + store.time.nowMillis() + " ms";
        return store.check(through, name, isValid ? 5 : 500).thenAccept(result -> {
            assertThat(result.unchecked()).as("No write is unchecked: %s", what).isEmpty();
            assertThat(result.violations()).as("No write is unchecked: %s", what).hasSize(isValid ? 0 : readersOf(name));
        });
    }

    private static int readersOf(String name) {
        return name.equals(DISCOUNT) ? 2 : 1;
    }

    @Test
    void noTrialEnds() {
        seeds(20).forEach(seed -> {
            StoreWithServices store = new StoreWithServices(seed, seed % 10 == 0 ? 25 : 1 + (int) (seed % 3), 1);
            String name = NAMES.get(store.random.nextInt(NAMES.size()));

            CoordinatedTrial trial = trialDuringRestarts(store, name);

            Verdict verdict = store.cluster.get(trial.verdict());
            assertThat(verdict.reason()).as("No trial ends: seed %d, %s", seed, verdict).isEqualTo(Reason.AGREED);
            assertThat(trial.untried()).as("Each service tries the values: seed %d", seed).doesNotContain("orders", "billing");
            assertThat(verdict.results()).extracting(InstanceResult::instance).doesNotHaveDuplicates();
        });
    }

    @Test
    void anInstanceThatTheValuesEndIsNotReplacedByOneThatMoves() {
        seeds(12).forEach(seed -> {
            StoreWithServices store = new StoreWithServices(seed, 4, 1);
            store.valuesCrash = true;

            Verdict verdict = store.cluster.get(trialDuringRestarts(store, "%orders." + DISCOUNT).verdict());

            assertThat(verdict.reason()).as("seed %d, %s", seed, verdict).isEqualTo(Reason.LOST);
            assertThat(store.instances).as("Only one instance gets the values: seed %d", seed).filteredOn(it -> it.trials > 0)
                    .singleElement().satisfies(it -> assertThat(verdict.why()).contains(it.name + ": has disappeared"));
        });
    }

    @Test
    void anInstanceThatEndsInTheLastStepIsNotHiddenByThoseThatMove() {
        seeds(8).forEach(seed -> {
            StoreWithServices store = new StoreWithServices(seed, 4, 0);
            List<StoreWithServices.Instance> orders = List.copyOf(store.instances);
            AtomicBoolean hasEnded = new AtomicBoolean();
            every(store, 100, () -> {
                if (orders.stream().filter(it -> it.trials > 0).count() > 1 && !hasEnded.getAndSet(true)) {
                    orders.stream().filter(it -> it.trials > 0).findFirst().orElseThrow().crash.run();
                    store.startService("orders");
                }
            });

            Verdict verdict = store.cluster.get(trialDuringRestarts(store, "%orders." + DISCOUNT).verdict());

            assertThat(verdict.reason()).as("A lost instance ends the trial: seed %d", seed).isEqualTo(Reason.LOST);
        });
    }

    @Test
    @Tag("core")
    @SuppressWarnings("JUnitMethodInvoked")
    void theSameHoldsWithNewSeeds(@NewSeed int first) {
        firstSeed = first;
        noWriteIsUnchecked();
        noTrialEnds();
        anInstanceThatTheValuesEndIsNotReplacedByOneThatMoves();
        anInstanceThatEndsInTheLastStepIsNotHiddenByThoseThatMove();
    }

    @Test
    void aMemberWithALostVolumeIsNotWaitedFor() {
        // given a member whose application can't start, because it has no values
        StoreWithServices store = new StoreWithServices(1, 2, 1);
        NodeId blank = store.cluster.follower();
        store.stop(blank);
        store.time.passMillis(5_000);
        store.cluster.wipe(blank);
        store.startNode(blank);
        store.time.passMillis(5_000);
        assertThat(store.cluster.node(store.cluster.leader()).status().connected()).containsKey(blank);

        // then a shared write is checked at once
        CompletableFuture<CombinedCheckResults> write = store.check(store.cluster.leader(), DISCOUNT, 5);
        store.time.passMillis(200);
        assertThat(write).as("A starting member is not waited for")
                .isCompletedWithValueMatching(CombinedCheckResults::areComplete);
    }

    /** The trial begins at a random moment, before or during the restarts of the members that don't coordinate it. */
    private static CoordinatedTrial trialDuringRestarts(StoreWithServices store, String name) {
        NodeId coordinator = store.members.get(store.random.nextInt(3));
        CompletableFuture<CoordinatedTrial> trial = new CompletableFuture<>();
        store.time.schedule(store.random.nextInt(6_000_000), () -> trial.complete(store.startTrial(coordinator, name)));
        store.time.passMillis(store.random.nextInt(12_000));
        store.members.stream().filter(it -> !it.equals(coordinator)).forEach(member -> restart(store, member, () -> {
        }));
        return store.cluster.get(trial);
    }

    /** @param drain waits for the requests that the member has accepted */
    private static void restart(StoreWithServices store, NodeId member, Runnable drain) {
        store.ready.remove(member);
        drain.run();
        store.stop(member);
        store.time.passMillis(500 + store.random.nextInt(3_000));
        store.startNode(member);
        store.cluster.get(store.cluster.node(member).caughtUp());
        store.time.passMillis(store.random.nextInt(3_000));
        store.startApplication(member);
        store.time.passMillis(store.random.nextInt(2_000));
    }

    private static void every(StoreWithServices store, long millis, Runnable task) {
        store.time.schedule(millis * 1_000, () -> {
            task.run();
            every(store, millis, task);
        });
    }

    private LongStream seeds(int count) {
        return LongStream.range(firstSeed, firstSeed + Long.getLong("restarts.seeds", count));
    }
}
