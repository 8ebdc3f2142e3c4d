package io.quarkiverse.raftconfig.cluster.ports;

/** What the latest membership that a node knows says about the node itself. */
public enum MembershipStatus {
    /** It belongs to no cluster. */
    BLANK,
    VOTER,
    LEARNER,
    /** The cluster has removed it. */
    REMOVED,
    /** The cluster has a node with the same id and another data directory. */
    REPLACED
}
