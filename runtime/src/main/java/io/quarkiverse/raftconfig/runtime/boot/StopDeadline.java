package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.eclipse.microprofile.config.Config;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.runtime.checks.LocalRestart;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.Shutdown;

/**
 * Halts a process that ends itself, if the application blocks that stop. A supervisor kills a process only after its own
 * signal. The deadline has a thread of its own, because the node and all pools end during the stop.
 *
 * @param config of the application
 */
record StopDeadline(Shutdown settings, Config config, Supplier<NodeStatus> status) {

    /** Quarkus waits for these one after the other. */
    private static final List<String> WAITS_OF_QUARKUS = List.of("quarkus.shutdown.delay", "quarkus.shutdown.timeout",
            "quarkus.thread-pool.shutdown-timeout", "quarkus.virtual-threads.shutdown-timeout");
    /** For the application's own code. It is the default grace period of Kubernetes. */
    private static final Duration MARGIN = Duration.ofSeconds(30);
    /** The log may be what blocks. */
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(5);

    /** The stop begins now. Does not block. */
    void start() {
        Thread.ofPlatform().daemon().name("raft-config-stop-deadline").start(this::haltWhenOverdue);
    }

    private void haltWhenOverdue() {
        long seconds = await(StopDeadline::sleepOneSecond);
        try {
            Thread.ofPlatform().daemon().name("raft-config-halt").start(() -> logStacks(seconds)).join(LOG_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Runtime.getRuntime().halt(LocalRestart.EXIT_CODE);
        }
    }

    /**
     * The wait for a majority extends the deadline only while the cluster needs this node. The manifests allow five minutes for
     * it, and a restart gives up after that time.
     *
     * @return how many seconds have passed
     */
    long await(Runnable passOneSecond) {
        long limit = WAITS_OF_QUARKUS.stream().flatMap(name -> config.getOptionalValue(name, Duration.class).stream())
                .reduce(settings.timeout().plus(MARGIN), Duration::plus).toSeconds();
        long extension = 0;
        long seconds = 0;
        while (seconds < limit + extension) {
            if (extension < settings.majorityTimeout().toSeconds() && isNeededForMajority()) {
                extension++;
            }
            passOneSecond.run();
            seconds++;
        }
        return seconds;
    }

    private boolean isNeededForMajority() {
        return status.get() instanceof MemberStatus member && member.isNeededForMajority();
    }

    private static void sleepOneSecond() {
        try {
            Thread.sleep(Duration.ofSeconds(1));
        } catch (InterruptedException e) {
            // An application may interrupt all threads when it stops. The deadline must outlast that.
        }
    }

    /** The stacks go to the standard error, because Quarkus may already have closed the log. */
    private void logStacks(long seconds) {
        String message = RaftConfigLog.LOG.haltsBlockedStop(status.get().nodeName(), seconds, LocalRestart.EXIT_CODE);
        System.err.println(message + Thread.getAllStackTraces().entrySet().stream().map(StopDeadline::describe).distinct()
                .sorted().collect(Collectors.joining()));
        RaftConfigLog.LOG.error(message);
    }

    /** Without the name of the thread, which a library may have made from a secret address. */
    private static String describe(Map.Entry<Thread, StackTraceElement[]> stack) {
        return "\nThread " + stack.getKey().getState()
                + Arrays.stream(stack.getValue()).map(frame -> "\n\tat " + frame).collect(Collectors.joining());
    }
}
