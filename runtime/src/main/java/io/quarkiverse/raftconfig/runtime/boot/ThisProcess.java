package io.quarkiverse.raftconfig.runtime.boot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

import jakarta.enterprise.inject.Any;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.compat.QuarkusLifecycle;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin.Role;
import io.quarkiverse.raftconfig.fleet.restarts.LivenessHistory;
import io.quarkiverse.raftconfig.fleet.trials.CheckedHealth;
import io.quarkiverse.raftconfig.runtime.checks.ProcessLife;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.runtime.QuarkusApplication;

/**
 * Watches the start of this process, to learn when its ports are open, and whether it is a replica or a job. A process with a
 * {@link QuarkusApplication} is undecided until its {@code run} method begins, and then a job until that waits for the exit.
 * Thread-safe.
 */
public final class ThisProcess implements ProcessLife {

    private static final Duration POLL = Duration.ofMillis(100);
    /** After the time of a good start, because a job may run for hours. */
    private static final Duration LATE_POLL = Duration.ofSeconds(1);

    /** Set by the build of a packaged application. */
    private static volatile long release;

    private final Node node;
    private final BiConsumer<Duration, Runnable> later;
    private final LivenessHistory liveness;
    private final AtomicReference<Role> role = new AtomicReference<>(Role.REPLICA);
    private volatile long slot;
    /** Null before the observers of the start have run. */
    private volatile @Nullable Thread main;
    private volatile @Nullable Long openedAtMillis;

    ThisProcess(Node node, BiConsumer<Duration, Runnable> later) {
        this.node = node;
        this.later = later;
        this.liveness = new LivenessHistory(node.limits().goodStart().toMillis());
    }

    public static void setRelease(long checksum) {
        release = checksum;
    }

    /** @param isInitJob whether it has {@code quarkus.init-and-exit} */
    static Role firstRole(boolean isInitJob) {
        if (isInitJob) {
            return Role.JOB;
        }
        ArcContainer beans = Arc.container();
        boolean hasRunMethod = beans != null
                && !beans.beanManager().getBeans(QuarkusApplication.class, Any.Literal.INSTANCE).isEmpty();
        return hasRunMethod ? Role.UNDECIDED : Role.REPLICA;
    }

    /** @param givenName of the node; empty if it is another one at each start */
    void begin(String givenName, List<String> profiles, Role first) {
        role.set(first);
        // Without the options of the JVM, which may have secrets. A native executable may lack the command.
        String place = String.join("\n", givenName, profiles.toString(), hostName(), System.getProperty("user.dir"),
                System.getProperty("sun.java.command", ""), String.join("\n", ProcessArguments.get()),
                String.valueOf(first == Role.JOB));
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
     * @param onRole runs when the process has got another role
     */
    void observersHaveRun(Runnable onOpen, Runnable onRole) {
        main = Thread.currentThread();
        awaitPorts(() -> {
            onOpen.run();
            if (role.get() != Role.REPLICA) {
                markRunBegun();
                onRole.run();
                awaitReplica(onRole);
            }
        });
    }

    /** Quarkus has completed the start, and calls the {@code run} method next. */
    void markRunBegun() {
        role.compareAndSet(Role.UNDECIDED, Role.JOB);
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
        if (origin().isReplica()) {
            then.run();
        } else {
            later.accept(mayBecomeReplica() ? POLL : LATE_POLL, () -> awaitReplica(then));
        }
    }

    @Override
    public ProcessOrigin origin() {
        Thread thread = main;
        if (role.get() != Role.REPLICA && thread != null && QuarkusLifecycle.waitsForExit(thread)) {
            role.set(Role.REPLICA);
        }
        return new ProcessOrigin(slot, release, Objects.requireNonNull(role.get()));
    }

    @Override
    public boolean mayBecomeReplica() {
        long uptime = uptimeMillis();
        return switch (origin().role()) {
            case UNDECIDED -> true;
            case JOB -> uptime >= 0 && uptime < node.limits().goodStart().toMillis();
            case REPLICA -> false;
        };
    }

    @Override
    public long probationMillis() {
        return liveness.probationMillis(Math.max(0, uptimeMillis()));
    }

    @Override
    public long uptimeMillis() {
        Long openedAt = openedAtMillis;
        return openedAt == null ? -1 : node.clock().nowMillis() - openedAt;
    }

    @Override
    public CheckedHealth checkHealth() {
        CheckedHealth health = ArcBeans.checkHealth();
        if (!health.hasOpenChecks()) {
            liveness.add(node.clock().nowMillis(), health.downChecks().isEmpty());
        }
        return health;
    }

    /** The results of {@link #checkHealth}. */
    LivenessHistory liveness() {
        return liveness;
    }

    boolean hasRunObservers() {
        return main != null;
    }
}
