package io.quarkiverse.raftconfig.api.cluster;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;

/** The responses to the operations on a cluster. */
public interface ClusterResults {

    record MembersChanged(long index, List<Member> members) {
    }

    record Member(String id, @EvenNull @Nullable String address, boolean voter) {
    }

    record SnapshotTaken(String nodeId, long snapshotIndex, long snapshotTerm) {
    }

    record FeatureLevelRaised(int featureLevel) {
    }

    record SecretsEncrypted(long encrypted, long revision) {
    }
}
