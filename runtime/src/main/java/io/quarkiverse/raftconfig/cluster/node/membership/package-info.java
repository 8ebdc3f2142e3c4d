/**
 * The members of the cluster: {@link io.quarkiverse.raftconfig.cluster.node.membership.FoundingHost} founds a cluster, and
 * {@link io.quarkiverse.raftconfig.cluster.node.membership.NodeMembership} does the rest.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node.membership;

import org.jspecify.annotations.NullMarked;
