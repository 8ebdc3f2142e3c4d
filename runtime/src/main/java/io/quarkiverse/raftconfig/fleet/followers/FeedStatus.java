package io.quarkiverse.raftconfig.fleet.followers;

import java.util.List;

import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;

/**
 * What a node shows to its application and to its followers.
 *
 * @param confirmedAtMillis when {@code state} was last known to be the current one. A member that has applied all that it
 *        knows to be committed, and hears from a leader, says: now
 * @param path as in {@link FeedFrame.Alive}: empty for a member
 * @param formerClusters as in {@link FeedFrame.Alive}
 * @param leadership as the member at the end of the path knows it
 */
public record FeedStatus(ClusterId cluster, PublishedState state, long confirmedAtMillis, List<Long> path,
        List<ClusterId> formerClusters, Leadership leadership) {
    public FeedStatus {
        path = List.copyOf(path);
        formerClusters = List.copyOf(formerClusters);
    }

    /** Of a node without a way to a member. */
    public FeedStatus(ClusterId cluster, PublishedState state, long confirmedAtMillis, List<Long> path,
            List<ClusterId> formerClusters) {
        this(cluster, state, confirmedAtMillis, path, formerClusters, Leadership.UNKNOWN);
    }

    public boolean has(ClusterRevision clusterRevision) {
        return cluster.equals(clusterRevision.cluster()) && state.revision() >= clusterRevision.revision();
    }
}
