/**
 * The status of nodes, and operations on the cluster and its members. Start at {@link MembershipOperations} and
 * {@link StatusReads}.
 */
@NullMarked
package io.quarkiverse.raftconfig.rest.cluster;

import org.jspecify.annotations.NullMarked;
