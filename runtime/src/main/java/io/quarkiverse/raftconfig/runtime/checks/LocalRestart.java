package io.quarkiverse.raftconfig.runtime.checks;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.restarts.Departure;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Health;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Support;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/** Answers roll calls for the application on this node, and ends the process when it is ordered to. Thread-safe. */
public final class LocalRestart {

    /** EX_TEMPFAIL. It is not 0, so that a supervisor which restarts only failed processes does it too. */
    public static final int EXIT_CODE = 75;

    private final long process = new SecureRandom().nextLong() | 1;
    private final Node node;
    private final Application application;
    private final Departure departure;
    private final Executor threads;
    private final Runnable beforeExit;
    /** Null until the application has started. */
    private volatile @Nullable Long startedAtMillis;
    private CompletableFuture<Void> checks = CompletableFuture.completedFuture(null);
    private volatile @Nullable Checks lastChecks;

    /**
     * @param startRevision of the values that it has read first
     * @param isCurrent whether the node is healthy, and has the current values
     * @param isReady runs its own readiness checks; may block
     * @param oldValues the names of which it keeps older values; may block
     */
    public record Application(ApplicationBuild build, Support support, Duration drainTime, long startRevision,
            BooleanSupplier isCurrent, Supplier<Boolean> isReady, Supplier<Set<String>> oldValues) {
    }

    /** @param threads may block */
    public LocalRestart(Node node, Application application, Departure departure, Executor threads, Runnable beforeExit) {
        this.node = node;
        this.application = application;
        this.departure = departure;
        this.threads = threads;
        this.beforeExit = beforeExit;
    }

    public void applicationHasStarted() {
        startedAtMillis = now();
    }

    /** See {@link io.quarkiverse.raftconfig.fleet.checks.QueryableApplication#answer(FeedRequest.RollCall, long)}. */
    CompletionStage<List<Instance>> answer(FeedRequest.RollCall call, long timeoutMillis) {
        if (node.isFollower() && !call.application().equals(application.build().application())) {
            return CompletableFuture.completedFuture(List.of());
        }
        call.orders().stream().filter(it -> it.process() == process).forEach(order -> obey(order, call));
        Long startedAt = startedAtMillis;
        // An order is answered at once, because its sender only needs the stage.
        if (startedAt == null || !call.orders().isEmpty()) {
            return CompletableFuture.completedFuture(List.of(instance(Health.UNKNOWN, Set.of())));
        }
        return node.awaitRevision(call.revision(), timeoutMillis)
                .thenApplyAsync(state -> application.oldValues().get(), threads)
                .thenCombine(readiness(timeoutMillis - timeoutMillis / 5),
                        (oldValues, isReady) -> new Condition(health(isReady, startedAt), oldValues))
                .toCompletableFuture().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS)
                // The stage is read last, so that it is never older than the health.
                .handle((found, failure) -> List
                        .of(failure == null ? instance(found.health, found.oldValues) : instance(Health.UNKNOWN, Set.of())));
    }

    private record Condition(Health health, Set<String> oldValues) {
    }

    /**
     * Roll calls share checks that are still running, so that a check which hangs takes only one thread. If the checks take
     * longer than a roll call, their previous result counts.
     *
     * @return fails if there is no recent result, because a load balancer may wait longer for slow checks
     */
    private synchronized CompletableFuture<Boolean> readiness(long timeoutMillis) {
        if (checks.isDone()) {
            checks = CompletableFuture.completedFuture(application.isReady()).thenApplyAsync(Supplier::get, threads)
                    .exceptionally(failure -> false).thenAccept(isReady -> lastChecks = new Checks(isReady, now()));
        }
        return checks.copy().completeOnTimeout(null, timeoutMillis, TimeUnit.MILLISECONDS).thenApply(done -> {
            Checks last = lastChecks;
            if (last == null || now() - last.atMillis > node.limits().exitOrderMillis()) {
                throw new IllegalStateException("the readiness checks have not answered yet");
            }
            return last.areUp;
        });
    }

    private record Checks(boolean areUp, long atMillis) {
    }

    private Health health(boolean isReady, long startedAt) {
        if (!application.isCurrent().getAsBoolean()) {
            return Health.UNKNOWN;
        } else if (!isReady) {
            return Health.NOT_READY;
        }
        return now() - startedAt < application.drainTime().toMillis() ? Health.READY : Health.ESTABLISHED;
    }

    private Instance instance(Health health, Set<String> oldValues) {
        Departure.Position position = departure.position(now());
        return new Instance(process, node.status().nodeName(), application.build(), !node.isFollower(), application.support(),
                health, application.startRevision(), List.copyOf(oldValues), position.stage(), position.claim());
    }

    private void obey(ExitOrder order, FeedRequest.RollCall call) {
        boolean hadLeft = departure.hasLeftLoadBalancer(now());
        if (application.support() != Support.SUPERVISED || !departure.obey(now(), order)) {
            return;
        }
        String name = node.status().nodeName();
        if (order.kind() == ExitOrder.Kind.DRAIN) {
            RaftConfigLog.LOG.leavesForRestart(name, call.revision(), application.drainTime().toMillis());
        } else if (order.kind() == ExitOrder.Kind.STAY && hadLeft) {
            RaftConfigLog.LOG.restartCalledOff(name);
        } else if (order.kind() == ExitOrder.Kind.EXIT) {
            exitFor(call.revision());
        }
    }

    /** Ends the process, so that its supervisor starts it with {@code revision}. Does not block. */
    public void exitFor(long revision) {
        RaftConfigLog.LOG.exitsForRestart(node.status().nodeName(), EXIT_CODE, revision);
        new Thread(this::exit, "raft-config-exit").start();
    }

    /** The same orderly stop as after a signal. {@code Quarkus.asyncExit} would not end a main method of the application. */
    @SuppressWarnings("SystemExitOutsideMain")
    private void exit() {
        try {
            beforeExit.run();
        } finally {
            System.exit(EXIT_CODE);
        }
    }

    private long now() {
        return node.clock().nowMillis();
    }
}
