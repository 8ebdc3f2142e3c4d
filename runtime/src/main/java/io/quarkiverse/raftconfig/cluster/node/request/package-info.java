/**
 * Requests on their way to the leader, and at the leader: start reading at
 * {@link NodeRequests}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node.request;

import org.jspecify.annotations.NullMarked;
