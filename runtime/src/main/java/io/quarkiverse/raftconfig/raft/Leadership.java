package io.quarkiverse.raftconfig.raft;

import org.jspecify.annotations.Nullable;

/**
 * What a member knows about the leader and the voters. Health checks show it, also on the nodes that follow this member.
 *
 * @param leader null if none is known
 * @param voters of both halves while the membership is joint
 * @param reachableVoters those that the member is connected to, itself included
 */
public record Leadership(@Nullable NodeId leader, long term, int voters, int reachableVoters) {
    public static final Leadership UNKNOWN = new Leadership(null, 0, 0, 0);
}
