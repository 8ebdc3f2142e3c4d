/**
 * The connections between peers: one HTTP/2 connection for each pair, on a port of its own. Start reading at
 * {@link HttpPeerTransport}, which decides which connections there are. {@code PeerConnection} is one of them, {@code PeerDial}
 * and {@code PeerPort} are the two ends of a handshake, {@code FrameReader} and {@code SendQueue} the two ends of a stream.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.wire.http2;

import org.jspecify.annotations.NullMarked;
