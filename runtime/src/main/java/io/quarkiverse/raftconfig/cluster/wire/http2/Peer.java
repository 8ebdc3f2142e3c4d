package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Another node, and the attempts to have exactly one connection with it.
 *
 * <pre>
 * no connection --dial--> connection --breaks--> dial at once:
 *        ^                                         broken again --> dial again at once, for one heartbeat interval
 *        +---- wait, longer each time, up to a second <---- any other failure
 * </pre>
 *
 * After a break, the first attempt whose TCP is not accepted reports the peer as unreachable, however late that is.
 * <p>
 * Both ends may dial at the same time. Each accepts the other's connection, and of two connections both use the one that the
 * smaller node id has dialled. The other one is closed later, so that messages in flight on it arrive.
 */
final class Peer implements PeerDial.Outcome {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".wire.Peer");

    private static final int BACKOFF_MILLIS_MIN = 20;
    private static final int BACKOFF_MILLIS_MAX = 1000;
    static final int CONNECT_MILLIS_MAX = 2000;
    /** Between two attempts to find out why a connection broke. */
    private static final int PROBE_PAUSE_MILLIS = 2;
    /** How long the unused one of two connections stays open for messages in flight. */
    private static final int LINGER_MILLIS = 5000;

    final NodeId id;

    private final TransportContext transportContext;
    private final List<PeerConnection> retired = new ArrayList<>();
    private @Nullable HostAndPort address;
    private @Nullable PeerConnection current;
    private @Nullable PeerDial dial;
    private NodeEventLoop.@Nullable Timer retry;
    private int failures;
    private String reason = "not dialled yet";
    private long lastLost;
    /** Whether the peer refused the last attempt because another process has this node's identity. */
    private boolean refusesCopy;
    /** The peer whose connection broke, until it is connected again or reported as unreachable. */
    private @Nullable ReplicaId broken;
    private long brokenAtMillis;

    Peer(TransportContext transportContext, NodeId id) {
        this.transportContext = transportContext;
        this.id = id;
    }

    /** @param address null to stop dialling */
    void reachAt(@Nullable HostAndPort address) {
        boolean changed = address != null && !address.equals(this.address);
        this.address = address;
        if (address == null) {
            stopDialling();
            // Its answers to this node's attempts no longer matter.
            refusesCopy = false;
            broken = null;
        } else if (changed) {
            failures = 0;
            cancelRetry();
        }
        dialUnlessConnected();
    }

    boolean isWanted() {
        return address != null;
    }

    @Nullable
    PeerConnection current() {
        return current;
    }

    /** Whether the peer knows another process with this node's identity, and refuses this one. */
    boolean refusesCopy() {
        return refusesCopy;
    }

    /** Why there is no connection, for people. */
    String reason() {
        return reason;
    }

    /** The peer has dialled, and was refused. */
    void turnedAway(HandshakeRefusal refusal) {
        if (current == null) {
            notConnected("refused: it " + refusal.words);
        }
    }

    List<PeerConnection> connections() {
        List<PeerConnection> all = new ArrayList<>(retired);
        if (current != null) {
            all.add(current);
        }
        return all;
    }

    void stop() {
        stopDialling();
        connections().forEach(connection -> connection.close("this node stops"));
    }

    /** Uses a connection whose handshake is complete, unless there is a better one. */
    void adopt(PeerConnection connection) {
        PeerConnection other = current;
        if (other != null && !prefers(connection, other)) {
            retire(connection);
            return;
        }
        current = connection;
        refusesCopy = false;
        failures = 0;
        reason = "";
        broken = null;
        cancelRetry();
        if (other != null) {
            retire(other);
        }
        boolean knownAlready = other != null && Objects.equals(other.peerCluster, connection.peerCluster);
        connected(connection, !knownAlready);
    }

    /** @param isNew false if this connection only replaces another one */
    private void connected(PeerConnection connection, boolean isNew) {
        transportContext.log.connected(connection, isNew);
        transportContext.self.keys.shown(id, connection.peerKeys);
        String at = connection.host();
        if (at != null) {
            transportContext.peers.foundAt(at);
        }
        ClusterId own = transportContext.self.cluster();
        if (own != null && !own.equals(connection.sentCluster)) {
            connection.sendJoined(own);
        }
        if (isNew) {
            transportContext.listener.connected(connection.peer, connection.peerCluster);
        }
    }

    /** The other end has lost this connection, which this end has not noticed yet. */
    void forget(PeerConnection connection) {
        if (current == connection) {
            current = null;
        }
        connection.close("the peer has connected anew");
    }

    void closed(PeerConnection connection, String why) {
        retired.remove(connection);
        if (current != connection) {
            return;
        }
        current = null;
        lastLost = connection.id;
        if (transportContext.stopped) {
            return;
        }
        notConnected(why);
        broken = address == null ? null : connection.peer;
        brokenAtMillis = transportContext.loop.nowMillis();
        failures = 0;
        cancelRetry();
        transportContext.log.disconnected(connection, why);
        dialUnlessConnected();
    }

    /** Of two connections that the same side has dialled, the older one is a leftover. */
    private boolean prefers(PeerConnection connection, PeerConnection other) {
        return connection.dialledHere == other.dialledHere || connection.dialledHere == isPreferredDialledHere();
    }

    /** Whether, of two connections, the one that this node has dialled is used. */
    boolean isPreferredDialledHere() {
        return transportContext.self.node().compareTo(id) < 0;
    }

    private void retire(PeerConnection connection) {
        retired.add(connection);
        // The dialling end closes the connection. If it does not, the other end does.
        transportContext.loop.schedule(connection.dialledHere ? LINGER_MILLIS : 2 * LINGER_MILLIS,
                () -> connection.close("another connection is in use"));
    }

    private void dialUnlessConnected() {
        if (transportContext.stopped || address == null || current != null || dial != null || retry != null) {
            return;
        }
        PeerDial attempt = new PeerDial(transportContext, this, transportContext.self.hello(id, lastLost), address,
                hasJustBroken() ? transportContext.settings.hintMillis() : CONNECT_MILLIS_MAX);
        dial = attempt;
        attempt.start();
    }

    private boolean hasJustBroken() {
        return broken != null
                && transportContext.loop.nowMillis() - brokenAtMillis < transportContext.settings.heartbeatIntervalMillis();
    }

    @Override
    public void established(PeerConnection connection) {
        dial = null;
        refusesCopy = false;
        if (transportContext.peers.selfIsCopy()) {
            connection.close("this node is a copy of another");
            waitAfterRefusal("not taken up: another peer refuses this node, which " + HandshakeRefusal.SECOND_PROCESS.words);
            return;
        }
        HandshakeRefusal refusal = connection.peer.node().equals(id) ? refusalOf(connection) : HandshakeRefusal.OTHER_NODE;
        if (refusal == null) {
            adopt(connection);
        } else {
            connection.close("it is refused: it " + refusal.words);
            waitAfterRefusal("refused: it " + refusal.words);
        }
    }

    /** Handles a connection that was dialled by address alone. */
    void found(PeerConnection connection) {
        HandshakeRefusal refusal = transportContext.peers.selfIsCopy() ? HandshakeRefusal.DIALLED_A_COPY
                : refusalOf(connection);
        if (refusal == null) {
            adopt(connection);
        } else {
            connection.close("it is refused: it " + refusal.words);
        }
    }

    /** Checks what the other end has sent in its handshake. */
    private @Nullable HandshakeRefusal refusalOf(PeerConnection connection) {
        HandshakeRefusal refusal = transportContext.self.refusalOf(connection.peerCluster, connection.peerFeatureLevel,
                connection.peerProcess);
        if (refusal == null && current != null) {
            refusal = current.refusalOf(connection.peer, connection.peerProcess);
        }
        if (refusal != null) {
            transportContext.log.refused(id, refusal);
        }
        return refusal;
    }

    private void notConnected(String why) {
        LOG.debugf("Not connected to node %s: %s", id, why);
        if (!why.equals(reason)) {
            reason = why;
            transportContext.listener.notConnected(id, why);
        }
    }

    private void waitAfterRefusal(String why) {
        notConnected(why);
        backOff();
    }

    @Override
    public void refused(HandshakeRefusal refusal) {
        dial = null;
        refusesCopy = refusal == HandshakeRefusal.SECOND_PROCESS;
        if (current != null) {
            return;
        }
        if (refusal != HandshakeRefusal.ALREADY_CONNECTED) {
            notConnected("it refuses this node, which " + refusal.words);
            transportContext.log.refusedBy(id.value(), refusal);
        }
        backOff();
    }

    @Override
    public void failed(boolean accepted, String why) {
        dial = null;
        refusesCopy = false;
        if (current != null) {
            return;
        }
        notConnected(why);
        ReplicaId lost = broken;
        if (lost != null && !accepted) {
            broken = null;
            transportContext.listener.unreachable(lost);
            if (current == null) {
                backOff();
            }
        } else if (hasJustBroken()) {
            // A process that is being killed may still accept connections: dial again until it is clear.
            waitToDial(PROBE_PAUSE_MILLIS);
        } else {
            backOff();
        }
    }

    @Override
    public void rejected(String why) {
        // A peer that is being stopped may close the connection before it answers.
        if (failures > 1) {
            transportContext.log.rejected(id.value(), why);
        }
        failed(true, why);
    }

    private void backOff() {
        int exponential = BACKOFF_MILLIS_MIN << Math.min(failures, 6);
        failures++;
        int most = Math.min(BACKOFF_MILLIS_MAX, exponential);
        waitToDial(most / 2 + (int) (ThreadLocalRandom.current().nextDouble() * most / 2));
    }

    private void waitToDial(int millis) {
        cancelRetry();
        if (transportContext.stopped || address == null) {
            return;
        }
        retry = transportContext.loop.schedule(millis, () -> {
            retry = null;
            dialUnlessConnected();
        });
    }

    private void stopDialling() {
        cancelRetry();
        if (dial != null) {
            dial.cancel();
            dial = null;
        }
    }

    private void cancelRetry() {
        if (retry != null) {
            retry.cancel();
            retry = null;
        }
    }
}
