package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.NodeThreads;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerTls;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsFiles;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkus.runtime.configuration.ConfigurationException;

/**
 * The credentials of a node that starts. They are created on another thread while the store opens, because loading the classes
 * takes most of the time. If the store then contains another node id than expected, they are created again, quickly.
 */
final class PreloadedCredentials {
    private static final NodeId ANY = new NodeId("any");

    private final PeerTls tls;
    private final NodeId expected;
    private final CompletableFuture<@Nullable PeerCredentials> credentials;

    /** @param nodeId null if only the store knows it */
    PreloadedCredentials(PeerTls tls, @Nullable NodeId nodeId) {
        NodeId self = nodeId == null ? ANY : nodeId;
        this.tls = tls;
        this.expected = self;
        this.credentials = CompletableFuture.supplyAsync(() -> create(self), PreloadedCredentials::start);
        if (tls.hasCredentials()) {
            // Only makes the first connection faster.
            var _ = credentials.thenRunAsync(SecretCredentials::warmUp, PreloadedCredentials::start);
        }
    }

    /** Runs {@code task} on a thread of its own. */
    static void start(Runnable task) {
        NodeThreads.daemon("raft-config-start", task).start();
    }

    /**
     * @return null without TLS
     * @throws ConfigurationException if the files of its certificates can't be used
     */
    @Nullable
    PeerCredentials of(NodeId node) {
        try {
            PeerCredentials created = credentials.join();
            if (node.equals(expected)) {
                return created;
            }
        } catch (CompletionException e) {
            if (node.equals(expected) && e.getCause() instanceof ConfigurationException refused) {
                throw refused;
            }
        }
        return create(node);
    }

    private @Nullable PeerCredentials create(NodeId node) {
        try {
            return tls.credentials(node);
        } catch (IOException | GeneralSecurityException e) {
            throw new ConfigurationException("The certificates of " + tls.files() + " (" + key("peer.tls-configuration-name")
                    + ") can't be used: " + TlsFiles.reason(e) + ".", e, Set.of(key("peer.tls-configuration-name")));
        }
    }
}
