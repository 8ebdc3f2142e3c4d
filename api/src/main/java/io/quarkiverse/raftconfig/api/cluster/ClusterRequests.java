package io.quarkiverse.raftconfig.api.cluster;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** The bodies of the operations on a cluster. */
public interface ClusterRequests {

    record Members(List<Member> members) {
    }

    record Member(@Nullable String address, String id, @Nullable Boolean voter) {
    }

    /** Also the response. */
    record Transfer(String to) {
    }

    record Snapshot(String nodeId) {
    }

    record FeatureLevel(int level) {
    }
}
