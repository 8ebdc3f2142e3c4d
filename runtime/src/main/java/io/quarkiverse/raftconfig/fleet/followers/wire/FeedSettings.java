package io.quarkiverse.raftconfig.fleet.followers.wire;

import io.quarkiverse.raftconfig.cluster.TimeLimits;

/**
 * The settings of the links between followers and the nodes that serve them.
 *
 * @param host the address to listen on
 * @param port the port to listen on; 0 for a free one
 * @param linksMax how many links the port may have at once
 * @param strangersMax how many connections to the port may be open that have not identified themselves
 * @param handshakeMillisMax how long a new connection may take to identify itself
 * @param silenceMillisMax after this time, a link is closed whose other end is silent or reads nothing
 */
public record FeedSettings(String host, int port, int linksMax, int strangersMax, int handshakeMillisMax,
        int silenceMillisMax) {

    /** So many more may connect, to be referred to another node. */
    private static final int REFERRED_MAX = 256;
    /** More than the protocol ever keeps for each follower that a node may serve, with standby links and reserves. */
    private static final int LINKS_PER_FOLLOWER = 5;
    /** A connection that waits for its handshake costs only its socket and its first bytes. */
    private static final int STRANGERS_MAX = 4_096;

    /**
     * With measured values for everything that is not a setting of the operator.
     *
     * @param followersMax how many followers this node serves
     */
    public static FeedSettings of(String host, int port, int followersMax, TimeLimits limits) {
        return new FeedSettings(host, port, LINKS_PER_FOLLOWER * followersMax + REFERRED_MAX, STRANGERS_MAX,
                limits.handshakeMillis(), 30_000);
    }
}
