/**
 * The ports of a node: what it is given ({@link io.quarkiverse.raftconfig.cluster.ports.Loop},
 * {@link io.quarkiverse.raftconfig.cluster.ports.Lanes}, {@link io.quarkiverse.raftconfig.cluster.ports.RaftStore},
 * {@link io.quarkiverse.raftconfig.cluster.ports.PeerTransport} and its settings), what it shows
 * ({@link io.quarkiverse.raftconfig.cluster.ports.NodeStatus}, {@link io.quarkiverse.raftconfig.cluster.ports.NodeListener}),
 * and the types
 * that pass through them.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.ports;

import org.jspecify.annotations.NullMarked;
