package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.cluster.disk.LastStartOutcome;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.Startup.Mode;
import io.quarkiverse.raftconfig.runtime.settings.StartupValues;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkus.bootstrap.logging.InitialConfigurator;

/** Holds up the start until the node has the values that {@code startup.mode} requires, and logs what it waits for. */
record StartWait(ValidatedSettings settings, Node node, Mode mode, long startupTimeoutMillis) {

    /** A shorter wait is not logged: a cluster of one is ready sooner. */
    private static final long SILENT_MILLIS = 300;
    private static final long REPEAT_MILLIS = 10_000;
    /** How long a start waits for the current values, unless the process itself is slower. */
    private static final long CURRENT_MILLIS = 5_000;
    /** How many timeouts of a write the leader gets for the end of a temporary value. Other plans may be due before it. */
    private static final int WRITES_PER_END = 3;

    StartWait(ValidatedSettings settings, Node node) {
        this(settings, node, settings.mapping().startup().mode(), settings.mapping().startup().timeout().toMillis());
    }

    void awaitState() {
        if (mode == Mode.CAUGHT_UP) {
            await(node.caughtUp(), () -> "the current values (" + key("startup.mode") + "=caught-up)");
        } else {
            await(node.firstState(), () -> "its peer port");
        }
    }

    /** As {@link #awaitOrStop}, for up to {@code startup.timeout}. */
    void await(CompletionStage<Void> stage, Supplier<String> what) {
        awaitOrStop(stage, what, startupTimeoutMillis);
    }

    void awaitStateAndTokenCheck(FollowerNode follower) {
        if (mode == Mode.BEST_EFFORT) {
            awaitValuesIfAny(follower);
        } else {
            awaitState();
        }
        // The values of a data directory are for an outage. They must not let an application start whose token was withdrawn.
        if (settings.scope() != null && node.status().hasState()) {
            CompletableFuture<Void> answer = follower.firstAnswer().toCompletableFuture().copy();
            awaitOrStop(answer.completeOnTimeout(null, CURRENT_MILLIS, TimeUnit.MILLISECONDS), () -> "the check of its token",
                    Long.MAX_VALUE);
        }
    }

    /** Wrong credentials fail the start: otherwise an update would replace all instances by ones without values. */
    private void awaitValuesIfAny(FollowerNode follower) {
        if (settings.follow().isEmpty()) {
            return;
        }
        awaitOrStop(follower.firstState().toCompletableFuture().copy().completeOnTimeout(null, startupTimeoutMillis,
                TimeUnit.MILLISECONDS), () -> "its first values", Long.MAX_VALUE);
        if (!node.status().hasState() && follower.isRejected()) {
            throw StartErrors.wrong("follow",
                    "The start failed, because the address is wrong, or the credentials of this node were rejected. "
                            + waiting("its first values"));
        }
    }

    /** The last wait before the application reads its configuration. */
    void awaitNewerValuesAndBegin(EmbeddedNode embedded) {
        SecretEncryption encryption = embedded.encryption();
        String values = settings.mapping().startup().values();
        LastStartOutcome last = LastStartOutcome.in(settings.isStartRecorded() ? settings.dataDir() : null);
        boolean usesAll = StartupValues.areAll(values);
        boolean isCurrent = false;
        if (last.failed()) {
            isCurrent = awaitCurrentValues("the last start of the application failed");
        } else if (StartupValues.revision(values) > node.state().revision()) {
            isCurrent = awaitCurrentValues(key("startup.values") + " is a later revision than it has");
        } else if (mode == Mode.PREFER_CURRENT) {
            isCurrent = awaitCurrentValues(key("startup.mode") + " is prefer-current");
        } else if (usesAll && !EndedValues.now(node, encryption).ends().isEmpty()) {
            isCurrent = awaitCurrentValues("the end of a temporary value has passed");
        }
        if (isCurrent && usesAll) {
            awaitEnds(EndedValues.now(node, encryption), embedded);
        }
        embedded.applicationBegins(last);
    }

    /** The start goes on if the leader does not end them, because it may be the one that corrects a clock or a key. */
    private void awaitEnds(EndedValues ended, EmbeddedNode embedded) {
        long patienceMillis = Math.min(startupTimeoutMillis, WRITES_PER_END * node.limits().request().toMillis());
        awaitOrStop(ended.awaitLeader(patienceMillis),
                () -> "the leader to end the temporary value of " + PropertyName.shortened(ended.left(), it -> it),
                Long.MAX_VALUE);
        embedded.startsWith(ended);
    }

    /**
     * Waits until the node has every write that was acknowledged before, such as the correction of a value that has prevented
     * the last start. After a few seconds the start goes on in any case, because there may be no majority.
     *
     * @return whether the node has them
     */
    private boolean awaitCurrentValues(String why) {
        // With little CPU, the first connections may take longer than five seconds, at each start.
        long slowMillis = Math.min(node.limits().currentValuesMillis(ManagementFactory.getRuntimeMXBean().getUptime()),
                startupTimeoutMillis);
        long millis = Math.max(CURRENT_MILLIS, slowMillis);
        // The read of a member would fail if it learns that it was removed, although it is about to be added again.
        CompletionStage<?> current = node.isFollower() ? node.readLinearizable(millis) : node.caughtUp();
        CompletableFuture<Boolean> isCurrent = current.handle((result, failure) -> failure == null)
                .toCompletableFuture().completeOnTimeout(false, millis, TimeUnit.MILLISECONDS);
        awaitOrStop(isCurrent.thenApply(it -> null), () -> "the current values, for at most " + millis + " ms, because " + why,
                Long.MAX_VALUE);
        if (!isCurrent.join()) {
            RaftConfigLog.LOG.startsWithoutCurrentValues(node.status().nodeName(), node.state().revision());
        }
        return isCurrent.join();
    }

    /** @param what describes {@code stage}, for messages; a node without a state reports its own reason instead */
    void awaitOrStop(CompletionStage<Void> stage, Supplier<String> what, long timeoutMillis) {
        CompletableFuture<Void> awaited = stage.toCompletableFuture().copy();
        // Quarkus stops a process only after its start has finished, so a waiting start is ended here.
        Thread stopping = new Thread(() -> awaited.completeExceptionally(new CancellationException(
                "The process was stopped during the start. " + waiting(what.get()))), "raft-config-stop-start");
        Runtime.getRuntime().addShutdownHook(stopping);
        try {
            await(awaited, what, timeoutMillis);
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(stopping);
            } catch (IllegalStateException e) {
                // The process is stopping.
            }
        }
    }

    private void await(CompletableFuture<Void> awaited, Supplier<String> what, long timeoutMillis) {
        long startNanos = System.nanoTime();
        // A private store waits for no other node, so only a machine that is busy makes it late.
        long waitMillis = settings.hasPrivateStore() ? REPEAT_MILLIS : SILENT_MILLIS;
        while (true) {
            long leftMillis = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            if (leftMillis <= 0) {
                throw StartErrors.wrong("startup.timeout", "The start failed after " + timeoutMillis + " ms ("
                        + key("startup.timeout") + "). " + waiting(what.get()) + adviceAfterTimeout());
            }
            try {
                awaited.get(Math.min(waitMillis, leftMillis), TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                logWait(waiting(what.get()));
                waitMillis = REPEAT_MILLIS;
            } catch (CancellationException e) {
                throw StartErrors.failure(e);
            } catch (ExecutionException e) {
                throw StartErrors.failure(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("the start was interrupted while the node was waiting", e);
            }
        }
    }

    private String waiting(String what) {
        Path path = settings.dataDir();
        String reason = Objects.requireNonNullElse(node.status().waitingFor(), what);
        return ("Node " + node.status().nodeName() + " waits for " + reason + ". "
                + peers(true, "Connected: ") + peers(false, "Not connected: ") + discovery()
                + (settings.follow().isEmpty() ? "" : key("follow") + ": " + String.join(", ", settings.follow()) + ". ")
                // Shows if the node was started in the wrong directory, and so without its data.
                + (path == null ? "" : "Data directory: " + path.toAbsolutePath() + ".")).strip();
    }

    private String discovery() {
        return settings.pods() == null || settings.join().isEmpty() ? ""
                : "It looks for the others at " + String.join(", ", settings.join()) + " (" + key("discovery.service")
                        + ", which must be the serviceName of the StatefulSet). ";
    }

    /** The settings of a follower list no members. */
    private String peers(boolean connected, String title) {
        String names = !(node.status() instanceof MemberStatus status) ? ""
                : settings.members().keySet().stream().filter(id -> !id.equals(status.identity().nodeId()))
                        .filter(id -> connected == status.connected().containsKey(id))
                        .map(NodeId::value).collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : title + names + ". ";
    }

    private String adviceAfterTimeout() {
        if (!(node instanceof FollowerNode follower)) {
            return " Start the nodes that are not connected, check the logs of the others, or set a longer timeout.";
        } else if (follower.isRejected()) {
            String credentials = settings.mapping().followToken().isPresent() ? key("follow-token") : "the credentials";
            return " Check " + key("follow") + " and " + credentials + ".";
        }
        return " Check that the store runs, and that " + key("follow")
                + " has its address. To start while the store is down, set " + key("data-dir")
                + " for the last known values, or " + key("startup.mode") + "=best-effort for the deployed ones.";
    }

    /**
     * Logs that the start waits. Before logging is configured, messages are buffered, and would never appear if the start
     * hangs: then it prints to stderr.
     */
    private static void logWait(String what) {
        if (InitialConfigurator.DELAYED_HANDLER.isActivated()) {
            RaftConfigLog.LOG.startWaits(what);
        } else {
            System.err.println("raft-config: " + what);
        }
    }
}
