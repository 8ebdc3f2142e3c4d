package io.quarkiverse.raftconfig.cluster.wire;

import io.quarkiverse.raftconfig.cluster.TimeLimits;

/**
 * The settings of the connections between nodes.
 *
 * @param host the address to listen on
 * @param port the port to listen on; 0 for a free one
 * @param heartbeatIntervalMillis of the algorithm: a peer is reported as unreachable if its connection broke and it does not
 *        accept TCP within a fifth of this time
 * @param handshakeMillisMax how long a new connection may take to identify itself
 * @param silenceMillisMax after this time, a silent peer counts as dead and its connection is closed
 * @param waitingBytesMax how many bytes may wait for a slow peer, besides one message
 * @param strangersMax how many unidentified connections may be open, and how many connected nodes may be non-members
 */
public record WireSettings(String host, int port, int heartbeatIntervalMillis, int handshakeMillisMax, int silenceMillisMax,
        long waitingBytesMax, int strangersMax) {

    /**
     * With measured values for everything that is not a setting of the operator.
     *
     * @param electionTimeoutMillis how long a leader may be silent: a connection needs no longer limit
     */
    public static WireSettings of(String host, int port, int heartbeatIntervalMillis, int electionTimeoutMillis,
            TimeLimits limits) {
        return new WireSettings(host, port, heartbeatIntervalMillis, limits.handshakeMillis(),
                limits.peerSilenceMillis(electionTimeoutMillis), 8 << 20, 256);
    }

    public int hintMillis() {
        return Math.max(1, heartbeatIntervalMillis / 5);
    }

    /** The shortest time between two checks of the connections: less than between two heartbeats of an idle leader. */
    public int checkMillisMin() {
        return Math.max(1, silenceMillisMax / 5);
    }

    /** The longest time between two checks: more than between two heartbeats. */
    public int checkMillisMax() {
        return Math.max(1, silenceMillisMax / 3);
    }
}
