package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport.AnswerLostException;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport.NotConnectedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.wire.HttpOptions;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.raft.codec.MessageCodec;
import io.quarkiverse.raftconfig.raft.codec.UnknownFormatException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.streams.WriteStream;

/**
 * A connection with a peer, after the handshake. It has three streams, each in both directions: one for the messages of the
 * algorithm, one for requests, and one for the chunks of snapshots. So a long request delays no heartbeat, and a snapshot
 * delays no request.
 */
final class PeerConnection {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".wire.PeerConnection");
    /** The most requests of the peer that may be unanswered here: more than {@code limits.in-flight} allows a correct peer. */
    private static final int UNANSWERED_MAX = 32_768;
    private static final int PING_BYTES = 8;

    final long id;
    final boolean dialledHere;
    final ReplicaId peer;
    /** The newest feature level that the peer reads. */
    final int peerFeatureLevel;
    /** See {@link PeerKeys}. */
    final List<Integer> peerKeys;
    /** Identifies the process at the other end: see {@link LocalIdentity#process}. */
    final long peerProcess;
    /** The peer's certificates; null in plain text. */
    final X509Certificate @Nullable [] certificates;
    @Nullable
    ClusterId peerCluster;
    /** The cluster of this node that was last sent to the peer. */
    @Nullable
    ClusterId sentCluster;

    private final TransportContext transportContext;
    private final HttpConnection http;
    private final Runnable release;
    private final SendQueue raft;
    private final SendQueue requests;
    private final SendQueue snapshots;
    private final Map<Long, Waiting> waiting = new TreeMap<>();
    private long lastCorrelation;
    private int unanswered;
    private long receivedAtMillis;
    private long pingedAtMillis;
    /** Whether this end has sent nothing since the last check, except pings. */
    private boolean isQuiet;
    private boolean closed;
    private Future<Void> whenClosed = Future.succeededFuture();

    private record Waiting(CompletableFuture<PeerResponse> answer, NodeEventLoop.Timer timeout) {
    }

    /**
     * @param dialledHere whether this node has sent {@code hello}, and not {@code welcome}
     * @param raftStream where messages to the peer go
     * @param release frees what else belongs to the connection
     */
    PeerConnection(TransportContext transportContext, HttpConnection http, Runnable release, HandshakeHello hello,
            HandshakeWelcome welcome, boolean dialledHere,
            WriteStream<Buffer> raftStream) {
        this.transportContext = transportContext;
        this.http = http;
        this.release = release;
        this.id = hello.connection();
        this.dialledHere = dialledHere;
        this.peer = dialledHere ? welcome.from() : hello.from();
        this.peerFeatureLevel = dialledHere ? welcome.featureLevel() : hello.featureLevel();
        this.peerKeys = dialledHere ? welcome.keys() : hello.keys();
        this.peerProcess = dialledHere ? welcome.process() : hello.process();
        this.peerCluster = dialledHere ? welcome.cluster() : hello.cluster();
        this.sentCluster = dialledHere ? hello.cluster() : welcome.cluster();
        this.certificates = TlsContexts.chain(http.sslSession());
        Runnable onWrite = () -> isQuiet = false;
        this.raft = new SendQueue(transportContext, onWrite);
        this.requests = new SendQueue(transportContext, onWrite);
        this.snapshots = new SendQueue(transportContext, onWrite);
        raft.attach(raftStream);
        this.receivedAtMillis = transportContext.loop.nowMillis();
        this.pingedAtMillis = receivedAtMillis;
        http.pingHandler(ping -> {
            receivedAtMillis = transportContext.loop.nowMillis();
            // HTTP/2 has answered it.
            isQuiet = false;
        });
    }

    /** Sends what belongs to {@code path}, requests or snapshots, on this stream: first what has waited for it. */
    void open(String path, WriteStream<Buffer> stream) {
        (path.equals(HttpOptions.REQUESTS_PATH) ? requests : snapshots).attach(stream);
    }

    /** The address of the other end; null if the connection is closed. */
    @Nullable
    String host() {
        SocketAddress remote = http.remoteAddress();
        return remote == null ? null : remote.hostAddress();
    }

    boolean isClosed() {
        return closed;
    }

    /** Why no other process can connect under this peer's node id while this connection is open; null for the same process. */
    @Nullable
    HandshakeRefusal refusalOf(ReplicaId other, long process) {
        if (!other.equals(peer)) {
            return HandshakeRefusal.DUPLICATE_NODE_ID;
        }
        return process == peerProcess ? null : HandshakeRefusal.SECOND_PROCESS;
    }

    long receivedAtMillis() {
        return receivedAtMillis;
    }

    long pingedAtMillis() {
        return pingedAtMillis;
    }

    /** Whether this end has sent nothing since the last call, except pings. */
    boolean hasBeenQuiet() {
        boolean was = isQuiet;
        isQuiet = true;
        return was;
    }

    long waitingBytes() {
        return raft.waitingBytes() + requests.waitingBytes() + snapshots.waitingBytes();
    }

    /** @return false if it was dropped */
    boolean send(Message message) {
        ByteWriter out = new ByteWriter(64);
        MessageCodec.write(out, message);
        // Even without entries it must not overtake others: it would be rejected, and they would be sent again.
        boolean bulk = message instanceof Message.AppendEntries;
        return sendEncoded(out, bulk ? SendQueue.Lane.BULK : SendQueue.Lane.URGENT);
    }

    boolean sendEncoded(ByteWriter message, SendQueue.Lane lane) {
        return raft.offer(FrameKind.RAFT, message, lane);
    }

    boolean send(FoundingMessage message) {
        ByteWriter out = new ByteWriter(64);
        MessageCodec.write(out, message);
        return raft.offer(FrameKind.FOUNDING, out, SendQueue.Lane.URGENT);
    }

    void sendJoined(ClusterId cluster) {
        sentCluster = cluster;
        raft.offer(FrameKind.JOINED, new ByteWriter(16).field(cluster, FieldCodec::writeClusterId), SendQueue.Lane.URGENT);
    }

    CompletionStage<PeerResponse> request(PeerRequest request, long timeoutMillis) {
        long correlation = ++lastCorrelation;
        ByteWriter out = new ByteWriter();
        out.i64(correlation);
        PeerRequestCodec.write(out, request);
        SendQueue stream = request instanceof PeerRequest.InstallSnapshot ? snapshots : requests;
        if (!stream.offer(FrameKind.REQUEST, out, SendQueue.Lane.BULK)) {
            return CompletableFuture.failedFuture(new NotConnectedException(peer.node()));
        }
        CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
        NodeEventLoop.Timer timeout = transportContext.loop.schedule(Math.max(1, timeoutMillis), () -> {
            waiting.remove(correlation);
            answer.completeExceptionally(new AnswerLostException(peer.node(), "none came within " + timeoutMillis + " ms"));
        });
        waiting.put(correlation, new Waiting(answer, timeout));
        return answer;
    }

    /** Handles bytes of any stream. */
    void receive(FrameReader reader, Buffer bytes) {
        if (closed) {
            return;
        }
        receivedAtMillis = transportContext.loop.nowMillis();
        try {
            reader.read(bytes.getBytes());
        } catch (UnknownFormatException e) {
            close("it sent what only a later version can read: " + e.getMessage());
            transportContext.unreadable(this, e);
        } catch (MalformedException e) {
            close("it sent bytes that are not of the protocol: " + e.getMessage());
        } catch (RuntimeException | Error e) {
            // The rest of the chunk is lost, so the next frame can't be found.
            close("this node failed at a message of it");
            transportContext.failed(this, e);
            throw e;
        }
    }

    void message(FrameKind kind, ByteReader message) {
        if (closed) {
            return;
        }
        switch (kind) {
            case RAFT -> {
                Message read = MessageCodec.read(message, peer, transportContext.self.replica());
                if (read != null) {
                    transportContext.listener.received(read);
                    transportContext.monitor.received();
                }
            }
            case FOUNDING -> {
                FoundingMessage read = MessageCodec.readFounding(message);
                if (read != null) {
                    transportContext.listener.received(peer, read);
                }
            }
            case JOINED -> {
                peerCluster = FieldCodec.readClusterId(message);
                if (!transportContext.refuse(this) && this == transportContext.peers.connection(peer.node())) {
                    transportContext.listener.connected(peer, peerCluster);
                }
            }
            case REQUEST -> onRequest(message.i64(), message);
            case RESPONSE -> onResponse(message.i64(), message);
            case HELLO, WELCOME, REFUSED -> throw new MalformedException("a second " + kind);
        }
    }

    private void onRequest(long correlation, ByteReader message) {
        PeerRequest request = PeerRequestCodec.readRequest(message);
        if (request == null) {
            respond(correlation, new PeerResponse.Failed(RequestFailure.NO_LEADER,
                    "node " + transportContext.self.node() + " does not know this kind of request"));
            return;
        }
        if (unanswered >= UNANSWERED_MAX) {
            respond(correlation, new PeerResponse.Failed(RequestFailure.TOO_MANY_REQUESTS,
                    "node " + transportContext.self.node() + " has " + unanswered + " requests of node " + peer.node()
                            + " to answer"));
            return;
        }
        unanswered++;
        transportContext.listener.requested(peer, request).whenComplete((response, failure) -> onLoop(() -> {
            unanswered--;
            respond(correlation, failure == null ? response : failed(failure));
        }));
    }

    private PeerResponse failed(Throwable failure) {
        LOG.debugf(failure, "A request of node %s failed", peer.node());
        return new PeerResponse.Failed(RequestFailure.OUTCOME_UNKNOWN,
                "node " + transportContext.self.node() + " failed at it");
    }

    private void respond(long correlation, PeerResponse response) {
        ByteWriter out = new ByteWriter();
        out.i64(correlation);
        PeerRequestCodec.write(out, response);
        if (out.size() > FrameFormat.MESSAGE_BYTES_MAX) {
            respond(correlation, new PeerResponse.Failed(RequestFailure.OUTCOME_UNKNOWN,
                    "the answer of node " + transportContext.self.node() + " is too large for a message"));
        } else if (!requests.offer(FrameKind.RESPONSE, out, SendQueue.Lane.BULK)) {
            LOG.debugf("A response to node %s was dropped: it does not read", peer.node());
        }
    }

    private void onResponse(long correlation, ByteReader message) {
        PeerResponse response = PeerRequestCodec.readResponse(message);
        Waiting waiter = waiting.remove(correlation);
        if (waiter == null) {
            return;
        }
        waiter.timeout().cancel();
        if (response == null) {
            waiter.answer().completeExceptionally(
                    new AnswerLostException(peer.node(), "it is of a kind that this version does not know"));
        } else {
            waiter.answer().complete(response);
        }
    }

    private void onLoop(Runnable task) {
        if (transportContext.loop.isCurrent()) {
            task.run();
        } else {
            transportContext.loop.execute(task);
        }
    }

    /** Completes when the connection is closed completely; valid after {@link #close}. */
    Future<Void> whenClosed() {
        return whenClosed;
    }

    /** Asks for a sign of life: any message is one. */
    void ping() {
        ping(() -> {
        });
    }

    /** @param alive runs if the peer answers */
    void ping(Runnable alive) {
        pingedAtMillis = transportContext.loop.nowMillis();
        http.ping(Buffer.buffer(new byte[PING_BYTES])).onSuccess(pong -> {
            receivedAtMillis = transportContext.loop.nowMillis();
            alive.run();
        });
    }

    /** Closes the connection at once, without waiting for a peer that does not read. */
    void close(String reason) {
        if (closed) {
            return;
        }
        closed = true;
        raft.close();
        requests.close();
        snapshots.close();
        whenClosed = http.shutdown(0, TimeUnit.MILLISECONDS);
        release.run();
        List<Waiting> lost = List.copyOf(waiting.values());
        waiting.clear();
        for (Waiting waiter : lost) {
            waiter.timeout().cancel();
            waiter.answer().completeExceptionally(new AnswerLostException(peer.node(), reason));
        }
        transportContext.peers.closed(this, reason);
    }
}
