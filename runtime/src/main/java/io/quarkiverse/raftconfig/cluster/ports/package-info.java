/**
 * The ports of a node: what it is given ({@link NodeEventLoop}, {@link NodeExecutors}, {@link RaftStore}, {@link PeerTransport}
 * and its settings), what it shows ({@link NodeStatus}, {@link NodeListener}), and the types that pass through them.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.ports;

import org.jspecify.annotations.NullMarked;
