package io.quarkiverse.raftconfig.fleet.followers;

import io.quarkiverse.raftconfig.raft.ClusterId;

/** A revision of one cluster. After a recovery or a restore, another cluster may have the same revision with other content. */
public record ClusterRevision(ClusterId cluster, long revision) {
}
