package io.quarkiverse.raftconfig.fleet.previous;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.codec.FeedFrameCodec;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Translates the frames between this member and members of the previous release. Such a member fails at a question in the
 * present encoding, without any effect, and is then asked again in the old one. It gets its answers in the old one too.
 * <p>
 * Two older versions have the same handshake as that release. They fail at a roll call, and are refused for that.
 */
public final class AnyReleaseTransport implements PeerTransport {
    private static final long PROBE_MILLIS = 10_000;
    /** No application has this name, so the member asks none of its followers. */
    private static final PeerRequest PROBE = new PeerRequest.OfFollowers(
            OldFrameCodec.encode(new FeedFrame.Ask(0, PROBE_MILLIS, FeedRequest.RollCall.look(""))));

    private final PeerTransport transport;
    private final NodeEventLoop loop;
    /** The members that have got the {@link #PROBE} since they have connected. */
    private final Set<NodeId> probed = new HashSet<>();

    public AnyReleaseTransport(PeerTransport transport, NodeEventLoop loop) {
        this.transport = transport;
        this.loop = loop;
    }

    public static RaftNode.Ports around(RaftNode.Ports ports) {
        return new RaftNode.Ports(ports.loop(), ports.executors(), ports.store(),
                new AnyReleaseTransport(ports.transport(), ports.loop()), ports.times(), ports.format());
    }

    @Override
    public CompletionStage<PeerResponse> request(NodeId to, PeerRequest request, long timeoutMillis) {
        if (!(request instanceof PeerRequest.OfFollowers(Bytes question))) {
            return transport.request(to, request, timeoutMillis);
        }
        long deadlineMillis = loop.nowMillis() + timeoutMillis;
        return transport.request(to, request, timeoutMillis).thenCompose(response -> {
            FeedFrame frame = hasFailed(response) ? FeedFrameCodec.decode(question) : null;
            return frame == null || !OldFrameCodec.knows(frame) ? CompletableFuture.completedFuture(response)
                    : askInOldEncoding(to, frame, Math.max(1, deadlineMillis - loop.nowMillis()));
        });
    }

    /** A member that is busy or stopping answers with another kind. */
    private static boolean hasFailed(PeerResponse response) {
        return response instanceof PeerResponse.Failed failed && failed.kind() == RequestFailure.OUTCOME_UNKNOWN;
    }

    private CompletionStage<PeerResponse> askInOldEncoding(NodeId to, FeedFrame question, long timeoutMillis) {
        return transport.request(to, new PeerRequest.OfFollowers(OldFrameCodec.encode(question)), timeoutMillis)
                .thenApply(response -> {
                    if (response instanceof PeerResponse.OfFollowers) {
                        probe(to);
                    }
                    return translated(response, OldFrameCodec::decode, FeedFrameCodec::encode);
                });
    }

    /** Only for a member that has answered in the old encoding, because a later release fails at this question too. */
    private void probe(NodeId member) {
        if (probed.add(member)) {
            var _ = transport.request(member, PROBE, PROBE_MILLIS).thenAccept(response -> {
                if (hasFailed(response)) {
                    transport.refuseAsOutdated(member);
                } else if (!(response instanceof PeerResponse.OfFollowers)) {
                    probed.remove(member);
                }
            });
        }
    }

    private static PeerResponse translated(PeerResponse response, Function<Bytes, @Nullable FeedFrame> decoder,
            Function<FeedFrame, Bytes> encoder) {
        FeedFrame answer = response instanceof PeerResponse.OfFollowers(Bytes message) ? decoder.apply(message) : null;
        return answer == null ? response : new PeerResponse.OfFollowers(encoder.apply(answer));
    }

    @Override
    public CompletionStage<Void> start(Local local, Listener listener) {
        return transport.start(local, new TranslatingListener(listener));
    }

    private final class TranslatingListener implements Listener {
        private final Listener listener;

        TranslatingListener(Listener listener) {
            this.listener = listener;
        }

        @Override
        public CompletionStage<PeerResponse> requested(ReplicaId from, PeerRequest request) {
            FeedFrame question = request instanceof PeerRequest.OfFollowers(Bytes message) ? OldFrameCodec.decode(message)
                    : null;
            return question == null ? listener.requested(from, request)
                    : listener.requested(from, new PeerRequest.OfFollowers(FeedFrameCodec.encode(question)))
                            .thenApply(response -> translated(response, FeedFrameCodec::decode, OldFrameCodec::encode));
        }

        @Override
        public void connected(ReplicaId peer, @Nullable ClusterId clusterId) {
            probed.remove(peer.node());
            listener.connected(peer, clusterId);
        }

        @Override
        public void received(Message message) {
            listener.received(message);
        }

        @Override
        public void received(ReplicaId from, FoundingMessage message) {
            listener.received(from, message);
        }

        @Override
        public void unreachable(ReplicaId peer) {
            listener.unreachable(peer);
        }

        @Override
        public void notConnected(NodeId peer, String reason) {
            listener.notConnected(peer, reason);
        }

        @Override
        public void unreadable(ReplicaId peer, DegradedStatus why, Throwable cause) {
            listener.unreadable(peer, why, cause);
        }
    }

    @Override
    public void connectTo(SortedMap<NodeId, String> addresses) {
        transport.connectTo(addresses);
    }

    @Override
    public void seek(List<String> addresses) {
        transport.seek(addresses);
    }

    @Override
    public void joined(ClusterId clusterId) {
        transport.joined(clusterId);
    }

    @Override
    public void send(Message message) {
        transport.send(message);
    }

    @Override
    public void send(NodeId to, FoundingMessage message) {
        transport.send(to, message);
    }

    @Override
    public SortedMap<NodeId, ReplicaId> connected() {
        return transport.connected();
    }

    @Override
    public boolean isConnected(ReplicaId replica) {
        return transport.isConnected(replica);
    }

    @Override
    public SortedSet<NodeId> inPlainText() {
        return transport.inPlainText();
    }

    @Override
    public int featureLevel(NodeId node) {
        return transport.featureLevel(node);
    }

    @Override
    public void requireFeatureLevel(int level) {
        transport.requireFeatureLevel(level);
    }

    @Override
    public void refuseAsOutdated(NodeId peer) {
        transport.refuseAsOutdated(peer);
    }

    @Override
    public SortedMap<NodeId, String> notConnected() {
        return transport.notConnected();
    }

    @Override
    public CompletionStage<@Nullable String> reach(String address) {
        return transport.reach(address);
    }

    @Override
    public CompletionStage<Void> stop() {
        return transport.stop();
    }
}
