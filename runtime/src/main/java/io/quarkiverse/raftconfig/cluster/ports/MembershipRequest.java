package io.quarkiverse.raftconfig.cluster.ports;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * The complete set of wanted members, by node id: all others are removed. The leader finds out which data directory each node
 * has: that of a member stays the same unless the node has come back with another one, which its handshake shows.
 *
 * @param membershipIndex of the membership from which this was computed: the request is rejected if there is a later one
 */
public record MembershipRequest(long membershipIndex, SortedMap<NodeId, WantedMember> members) {
    public MembershipRequest {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }
}
