package io.quarkiverse.raftconfig.fleet.followers.ports;

import org.jspecify.annotations.Nullable;

/**
 * A connection between a follower and the node that serves it. It carries frames in both directions, in order, and none is
 * lost while it lasts. It ends by itself if the other end is silent, or stops reading.
 */
public interface FeedLink {
    int FRAME_BYTES_MAX = 256 << 10;

    /** Begins to read. Called once for each link; until then nothing is received, and the end of the link is not reported. */
    void listen(Listener listener);

    /**
     * Sends a frame. A full link accepts it too, and keeps it in memory. After the end of the link nothing happens.
     *
     * @param frame 1 to {@link #FRAME_BYTES_MAX} bytes, which must not change any more. The same array can be sent over many
     *        links
     * @throws IllegalArgumentException if it has another length
     */
    void send(byte[] frame);

    /** Whether more than a few frames wait for the other end. {@link Listener#hasRoom} reports when this is over. */
    boolean isFull();

    /**
     * Whether the other end may also serve others: it has the secret of the peers, or the certificate of one. With a follow
     * token it may not. Always true for a link that this node has dialled, and in plain text, which proves nothing.
     */
    boolean mayServe();

    /** False in plain text. */
    default boolean isEncrypted() {
        return true;
    }

    /** The key of its token, as in {@code StoredToken}, if the other end has a token for one application; otherwise null. */
    default @Nullable String tokenKey() {
        return null;
    }

    /**
     * What the other end calls itself in its certificate, for logs; null if there is no such name. Several followers may have
     * the same one, and a holder of the shared token can choose any.
     */
    @Nullable
    String name();

    /** The numeric address of the other end, as this node sees it. */
    String host();

    /** Of a link that this node has dialled: {@code host:port} with the numeric address. Null if it is the dialled one. */
    default @Nullable String address() {
        return null;
    }

    /** Ends the link, after what was sent before. The listener gets no more calls. */
    void close();

    interface Listener {
        /** @param frame is the receiver's own */
        void received(byte[] frame);

        /** The link was full, and is not any more. */
        void hasRoom();

        /**
         * The link has ended, and not by {@link FeedLink#close}. The last call.
         *
         * @param reason in plain words, without an address
         */
        void ended(String reason);
    }
}
