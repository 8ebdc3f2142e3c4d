package io.quarkiverse.raftconfig.cluster.wire.http2;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;

/**
 * Closes the connections of peers that are silent or no longer trusted. Runs on the loop.
 * <p>
 * TCP alone would not notice a dead host for minutes. So each end sends something several times in the period after which it
 * counts as dead. Heartbeats and their responses are enough for that. An end that has sent nothing since the last check sends a
 * ping. It does so even if it hears the peer: its answers to pings would have to wait behind everything that the peer sends.
 * <p>
 * Messages that arrive trigger the checks. So the timer wakes an idle node only while there is no leader.
 */
final class ConnectionMonitor {
    /** Time for a peer to reconnect before the next rejected connection is closed. */
    private static final int RENEWAL_PAUSE_MILLIS = 1000;
    /** The time between two pings that measure the round trip, if there are metrics. */
    private static final int MEASUREMENT_PAUSE_MILLIS = 5000;

    private final TransportContext transportContext;
    private final WorkTimeMetrics times;
    private long checkedAtMillis;
    private NodeEventLoop.@Nullable Timer nextCheck;
    /** Set while connections are closed because of their certificates. */
    private NodeEventLoop.@Nullable Timer renewal;

    ConnectionMonitor(TransportContext transportContext, WorkTimeMetrics times) {
        this.transportContext = transportContext;
        this.times = times;
        this.checkedAtMillis = transportContext.loop.nowMillis();
        this.nextCheck = transportContext.loop.schedule(transportContext.settings.checkMillisMax(), this::check);
    }

    /** To be called when a message of a peer has been handled. */
    void received() {
        if (nextCheck != null
                && transportContext.loop.nowMillis() - checkedAtMillis >= transportContext.settings.checkMillisMin()) {
            nextCheck.cancel();
            check();
        }
    }

    void stop() {
        if (nextCheck != null) {
            nextCheck.cancel();
            nextCheck = null;
        }
        if (renewal != null) {
            renewal.cancel();
        }
    }

    private void check() {
        long now = transportContext.loop.nowMillis();
        // After a pause of this process all peers seem silent: what they sent has not been read yet.
        boolean late = now - checkedAtMillis > transportContext.settings.silenceMillisMax() / 2;
        checkedAtMillis = now;
        nextCheck = transportContext.loop.schedule(transportContext.settings.checkMillisMax(), this::check);
        for (PeerConnection connection : transportContext.peers.connections()) {
            long silentMillis = now - connection.receivedAtMillis();
            if (silentMillis >= transportContext.settings.silenceMillisMax() && !late) {
                connection.close("nothing was heard of it for " + silentMillis + " ms");
            } else {
                pingIfDue(connection, now);
            }
            if (connection.waitingBytes() == 0) {
                transportContext.log.hasCaughtUp(connection);
            }
        }
    }

    private void pingIfDue(PeerConnection connection, long now) {
        long begun = times.begin();
        boolean isMeasurementDue = begun != 0 && now - connection.pingedAtMillis() >= MEASUREMENT_PAUSE_MILLIS;
        if (connection.hasBeenQuiet() || isMeasurementDue) {
            connection.ping(() -> times.end(WorkTimeMetrics.Work.ROUND_TRIP, connection.peer.node().value(), begun));
        }
    }

    /** See {@link HttpPeerTransport#certificatesChanged}. */
    void certificatesChanged() {
        if (renewal == null) {
            closeNextRejected();
        }
    }

    private void closeNextRejected() {
        renewal = null;
        for (PeerConnection connection : transportContext.peers.connections()) {
            String problem = transportContext.problem(connection.certificates, connection.peer.node());
            if (problem != null) {
                renewal = transportContext.loop.schedule(RENEWAL_PAUSE_MILLIS, this::closeNextRejected);
                connection.close(problem);
                return;
            }
        }
    }
}
