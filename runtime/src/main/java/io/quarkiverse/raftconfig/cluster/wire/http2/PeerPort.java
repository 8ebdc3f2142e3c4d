package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.wire.HandshakeLimitedServer;
import io.quarkiverse.raftconfig.cluster.wire.HandshakeLimiter;
import io.quarkiverse.raftconfig.cluster.wire.HandshakePace;
import io.quarkiverse.raftconfig.cluster.wire.HttpOptions;
import io.quarkiverse.raftconfig.cluster.wire.UnidentifiedConnectionLog;
import io.quarkiverse.raftconfig.cluster.wire.WireSettings;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;

/**
 * The port for peers. It accepts a connection whose handshake is complete in time and passes the {@link PeerAdmission}. All
 * others are closed without an answer; only a peer that has sent its hello gets the code of the refusal.
 */
final class PeerPort {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".wire.PeerPort");

    private final TransportContext transportContext;
    private final PeerAdmission admission;
    private final IdentityHashMap<HttpConnection, Arrival> arrivals = new IdentityHashMap<>();
    private @Nullable HandshakeLimitedServer server;

    PeerPort(TransportContext transportContext) {
        this.transportContext = transportContext;
        this.admission = new PeerAdmission(transportContext);
    }

    /** @return the open port; fails with a message for the operator */
    CompletionStage<Integer> open() {
        WireSettings settings = transportContext.settings;
        HandshakeLimiter limiter = new HandshakeLimiter(transportContext.loop,
                new HandshakePace.Fixed(transportContext.loop.nowMillis(), transportContext.loop.worker()),
                settings.strangersMax(), settings.handshakeMillisMax(), transportContext.tls,
                new UnidentifiedConnectionLog(transportContext.self.node(), "peer port", "peer.port", problem -> problem),
                transportContext.peers::isHost);
        HandshakeLimitedServer listening = new HandshakeLimitedServer(transportContext.loop, HttpOptions.server(settings),
                limiter);
        server = listening;
        return listening.listen(this::arrived, this::requested).map(HttpServer::actualPort).recover(failure -> {
            server = null;
            return Future.failedFuture(RaftConfigLog.LOG.peerPortNotOpened(settings.port(), settings.host(),
                    String.valueOf(failure.getMessage()), failure));
        }).toCompletionStage();
    }

    void close(Runnable closed) {
        List.copyOf(arrivals.values()).forEach(arrival -> arrival.cutOff("this node stops"));
        if (server == null) {
            closed.run();
        } else {
            server.closeInOrder(closed);
        }
    }

    private void arrived(HttpConnection http) {
        Arrival arrival = new Arrival(http);
        arrivals.put(http, arrival);
        // Without a handler Vert.x would log an error for an ordinary reset.
        http.exceptionHandler(failure -> LOG.debugf("A connection broke: %s", failure.getMessage()));
        http.closeHandler(ignored -> arrival.closed());
    }

    private void requested(HttpServerRequest request) {
        Arrival arrival = arrivals.get(request.connection());
        if (arrival == null) {
            end(request.connection());
        } else if (request.version() != HttpVersion.HTTP_2 || !request.method().equals(HttpMethod.POST)) {
            arrival.cutOff("it is not the connection of a peer");
        } else if (request.path() != null && HttpOptions.PATHS.contains(request.path())) {
            arrival.opened(request);
        } else {
            arrival.cutOff("it requested an unknown path");
        }
    }

    /** Closes at once: {@code close} would wait for open streams of HTTP/2. */
    private static void end(HttpConnection http) {
        try {
            http.shutdown(0, TimeUnit.MILLISECONDS);
        } catch (UnsupportedOperationException e) {
            // Vert.x 4 has only the other method for HTTP/1, which no peer speaks.
            http.close();
        }
    }

    /** One connection to the port, from its first request on. */
    private final class Arrival {
        private final HttpConnection http;
        private @Nullable HttpServerRequest raft;
        private final Set<String> paths = new HashSet<>();
        private @Nullable PeerConnection connection;
        private boolean refused;

        Arrival(HttpConnection http) {
            this.http = http;
        }

        /** The peer opens the stream for Raft first, and the others after the handshake. */
        void opened(HttpServerRequest request) {
            boolean isNew = paths.add(request.path());
            if (isNew && request.path().equals(HttpOptions.RAFT_PATH)) {
                raft = request;
                listen(request);
            } else if (isNew && connection != null) {
                listen(request);
                request.response().writeHead();
                connection.open(request.path(), request.response());
            } else {
                cutOff("it opened a stream out of turn");
            }
        }

        private void listen(HttpServerRequest request) {
            FrameReader reader = new FrameReader(this::message);
            request.exceptionHandler(failure -> cutOff("its stream broke"));
            request.response().exceptionHandler(failure -> cutOff("its stream broke"));
            request.endHandler(ignored -> cutOff("it ended its stream"));
            request.handler(bytes -> receive(reader, bytes));
        }

        private void receive(FrameReader reader, Buffer bytes) {
            if (connection != null) {
                connection.receive(reader, bytes);
            } else if (!refused) {
                try {
                    reader.read(bytes.getBytes());
                } catch (MalformedException e) {
                    cutOff("it sent bytes that are not of the protocol: " + e.getMessage());
                }
            }
        }

        private void message(FrameKind kind, ByteReader message) {
            if (connection != null) {
                connection.message(kind, message);
            } else if (kind != FrameKind.HELLO) {
                throw new MalformedException("a " + kind + " before the handshake");
            } else if (!refused && raft != null) {
                hello(raft, HandshakeHello.decode(message));
            }
        }

        private void hello(HttpServerRequest stream, HandshakeHello hello) {
            if (transportContext.stopped) {
                cutOff("this node stops");
                return;
            }
            NodeId from = hello.from().node();
            String problem = transportContext.problem(TlsContexts.chain(http.sslSession()), from);
            HandshakeRefusal refusal = admission.refusalOf(hello, problem);
            if (refusal != null) {
                refused = true;
                byte[] frame = FrameFormat.whole(FrameKind.REFUSED, new byte[] { (byte) refusal.code });
                String reason = from + " " + (problem == null ? refusal.words : problem);
                stream.response().write(Buffer.buffer(frame)).onComplete(ignored -> cutOff(reason));
                return;
            }
            if (server != null) {
                server.admitted(http.remoteAddress());
            }
            HandshakeWelcome welcome = transportContext.self.welcome();
            stream.response().write(Buffer.buffer(FrameFormat.whole(FrameKind.WELCOME, welcome.encode())));
            PeerConnection established = new PeerConnection(transportContext, http, () -> arrivals.remove(http), hello, welcome,
                    false,
                    stream.response());
            connection = established;
            if (from.equals(transportContext.self.node())) {
                established.close("it is this node itself");
            } else {
                transportContext.peers.get(from).adopt(established);
            }
        }

        void closed() {
            arrivals.remove(http);
            if (connection != null) {
                connection.close("the connection was closed");
            }
        }

        void cutOff(String reason) {
            LOG.debugf("Closed the connection from %s: %s", http.remoteAddress(), reason);
            closed();
            end(http);
        }
    }
}
