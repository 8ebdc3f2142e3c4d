package io.quarkiverse.raftconfig.cluster.follow;

/**
 * How many followers there are in a part of the tree, and the lowest revision among them.
 *
 * @param lowestRevision 0 if one of them has no state of the cluster yet; {@link Long#MAX_VALUE} if there are no followers
 */
public record SubtreeSummary(long followers, long lowestRevision) {
    public static final SubtreeSummary NONE = new SubtreeSummary(0, Long.MAX_VALUE);

    SubtreeSummary and(SubtreeSummary other) {
        return new SubtreeSummary(followers + other.followers, Math.min(lowestRevision, other.lowestRevision));
    }
}
