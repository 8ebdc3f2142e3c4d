/**
 * Requests on their way to the leader, and at the leader: start reading at
 * {@link io.quarkiverse.raftconfig.cluster.node.request.NodeRequests}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node.request;

import org.jspecify.annotations.NullMarked;
