package io.quarkiverse.raftconfig.runtime.boot;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.FailedStartCleanup;
import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerCredentials;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.followers.host.MemberFeed;
import io.quarkiverse.raftconfig.fleet.followers.wire.TcpFeedTransport;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.writes.CheckedFollowersWrites;
import io.quarkiverse.raftconfig.writes.steps.Writer;
import io.quarkus.runtime.configuration.ConfigurationException;

/**
 * The port of a member for its followers, with a loop of its own.
 *
 * @param writer checks their writes: by the settings at first, and by the application too when that has started
 */
public record FollowersPort(VertxLoop loop, MemberFeed feed, AtomicReference<Writer> writer) implements AutoCloseable {

    private static final String THREAD_NAME = "raft-config-followers";
    private static final int CLOSE_SECONDS_MAX = 5;

    /**
     * Opens the port.
     *
     * @param credentials those of the member
     * @throws ConfigurationException if the port can't be opened
     */
    static FollowersPort open(ValidatedSettings settings, NodeId self, MemberFleet fleet, @Nullable PeerCredentials credentials,
            SecretEncryption encryption, Writer firstWriter) {
        RaftNode node = fleet.node();
        RaftConfigSettings.Followers followers = settings.mapping().followers();
        VertxLoop loop = new VertxLoop(THREAD_NAME, settings.timeLimits());
        try {
            TcpFeedTransport transport = new TcpFeedTransport(loop, settings.feed(),
                    settings.tls().withFollowers(self, credentials), self);
            AtomicReference<Writer> writer = new AtomicReference<>(firstWriter);
            MemberFeed feed = new MemberFeed(fleet, loop, transport,
                    new CheckedFollowersWrites(followers.write().orElse(List.of()), writer::get, node::state), followers.max(),
                    SecretTokenAuthority.of(self, settings.tls(), encryption));
            feed.open().toCompletableFuture().join();
            fleet.serves(feed.followers());
            return new FollowersPort(loop, feed, writer);
        } catch (RuntimeException | IOException | GeneralSecurityException e) {
            RuntimeException refused = StartErrors.refused(RequestFailedException.unwrapped(e), "followers.port");
            FailedStartCleanup cleanup = new FailedStartCleanup();
            cleanup.add(loop::close);
            cleanup.runAfter(refused);
            throw refused;
        }
    }

    @Override
    public void close() {
        feed.close().toCompletableFuture().completeOnTimeout(null, CLOSE_SECONDS_MAX, TimeUnit.SECONDS).join();
        loop.close();
    }
}
