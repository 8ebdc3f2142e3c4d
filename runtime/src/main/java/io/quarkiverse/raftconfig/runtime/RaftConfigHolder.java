package io.quarkiverse.raftconfig.runtime;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.followers.ports.FollowerStatus;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkiverse.raftconfig.runtime.boot.StartSequence;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.StartupValues;
import io.quarkiverse.raftconfig.runtime.source.LiveValues;

/**
 * The one running node of this process. The node starts before any bean exists, so beans find it here. In dev mode this class
 * outlives a reload of the application, so that a node that was left running can be stopped.
 */
public final class RaftConfigHolder {
    private static final long STALE_CHECK_MILLIS = 500;

    private static @Nullable StartSequence running;

    private RaftConfigHolder() {
    }

    public static synchronized void set(StartSequence start) {
        if (running != null) {
            throw new IllegalStateException("a node is already running in this process");
        }
        running = start;
    }

    /** @throws IllegalStateException if no node runs: while an AppCDS archive is created, or after the stop */
    public static synchronized StartSequence sequence() {
        if (running == null) {
            throw new IllegalStateException("no node of quarkus-raft-config is running in this process");
        }
        return running;
    }

    public static EmbeddedNode running() {
        return sequence().node();
    }

    static synchronized @Nullable StartSequence sequenceOrNull() {
        return running;
    }

    /** Does nothing while an AppCDS archive is created: then no node runs. */
    static void ifRunning(Consumer<StartSequence> step) {
        StartSequence start = sequenceOrNull();
        if (start != null) {
            step.accept(start);
        }
    }

    /** Starts a job that only members have. Does nothing on a follower, or if no node runs. */
    public static void ifMember(Consumer<MemberNode> job) {
        StartSequence start = sequenceOrNull();
        if (start != null && start.node().node() instanceof MemberNode member) {
            job.accept(member);
        }
    }

    /** False while an AppCDS archive is created. */
    public static boolean isRunning() {
        return sequenceOrNull() != null;
    }

    public static RaftConfigSettings.Rights rights() {
        return running().settings().mapping().rights();
    }

    /** The setting {@code application}, or the name in the token. */
    public static Optional<String> application() {
        return running().settings().application();
    }

    /** Empty also while an AppCDS archive is created. */
    public static Optional<String> adminPassword() {
        return Optional.ofNullable(sequenceOrNull()).flatMap(start -> start.node().settings().adminPassword());
    }

    public static Optional<String> storeName() {
        return running().settings().mapping().storeName();
    }

    /** The setting {@code startup.values}; empty if it is {@code all}. */
    public static Optional<String> startupValues() {
        return Optional.of(running().settings().mapping().startup().values()).filter(values -> !StartupValues.areAll(values));
    }

    public static RaftConfigSettings.Followers followers() {
        return running().settings().mapping().followers();
    }

    public static RaftConfigSettings.Console console() {
        return running().settings().mapping().console();
    }

    public static RaftConfigSettings.Webhooks webhooks() {
        return running().settings().mapping().webhooks();
    }

    /** Whether one of the settings {@code rights.*} differs from its default. */
    public static boolean rightsAreSet() {
        RaftConfigSettings.Rights rights = rights();
        return rights.applications().read().isPresent() || rights.applications().write().isPresent()
                || rights.applications().own().isPresent() || !rights.prefixes().isEmpty() || rights.approve().isPresent()
                || !rights.read().equals(List.of("raft-config-read"))
                || !rights.write().equals(List.of("raft-config-write")) || !rights.admin().equals(List.of("raft-config-admin"));
    }

    public static NameRules nameRules() {
        return running().nameRules();
    }

    /** For extensions that read properties themselves. Only available once the configuration is complete. */
    public static LiveValues liveValues() {
        return sequence().liveValues();
    }

    /**
     * On a follower, calls {@code listener} on the notifier thread: with true when no member confirms the values any more, and
     * with false when one does again. Does nothing on a member.
     */
    public static void watchStaleness(Consumer<Boolean> listener) {
        EmbeddedNode node = running();
        if (node.node() instanceof FollowerNode follower) {
            watchStaleness(node, follower, false, listener);
        }
    }

    private static void watchStaleness(EmbeddedNode node, FollowerNode follower, boolean wasStale, Consumer<Boolean> listener) {
        FollowerStatus status = follower.status();
        boolean isStale = !status.caughtUp();
        if (isStale != wasStale) {
            node.onNotifier(() -> listener.accept(isStale));
        }
        // Confirmed values can't become stale sooner.
        long millis = isStale ? STALE_CHECK_MILLIS : Math.max(0, FeedTiming.AGE_MILLIS_MAX - status.ageMillis()) + 1;
        NodeEventLoop.unlessStopped(
                () -> node.later(Duration.ofMillis(millis), () -> watchStaleness(node, follower, isStale, listener)));
    }

    /** The data directory of the running node; null if it has none, or a temporary one. */
    public static @Nullable Path dataDirectory() {
        return running().settings().dataDir();
    }

    /** Stops the node, if one runs, within {@code shutdown.timeout}. Idempotent. */
    public static void stop() {
        StartSequence start;
        synchronized (RaftConfigHolder.class) {
            start = running;
            running = null;
        }
        if (start != null) {
            start.stop();
        }
    }
}
