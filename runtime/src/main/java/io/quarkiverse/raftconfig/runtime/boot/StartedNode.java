package io.quarkiverse.raftconfig.runtime.boot;

import io.quarkiverse.raftconfig.cluster.node.Node;

/**
 * A node that has just been started, for the steps of the start that depend on its role.
 *
 * @param embedded the same node, with its threads and data directory
 */
record StartedNode<N extends Node>(N node, EmbeddedNode embedded) {
}
