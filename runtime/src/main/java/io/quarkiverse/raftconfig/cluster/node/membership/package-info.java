/**
 * The members of the cluster: {@link FoundingHost} founds a cluster, and {@link NodeMembership} does the rest.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node.membership;

import org.jspecify.annotations.NullMarked;
