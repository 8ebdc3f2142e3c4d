package io.quarkiverse.raftconfig.writes.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.TrialFailed;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.cluster.node.VirtualCluster;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.writes.kinds.ImportWrite;
import io.quarkiverse.raftconfig.writes.kinds.RollbackWrite;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteSchedule;

/**
 * The team of billing, which does one random operation after the other, each perhaps with a fault of the cluster. It notes the
 * results without revision numbers. The same seed gives the same operations and faults.
 */
final class QuietTeam {
    private static final String PREFIX = "%billing.";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int TEMPORARY_SECONDS = 2;
    private static final long LATE_MILLIS = 500;

    final List<String> results = new ArrayList<>();

    private final TeamStore store;
    private final VirtualCluster cluster;
    private final SplittableRandom random;

    /** The revision of the store before each operation. */
    private final List<Long> seen = new ArrayList<>();

    QuietTeam(TeamStore store, long seed) {
        this.store = store;
        this.cluster = store.cluster;
        this.random = new SplittableRandom(seed);
    }

    void operate() {
        seen.add(cluster.get(store.client().read(ReadOptions.LINEARIZABLE).subscribeAsCompletionStage()).revision());
        long earlier = seen.get(random.nextInt(seen.size()));
        long recent = seen.get(Math.max(0, seen.size() - 1 - random.nextInt(2)));
        // Somebody reads a preview meanwhile.
        cluster.time().passMillis(random.nextInt(2_000));
        var put = new Transaction("bill", null, StampedCommand.keyOf("bill", "key" + seen.size()),
                List.of(new Change(PREFIX + random.nextInt(4), "value " + seen.size(), Expectation.none())));
        results.add(switch (random.nextInt(7)) {
            case 0 -> "write: " + written(() -> TestWrites.change(put, TIMEOUT));
            case 1 -> "import: "
                    + written(
                            () -> Write.of(Write.Origin.JAVA, ImportWrite.KIND,
                                    put.expecting(recent).withExpectedPrefix(PREFIX), TIMEOUT));
            case 2 -> "rollback: " + written(() -> Write.of(Write.Origin.JAVA, new RollbackWrite(earlier, PREFIX),
                    put.with(List.of(), List.of()).expecting(recent).withExpectedPrefix(PREFIX), TIMEOUT));
            case 3 -> "trial: " + written(() -> TestWrites.change(put, TIMEOUT).tried(TeamStore.trial(10)));
            case 4 -> "temporary value: " + temporary(put);
            case 5 -> "export: " + orFailure(() -> valuesAt(earlier));
            default -> "watch: " + orFailure(() -> eventsAfter(earlier));
        });
    }

    /** Repeats the write with its key until the result is known. */
    private String written(Supplier<Write> write) {
        CompletableFuture<CompletedWrite> first = store.send(write.get());
        if (random.nextInt(3) == 0) {
            fault();
            first = store.send(write.get());
        }
        for (var attempt = first;; attempt = store.send(write.get())) {
            Throwable failure = cluster.get(attempt.handle((done, thrown) -> thrown));
            boolean isLostTrial = failure instanceof TrialFailed && !failure.toString().contains("another trial");
            if (!(failure instanceof NoLeader || failure instanceof OutcomeUnknown || isLostTrial)) {
                return failure == null ? valuesAt(store.client().state().revision()) : failure.getClass().getSimpleName();
            }
        }
    }

    /** Lasts until a trial that it has met is over. */
    private void fault() {
        cluster.time().passMillis(random.nextInt(5));
        NodeId any = VirtualCluster.id(1 + random.nextInt(3));
        if (random.nextBoolean()) {
            cluster.crash(any);
        } else {
            cluster.network().isolate(Set.of(any));
        }
        cluster.time().passMillis(random.nextInt(5_000));
        store.recover();
        cluster.time().passMillis(20_000);
    }

    private String temporary(Transaction put) {
        var end = new WriteSchedule(null, PlannedTime.after(Duration.ofSeconds(TEMPORARY_SECONDS)), null, null);
        return orFailure(() -> {
            cluster.get(store.send(TestWrites.change(put, TIMEOUT).scheduled(end)));
            long due = cluster.time().nowMillis() + TEMPORARY_SECONDS * 1_000L;
            cluster.await(() -> store.client().state().planOf(put.changes().getFirst().name()) == null);
            return cluster.time().nowMillis() <= due + LATE_MILLIS ? "ends in time" : "ends late";
        });
    }

    private String valuesAt(long revision) {
        return store.client().state().narrowedTo(PREFIX).at(revision).below(PREFIX).properties().values().stream()
                .map(it -> it.name() + "=" + it.value()).toList().toString();
    }

    private String eventsAfter(long revision) {
        try (WatchCursor watch = store.client().open(WatchParameters.after(revision, PREFIX, ReadOptions.LOCAL),
                new SharedPermits.Account(Set.of("bill"), false))) {
            cluster.get(watch.begin());
            return Stream.generate(watch::next).takeWhile(Objects::nonNull)
                    .map(event -> event instanceof WatchEvent.Change change
                            ? change.revision().changes().stream().map(PropertyChange::name).toList().toString()
                            : "reset")
                    .toList().toString();
        }
    }

    private static String orFailure(Supplier<String> operation) {
        try {
            return operation.get();
        } catch (RaftConfigException | CompletionException e) {
            return RequestFailedException.unwrapped(e).getClass().getSimpleName();
        }
    }
}
