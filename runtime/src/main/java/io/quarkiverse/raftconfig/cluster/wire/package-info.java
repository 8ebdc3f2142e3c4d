/**
 * The connections between peers: one HTTP/2 connection for each pair, on a port of its own. Start reading at
 * {@link HttpPeerTransport}, which decides which connections there are. {@code PeerConnection} is one of them, {@code PeerDial}
 * and {@code PeerPort} are the two ends of a handshake, {@code FrameReader} and {@code SendQueue} the two ends of a stream.
 * Everything runs on the one thread of {@link VertxLoop}, together with the node, so nothing here is synchronized and
 * nothing may block.
 * <p>
 * Followers have another port, protocol and loop: see {@link TcpFeedTransport}. {@code docs/formats.md} describes the bytes.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.wire;

import org.jspecify.annotations.NullMarked;
