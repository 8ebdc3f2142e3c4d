package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.disk.LastStartOutcome;
import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbAvailability;
import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbRaftStore;
import io.quarkiverse.raftconfig.cluster.node.FailedStartCleanup;
import io.quarkiverse.raftconfig.cluster.node.NodeThreads;
import io.quarkiverse.raftconfig.cluster.node.PeersNotAllowedException;
import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.node.feed.FollowerNode;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.http2.HttpPeerTransport;
import io.quarkiverse.raftconfig.cluster.wire.http2.PeerKeys;
import io.quarkiverse.raftconfig.cluster.wire.tls.CertificateReloader;
import io.quarkiverse.raftconfig.cluster.wire.tls.FileCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.DeclaredNames;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.Startup.Mode;
import io.quarkiverse.raftconfig.runtime.settings.StartupValues;
import io.quarkiverse.raftconfig.runtime.settings.TlsSettings;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkus.bootstrap.logging.InitialConfigurator;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;

/**
 * Starts a node on the thread that starts the application: opens the store, starts the node, and waits as {@code startup.mode}
 * requires. If anything fails, everything is closed again.
 */
public final class NodeStart {
    /** A shorter wait is not logged: a cluster of one is ready sooner. */
    private static final long SILENT_MILLIS = 300;
    private static final long REPEAT_MILLIS = 10_000;
    /** How long a start waits for the current values, unless the process itself is slower. */
    private static final long CURRENT_MILLIS = 5_000;
    /** The name of a second or later pod of a StatefulSet: pods are numbered from 0. */
    private static final Pattern LATER_POD = Pattern.compile(".+-[1-9]\\d{0,2}");

    private final NameRules names;
    private ValidatedSettings settings;
    private boolean isBlank;
    private final FailedStartCleanup cleanup = new FailedStartCleanup();

    private NodeStart(ValidatedSettings settings, NameRules names) {
        this.settings = settings;
        this.names = names;
    }

    /** Starts a node that has no application. */
    public static EmbeddedNode start(ValidatedSettings settings) {
        return start(settings, DeclaredNames.NONE);
    }

    /** @throws ConfigurationException if a setting, or what it names, is the cause */
    public static EmbeddedNode start(ValidatedSettings settings, DeclaredNames declared) {
        settings.globsWithIgnoredProfile().forEach(RaftConfigLog.LOG::profileOfGlobIgnored);
        NodeStart start = new NodeStart(settings, settings.nameRules(declared));
        try {
            return settings.isFollower() ? start.startFollower() : start.startMember();
        } catch (RuntimeException | Error e) {
            start.cleanup.runAfter(e);
            throw e;
        }
    }

    private EmbeddedNode startMember() {
        if (MapDbAvailability.IS_MISSING && !settings.hasPrivateStore()) {
            throw wrong("follow", MapDbAvailability.HOW_TO_ADD + ", or set " + key("follow") + " to follow a store.");
        }
        DataDirectory directory = DataDirectory.of(settings.dataDir());
        cleanup.add(directory::release);
        StartedNode<RaftNode> started;
        try {
            started = begin(directory);
        } catch (StoreDamagedException e) {
            throw refused(e, "data-dir");
        } catch (PeersNotAllowedException e) {
            throw wrong("peer.secret",
                    "With the data in " + directory.path() + ", " + e.getMessage() + ". " + TlsSettings.REQUIRED
                            + ".");
        }
        RaftNode member = started.node();
        EmbeddedNode node = started.embedded();
        warnOfPlainText(member.status());
        warnOfOtherPort(member.status().identity().nodeId());
        awaitState(node);
        prepareApplicationStart(node);
        MemberStatus status = member.status();
        warnOfSiblings(status, directory);
        if (settings.hasPrivateStore()) {
            logPrivateStore(member.state().visible(), directory);
        } else {
            RaftConfigLog.LOG.started(name(status), directory.path().toString(), status.revision(),
                    status.membership().voters().size());
        }
        return node;
    }

    /** The only line that dev mode and tests usually get from this extension. */
    private void logPrivateStore(ClientVisibleState state, DataDirectory directory) {
        boolean isDevMode = settings.launchMode() == LaunchMode.DEVELOPMENT;
        String advice = isDevMode ? " Change them in the Dev UI." : "";
        if (settings.mapping().follow().isPresent()) {
            advice += " To use " + key("follow") + ", set " + key(isDevMode ? "follow-in-dev-mode=true" : "node-id") + ".";
        } else if (settings.mapping().members().isPresent()) {
            advice += " To use " + key("members") + ", set " + key("node-id") + ".";
        }
        String place = directory.temporary() ? "" : ", in " + (MapDbAvailability.IS_MISSING ? "memory" : directory.path());
        RaftConfigLog.LOG.privateStore((isDevMode ? "dev mode" : "tests") + place, state.table().properties().size(), advice);
    }

    private EmbeddedNode startFollower() {
        NodeId name = settings.nodeId() != null ? settings.nodeId() : defaultName();
        StartedNode<FollowerNode> started = FollowerStart.begin(settings, names, name, cleanup);
        FollowerNode follower = started.node();
        EmbeddedNode node = started.embedded();
        cleanup.replaceAllBy(node::close);
        if (settings.mapping().startup().mode() == Mode.BEST_EFFORT) {
            awaitValuesIfAny(node, follower);
        } else {
            awaitState(node);
        }
        if (settings.scope() != null && node.status().hasState()) {
            requireKnownToken(node, follower);
        }
        prepareApplicationStart(node);
        if (!node.status().hasState()) {
            RaftConfigLog.LOG.startsWithDeployedValues(name.value(), settings.follow().isEmpty() ? key("follow") + " is not set"
                    : "it still waits for " + node.status().waitingFor() + " at " + String.join(", ", settings.follow()));
        }
        CompletableFuture<Void> connected = follower.connected().toCompletableFuture();
        if (node.status().hasState() && !connected.isDone()) {
            RaftConfigLog.LOG.startsUnconfirmed(name.value(), node.status().revision());
        }
        var unused = connected.thenRun(() -> node.onNotifier(() -> logConnected(node)));
        return node;
    }

    /** The values of a data directory are for an outage. They must not let an application start whose token was withdrawn. */
    private void requireKnownToken(EmbeddedNode node, FollowerNode follower) {
        CompletableFuture<Void> answer = follower.firstAnswer().toCompletableFuture().copy();
        awaitOrStop(node, answer.completeOnTimeout(null, CURRENT_MILLIS, TimeUnit.MILLISECONDS), "the check of its token",
                Long.MAX_VALUE);
    }

    private void logConnected(EmbeddedNode node) {
        ClientVisibleState state = node.node().state().visible();
        String application = settings.application()
                .map(name -> "Application: " + name + ". Own properties: "
                        + state.table().below(ParsedName.withProfile(name, "")).properties().size())
                .orElse("The application has no name (" + key("application") + ")");
        RaftConfigLog.LOG.connectedToStore(String.join(", ", settings.follow()), state.revision(), application, node.id());
    }

    private StartedNode<RaftNode> begin(DataDirectory directory) {
        NodeThreads threads = new NodeThreads();
        cleanup.add(threads.executors().close());
        PreloadedCredentials preloaded = new PreloadedCredentials(settings.tls(), settings.nodeId());
        // Its classes load on another thread while the store opens.
        TimeLimits limits = settings.timeLimits();
        CompletableFuture<VertxLoop> earlyLoop = CompletableFuture
                .supplyAsync(() -> new VertxLoop(VertxLoop.THREAD_NAME, limits), PreloadedCredentials::start);
        cleanup.add(() -> {
            var unused = earlyLoop.thenAccept(VertxLoop::close);
        });
        RaftStore store = openStore(directory, threads);
        cleanup.add(store::close);
        check(store.identity());
        NodeId name = store.identity().nodeId();
        if (staysAlone(name)) {
            settings = settings.withoutMembers();
        }
        settings = settings.withPeerPortOf(name);
        if (isBlank && settings.launchMode() == LaunchMode.NORMAL) {
            RaftConfigLog.LOG.beginsBlank(name.value(), directory.path().toString());
        }
        PeerCredentials credentials = preloaded.of(name);
        VertxLoop loop = earlyLoop.join();
        PeerSecurity security = credentials == null ? PeerSecurity.NONE
                : new PeerSecurity(credentials, settings.tls().plainText());
        WorkTimeMetrics times = new WorkTimeMetrics();
        Keyring keyring = settings.keyring();
        PeerKeys keys = new PeerKeys(keyring.ids());
        HttpPeerTransport transport = new HttpPeerTransport(loop, settings.wire(), security, keys, times);
        RaftNode raft = RaftNode.start(settings.node(), new RaftNode.Ports(loop, threads.executors(), store, transport, times),
                new SecureRandom());
        FileCredentials certificates = FileCredentials.in(credentials);
        SecretEncryption encryption = new SecretEncryption(name.value(), keyring, names, () -> shown(keys, raft.status()));
        EmbeddedNode node = new EmbeddedNode(settings, new NodeResources.OwnThreads(loop, threads, directory::release),
                new MemberRole(raft), encryption, times, certificates);
        cleanup.replaceAllBy(node::close);
        new DataDirectoryWatch(node, raft, store).start();
        if (certificates != null) {
            new CertificateReloader(name.value(), certificates, loop, threads.executors().files(),
                    transport::certificatesChanged)
                    .begin();
        }
        if (settings.followersPort().isPresent()) {
            node.servesAt(FollowersPort.open(settings, name, raft, credentials, encryption));
        }
        return new StartedNode<>(raft, node);
    }

    private static Map<String, Optional<List<Integer>>> shown(PeerKeys keys, MemberStatus status) {
        Map<String, Optional<List<Integer>>> shown = new TreeMap<>();
        status.membership().replicas().stream().map(ReplicaId::node).filter(it -> !it.equals(status.identity().nodeId()))
                .forEach(it -> shown.put(it.value(), Optional.ofNullable(keys.of(it))));
        return shown;
    }

    private RaftStore openStore(DataDirectory directory, NodeThreads threads) {
        if (MapDbAvailability.IS_MISSING) {
            return PrivateStoreInMemory.open(settings.launchMode(), this::nameOfBlank);
        }
        try {
            return MapDbRaftStore.open(directory.path(), settings.nodeId(), this::nameOfBlank, threads.executors().files());
        } catch (IllegalStateException e) {
            throw refused(e, "data-dir");
        }
    }

    private NodeId nameOfBlank() {
        NodeId name = settings.nodeId() != null ? settings.nodeId() : defaultName();
        isBlank = true;
        // Checked before the directory is bound to this name.
        refuseBlank(name);
        return name;
    }

    /** The name of the host or pod, otherwise a random name. */
    private static NodeId defaultName() {
        return Optional.ofNullable(System.getenv("HOSTNAME")).filter(NodeId::isValid).map(NodeId::new)
                .orElseGet(() -> new NodeId("node-" + Integer.toHexString(new SecureRandom().nextInt())));
    }

    private void check(NodeIdentity identity) {
        if (isBlank) {
            // nameOfBlank has checked it.
            return;
        } else if (identity.clusterId() == null) {
            refuseBlank(identity.nodeId());
        } else {
            // Only a warning: the setting may be meant for a later version that this node ran before.
            settings.configured().unknown().forEach(it -> RaftConfigLog.LOG.unknownSetting(identity.nodeId().value(), it));
        }
    }

    /** @param nodeId of a node that belongs to no cluster yet */
    private void refuseBlank(NodeId nodeId) {
        List<String> unknown = settings.configured().unknown();
        if (!unknown.isEmpty()) {
            throw new ConfigurationException("There is no such setting: " + String.join(", ", unknown) + ". Node \"" + nodeId
                    + "\" has no data yet and does not start, because without the intended setting it might found a separate "
                    + "cluster. Correct the name, or remove the setting.");
        }
        if (isUnlisted(nodeId) && !staysAlone(nodeId)) {
            String names = settings.members().keySet().stream().map(NodeId::value).collect(Collectors.joining(", "));
            throw wrong("members", "Node \"" + nodeId + "\" has no data yet and is not among " + key("members") + " ("
                    + names + "), so no cluster would accept it. If it is one of them, set " + key("node-id")
                    + " to its name. If the cluster does not exist yet, add \"" + nodeId + "=host:port\" to "
                    + key("members") + " of every node. If it is to join an existing cluster, set "
                    + key("join") + " to the host:port of a member.");
        }
    }

    private boolean isUnlisted(NodeId nodeId) {
        return !settings.members().isEmpty() && !settings.members().containsKey(nodeId) && settings.join().isEmpty();
    }

    /**
     * In dev and test mode, {@code members} may be those of production, set for all profiles. They are ignored if this node has
     * no {@code node-id}.
     */
    private boolean staysAlone(NodeId nodeId) {
        return settings.launchMode().isDevOrTest() && settings.nodeId() == null && isUnlisted(nodeId);
    }

    /** Warns if this node may have founded a separate cluster by mistake. Such nodes all report that they are ready. */
    private void warnOfSiblings(MemberStatus status, DataDirectory directory) {
        String sign = siblings();
        boolean isAlone = status.membership().replicas().size() == 1 && settings.members().isEmpty()
                && settings.join().isEmpty();
        if (settings.launchMode() == LaunchMode.NORMAL && isAlone && sign != null) {
            RaftConfigLog.LOG.aloneThoughNamed(name(status), sign, directory.path().toString(), name(status));
        }
    }

    /** A sign that this application has other replicas; null if there is none. */
    private @Nullable String siblings() {
        String host = System.getenv("HOSTNAME");
        if (settings.configured().areForOtherProfile("members")) {
            return key("members") + " is set for another profile";
        } else if (settings.nodeId() != null) {
            return key("node-id") + " is set";
        } else if (host != null && System.getenv("KUBERNETES_SERVICE_HOST") != null && LATER_POD.matcher(host).matches()) {
            return "the name of its pod, " + host + ", ends like that of a second or later replica";
        }
        return null;
    }

    private void warnOfPlainText(MemberStatus status) {
        boolean hasPeers = settings.members().size() > 1 || !settings.join().isEmpty() || !status.peers().isEmpty();
        if (settings.launchMode() == LaunchMode.NORMAL && hasPeers && settings.tls().plainText()) {
            int port = settings.peerPort();
            if (settings.tls().hasCredentials()) {
                RaftConfigLog.LOG.moveToTlsNotFinished(name(status), port);
            } else {
                RaftConfigLog.LOG.peersWithoutTls(name(status), port);
            }
        }
    }

    private void warnOfOtherPort(NodeId self) {
        int port = settings.peerPort();
        String listed = settings.members().get(self);
        if (listed != null && !listed.endsWith(":" + port)) {
            RaftConfigLog.LOG.otherPortListed(self.value(), port, listed);
        }
    }

    private void awaitState(EmbeddedNode node) {
        long timeoutMillis = settings.mapping().startup().timeout().toMillis();
        if (settings.mapping().startup().mode() == Mode.CAUGHT_UP) {
            awaitOrStop(node, node.node().caughtUp(), "the current values (" + key("startup.mode") + "=caught-up)",
                    timeoutMillis);
        } else {
            awaitOrStop(node, node.node().firstState(), "its peer port", timeoutMillis);
        }
    }

    /** Waits for newer values if the application needs them, and records that its start begins. */
    private void prepareApplicationStart(EmbeddedNode node) {
        String values = settings.mapping().startup().values();
        // A start without the current values does not show whether these values work, so it is not recorded.
        boolean isRecorded = settings.launchMode() == LaunchMode.NORMAL && StartupValues.areAll(values);
        LastStartOutcome last = LastStartOutcome.in(isRecorded ? settings.dataDir() : null);
        if (last.failed()) {
            awaitCurrentValues(node, "the last start of the application failed");
        } else if (StartupValues.revision(values) > node.node().state().revision()) {
            awaitCurrentValues(node, key("startup.values") + " is a later revision than it has");
        } else if (settings.mapping().startup().mode() == Mode.PREFER_CURRENT) {
            awaitCurrentValues(node, key("startup.mode") + " is prefer-current");
        }
        node.applicationBegins(last);
    }

    /** Wrong credentials fail the start: otherwise an update would replace all instances by ones without values. */
    private void awaitValuesIfAny(EmbeddedNode node, FollowerNode follower) {
        if (settings.follow().isEmpty()) {
            return;
        }
        long timeoutMillis = settings.mapping().startup().timeout().toMillis();
        awaitOrStop(node, follower.firstState().toCompletableFuture().copy().completeOnTimeout(null, timeoutMillis,
                TimeUnit.MILLISECONDS), "its first values", Long.MAX_VALUE);
        if (!node.status().hasState() && follower.isRejected()) {
            throw wrong("follow",
                    "The start failed, because the address is wrong, or the credentials of this node were rejected. "
                            + waiting(node, "its first values"));
        }
    }

    /**
     * Waits until the node has every write that was acknowledged before, such as the correction of a value that has prevented
     * the last start. After a few seconds the start goes on in any case, because there may be no majority.
     */
    private void awaitCurrentValues(EmbeddedNode node, String why) {
        // With little CPU, the first connections may take longer than five seconds, at each start.
        long slowMillis = Math.min(node.node().limits().currentValuesMillis(ManagementFactory.getRuntimeMXBean().getUptime()),
                settings.mapping().startup().timeout().toMillis());
        long millis = Math.max(CURRENT_MILLIS, slowMillis);
        CompletableFuture<Boolean> isCurrent = node.node().readLinearizable(millis).handle((state, failure) -> failure == null)
                .toCompletableFuture().completeOnTimeout(false, millis, TimeUnit.MILLISECONDS);
        awaitOrStop(node, isCurrent.thenApply(it -> null), "the current values, for at most " + millis + " ms, because " + why,
                Long.MAX_VALUE);
        if (!isCurrent.join()) {
            RaftConfigLog.LOG.startsWithoutCurrentValues(node.id(), node.node().state().revision());
        }
    }

    /** @param what describes {@code stage}, for messages; a node without a state reports its own reason instead */
    private void awaitOrStop(EmbeddedNode node, CompletionStage<Void> stage, String what, long timeoutMillis) {
        CompletableFuture<Void> awaited = stage.toCompletableFuture().copy();
        // Quarkus stops a process only after its start has finished, so a waiting start is ended here.
        Thread stopping = new Thread(() -> awaited.completeExceptionally(new CancellationException(
                "The process was stopped during the start. " + waiting(node, what))), "raft-config-stop-start");
        Runtime.getRuntime().addShutdownHook(stopping);
        try {
            await(node, awaited, what, timeoutMillis);
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(stopping);
            } catch (IllegalStateException e) {
                // The process is stopping.
            }
        }
    }

    private void await(EmbeddedNode node, CompletableFuture<Void> awaited, String what, long timeoutMillis) {
        long startNanos = System.nanoTime();
        // A private store waits for no other node, so only a machine that is busy makes it late.
        long waitMillis = settings.hasPrivateStore() ? REPEAT_MILLIS : SILENT_MILLIS;
        while (true) {
            long leftMillis = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            if (leftMillis <= 0) {
                throw wrong("startup.timeout", "The start failed after " + timeoutMillis + " ms ("
                        + key("startup.timeout") + "). " + waiting(node, what)
                        + node.role().adviceAfterTimeout(settings.mapping()));
            }
            try {
                awaited.get(Math.min(waitMillis, leftMillis), TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                logWait(waiting(node, what));
                waitMillis = REPEAT_MILLIS;
            } catch (CancellationException e) {
                throw failure(e);
            } catch (ExecutionException e) {
                throw failure(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("the start was interrupted while the node was waiting", e);
            }
        }
    }

    private static RuntimeException failure(@Nullable Throwable cause) {
        String message = cause == null ? null : cause.getMessage();
        return new ConfigurationException("The node can't start: " + (message == null ? String.valueOf(cause) : message),
                unexplained(cause));
    }

    static ConfigurationException refused(Throwable cause, String setting) {
        return new ConfigurationException(String.valueOf(cause.getMessage()), unexplained(cause), Set.of(key(setting)));
    }

    /** Null if a message for operators has the reason: Quarkus would hide it in the stack trace of the cause. */
    private static @Nullable Throwable unexplained(@Nullable Throwable cause) {
        boolean isExplained = cause instanceof CancellationException
                || (cause != null && String.valueOf(cause.getMessage()).startsWith("RAFTCFG"));
        return isExplained ? null : cause;
    }

    private String waiting(EmbeddedNode node, String what) {
        NodeStatus status = node.status();
        Path path = settings.dataDir();
        return ("Node " + name(status) + " waits for " + Objects.requireNonNullElse(status.waitingFor(), what) + ". "
                + node.role().describeConnections(settings.members().keySet())
                + (settings.follow().isEmpty() ? "" : key("follow") + ": " + String.join(", ", settings.follow()) + ". ")
                // Shows if the node was started in the wrong directory, and so without its data.
                + (path == null ? "" : "Data directory: " + path.toAbsolutePath() + ".")).strip();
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

    private static String name(NodeStatus status) {
        return status.identity().nodeId().value();
    }

    private static ConfigurationException wrong(String name, String message) {
        return new ConfigurationException(message, Set.of(key(name)));
    }
}
