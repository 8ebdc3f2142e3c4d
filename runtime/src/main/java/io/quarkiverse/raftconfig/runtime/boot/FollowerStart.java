package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.FollowerDirectory;
import io.quarkiverse.raftconfig.cluster.node.FailedStartCleanup;
import io.quarkiverse.raftconfig.cluster.node.NodeThreads;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.followers.wire.TcpFeedTransport;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.DeltaDecoder;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkus.runtime.configuration.ConfigurationException;

/** Starts a node that follows others ({@code follow}). It needs no data directory, and keeps its state if it has one. */
record FollowerStart(ValidatedSettings settings, NodeId self, NodeThreads threads, VertxLoop loop) {
    /**
     * @param cleanup gets what must be closed if the start fails
     * @throws ConfigurationException if a setting, or what it names, can't be used
     */
    static EmbeddedNode loadKeptStateAndConnect(ValidatedSettings settings, NameRules names, FailedStartCleanup cleanup) {
        NodeId self = settings.nodeIdOrDefault();
        try {
            Path path = settings.dataDir();
            FollowerDirectory directory = path == null ? null : FollowerDirectory.open(path);
            cleanup.add(() -> release(self, directory));
            VertxLoop loop = new VertxLoop(VertxLoop.THREAD_NAME, settings.timeLimits());
            cleanup.add(loop::close);
            NodeThreads threads = new NodeThreads();
            cleanup.add(threads.executors().close());
            EmbeddedNode node = new FollowerStart(settings, self, threads, loop).begin(names, directory);
            cleanup.replaceAllBy(node::close);
            return node;
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw e instanceof ConfigurationException invalid ? invalid
                    : new ConfigurationException(String.valueOf(e.getMessage()), e, Set.of(key("follow")));
        }
    }

    private EmbeddedNode begin(NameRules names, @Nullable FollowerDirectory directory)
            throws IOException, GeneralSecurityException {
        RaftConfigSettings.Followers followers = settings.mapping().followers();
        boolean serves = followers.port().isPresent();
        PeerSecurity security = settings.tls().withFollowers(self, null);
        TcpFeedTransport transport = new TcpFeedTransport(loop, settings.feed(), security, self);
        WorkTimeMetrics times = new WorkTimeMetrics();
        FollowerNode.Keeper keeper = directory == null ? FollowerNode.Keeper.NONE
                : new FollowerStateSaver(self.value(), loop, threads.executors().files(), directory, scopeText());
        SecureRandom random = new SecureRandom();
        SecretEncryption encryption = new SecretEncryption(self.value(), settings.keyring(), names, Map::of);
        FollowerNode node = new FollowerNode(self, new FollowerNode.Ports(loop, threads.executors(), transport, keeper, times),
                serves ? followers.max() : 0, serves ? SecretTokenAuthority.of(self, settings.tls(), encryption) : null,
                settings.scope(), random);
        node.start(directory == null ? null : kept(directory), settings.follow(), serves ? ownHost() : null, random);

        NodeResources resources = new NodeResources.OwnThreads(loop, threads, () -> release(self, directory));
        return new EmbeddedNode(settings, resources, node, encryption, times, null);
    }

    private String scopeText() {
        TokenScope scope = settings.scope();
        return scope == null ? "" : scope.text();
    }

    private @Nullable FeedStatus kept(FollowerDirectory directory) {
        try {
            FollowerDirectory.Kept kept = directory.read();
            if (kept == null || !kept.scope().equals(scopeText())) {
                // It may have the properties of other applications, or secrets for another key.
                directory.clear();
                return null;
            }
            DeltaDecoder decoder = new DeltaDecoder();
            decoder.add(kept.causes().toArray());
            decoder.add(kept.state().toArray());
            long ageMillis = Math.max(0, loop.wallClockMillis() - kept.confirmedAtMillis());
            return new FeedStatus(kept.cluster(), decoder.apply(null), loop.nowMillis() - ageMillis, List.of(),
                    kept.formerClusters());
        } catch (IOException | MalformedStateException e) {
            RaftConfigLog.LOG.followerStateUnreadable(self.value(), String.valueOf(settings.dataDir()),
                    String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Followers of this node dial an address: names of pods can't be resolved by others. */
    private String ownHost() {
        String host = settings.mapping().followers().host();
        try {
            return InetAddress.getByName(host).isAnyLocalAddress() ? InetAddress.getLocalHost().getHostAddress() : host;
        } catch (UnknownHostException e) {
            return host;
        }
    }

    private static void release(NodeId self, @Nullable FollowerDirectory directory) {
        if (directory != null) {
            try {
                directory.close();
            } catch (IOException e) {
                RaftConfigLog.LOG.debugf(e, "The data directory of node %s was not closed", self);
            }
        }
    }
}
