package io.quarkiverse.raftconfig.cluster.node;

import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.LoopInbox;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.node.membership.FoundingHost;
import io.quarkiverse.raftconfig.cluster.node.request.NodeRequests;
import io.quarkiverse.raftconfig.cluster.node.snapshot.NodeSnapshots;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FoundingInput;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Input;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Passes the messages, requests and connection events of peers to the part of the node that handles them. Lives on the loop.
 *
 * @param onPeers runs when a peer has connected or gone
 * @param onReason runs when there is another reason why one is not connected
 */
record PeerEventDispatcher(SharedNodeServices services, LoopInbox inbox, FoundingHost founding, NodeSnapshots snapshots,
        NodeRequests requests,
        StopDelay stopDelay, Runnable onPeers, Runnable onReason) implements PeerTransport.Listener {

    @Override
    public void received(Message message) {
        if (services.affiliation().listensTo(message.from())) {
            services.host().feed(new Input.Received(message));
        }
    }

    @Override
    public void received(ReplicaId from, FoundingMessage message) {
        founding.feed(new FoundingInput.Received(from, message));
    }

    @Override
    public CompletionStage<PeerResponse> requested(ReplicaId from, PeerRequest request) {
        DegradedStatus suspended = services.availability().suspended();
        boolean needsState = request instanceof PeerRequest.Propose || request instanceof PeerRequest.AwaitRevision;
        if (request instanceof PeerRequest.Stopping) {
            return stopDelay.answer();
        } else if (!services.availability().takesPart()) {
            return PeerResponse.failed(RequestFailure.NO_LEADER, "the receiving node has stopped participating");
        } else if (suspended != null && needsState) {
            return PeerResponse.failed(RequestFailure.NO_LEADER, suspended.reason());
        }
        return switch (request) {
            case PeerRequest.InstallSnapshot chunk -> services.affiliation().listensTo(from) ? snapshots.receive(from, chunk)
                    : PeerResponse.failed(RequestFailure.NO_LEADER, "the receiving node belongs to another cluster");
            case PeerRequest.CompareState question -> snapshots.answer(question);
            default -> {
                inbox.turn();
                yield requests.answer(from, request);
            }
        };
    }

    @Override
    public void connected(ReplicaId peer, @Nullable ClusterId clusterId) {
        services.affiliation().shown(peer.node(), clusterId);
        founding.feed(new FoundingInput.Connected(peer, clusterId != null));
        onPeers.run();
    }

    @Override
    public void unreachable(ReplicaId peer) {
        services.host().feed(new Input.Unreachable(peer));
        onPeers.run();
    }

    @Override
    public void notConnected(NodeId peer, String reason) {
        onReason.run();
    }

    @Override
    public void unreadable(ReplicaId peer, DegradedStatus why, Throwable cause) {
        // A peer of no cluster, or of another one, has nothing that this node needs.
        if (!services.affiliation().isBlank(peer.node()) && services.affiliation().listensTo(peer)) {
            services.availability().degrade(why, cause);
        }
    }
}
