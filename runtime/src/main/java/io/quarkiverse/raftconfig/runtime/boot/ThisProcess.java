package io.quarkiverse.raftconfig.runtime.boot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.function.BiConsumer;

import jakarta.enterprise.inject.Any;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.compat.QuarkusLifecycle;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.trials.CheckedHealth;
import io.quarkiverse.raftconfig.runtime.checks.ProcessLife;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.runtime.QuarkusApplication;

/**
 * Watches the start of this process, to learn when its ports are open, and whether it is a replica or a job. A process with a
 * {@link QuarkusApplication} counts as a job until its {@code run} method waits for the exit. Thread-safe.
 */
public final class ThisProcess implements ProcessLife {

    private static final Duration POLL = Duration.ofMillis(100);

    /** Set by the build of a packaged application. */
    private static volatile long release;

    private final Node node;
    private final BiConsumer<Duration, Runnable> later;
    private volatile long slot;
    private volatile boolean isCommand;
    private volatile boolean isJob;
    /** Null before the observers of the start have run. */
    private volatile @Nullable Thread main;
    private volatile @Nullable Long openedAtMillis;
    private volatile boolean wasLive = true;

    ThisProcess(Node node, BiConsumer<Duration, Runnable> later) {
        this.node = node;
        this.later = later;
    }

    public static void hasRelease(long checksum) {
        release = checksum;
    }

    /**
     * @param givenName of the node; empty if it is another one at each start
     * @param isInitJob whether it has {@code quarkus.init-and-exit}
     */
    void begins(String givenName, boolean isInitJob) {
        ArcContainer beans = Arc.container();
        isCommand = beans != null && !beans.beanManager().getBeans(QuarkusApplication.class, Any.Literal.INSTANCE).isEmpty();
        isJob = isInitJob || isCommand;
        // Without the options of the JVM, which may have secrets.
        String place = String.join("\n", givenName, hostName(), System.getProperty("user.dir"),
                System.getProperty("sun.java.command", ""), String.valueOf(isInitJob));
        slot = UUID.nameUUIDFromBytes(place.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    }

    /** {@code InetAddress} would ask a name server. */
    private static String hostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname"));
        } catch (IOException e) {
            return System.getenv().getOrDefault("COMPUTERNAME", "");
        }
    }

    /**
     * Called by the main thread, when the observers of the start have run.
     *
     * @param onOpen runs when the ports are open
     * @param onReplica runs if the process shows during the time of a good start that it is no job
     */
    void observersHaveRun(Runnable onOpen, Runnable onReplica) {
        main = Thread.currentThread();
        awaitPorts(() -> {
            onOpen.run();
            awaitReplica(onReplica);
        });
    }

    private void awaitPorts(Runnable then) {
        if (QuarkusLifecycle.isStarting()) {
            later.accept(POLL, () -> awaitPorts(then));
        } else {
            openedAtMillis = node.clock().nowMillis();
            then.run();
        }
    }

    private void awaitReplica(Runnable then) {
        if (!origin().isJob()) {
            then.run();
        } else if (uptimeMillis() < node.limits().goodStart().toMillis()) {
            later.accept(POLL, () -> awaitReplica(then));
        }
    }

    @Override
    public ProcessOrigin origin() {
        Thread thread = main;
        if (isJob && thread != null && QuarkusLifecycle.waitsForExit(thread)) {
            isJob = false;
        }
        return new ProcessOrigin(slot, release, isJob);
    }

    @Override
    public long uptimeMillis() {
        Long openedAt = openedAtMillis;
        return openedAt == null ? -1 : node.clock().nowMillis() - openedAt;
    }

    @Override
    public CheckedHealth checkHealth() {
        CheckedHealth health = ArcBeans.checkHealth();
        wasLive = health.downChecks().isEmpty();
        return health;
    }

    /** False if the last {@link #checkHealth} has found a liveness check down. */
    boolean wasLive() {
        return wasLive;
    }

    boolean isCommand() {
        return isCommand;
    }

    boolean hasRunObservers() {
        return main != null;
    }
}
