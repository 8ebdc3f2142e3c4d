package io.quarkiverse.raftconfig.api.cluster;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/**
 * The response of {@code GET /status}.
 *
 * @param age null on a member
 */
public record StatusView(
        String nodeId,
        @EvenNull @Nullable String clusterId,
        String storageId,
        String role,
        long term,
        @EvenNull @Nullable String leader,
        long commitIndex,
        long lastApplied,
        long lastLogIndex,
        long snapshotIndex,
        long revision,
        String version,
        int featureLevel,
        int newestFeatureLevel,
        String schema,
        long restartPending,
        boolean caughtUp,
        long reachableVoters,
        boolean stopping,
        @EvenNull @Nullable String degraded,
        @EvenNull @Nullable String wayOut,
        String place,
        @EvenNull @Nullable String waitingFor,
        List<String> stale,
        List<String> missingSettings,
        @Nullable String startupValues,
        @Nullable String storeName,
        @IfAny boolean webhooks,
        Application application,
        Membership membership,
        Membership committedMembership,
        boolean changingMembership,
        Disk disk,
        Secrets secrets,
        @Inline @Nullable Age age,
        Followers followers,
        long peersInPlainText,
        List<Peer> peers) {

    public record Application(String name, @EvenNull @Nullable String color, List<String> profiles, @IfAny boolean embedded) {

        /** A node of the previous release has no {@code embedded}. Its store counts as embedded if it has no name. */
        public boolean embedsStore() {
            return embedded || (!name.isEmpty() && !profiles.contains(name));
        }
    }

    public record Membership(
            long index,
            boolean joint,
            List<Replica> voters,
            List<Replica> oldVoters,
            List<Replica> learners) {
    }

    public record Replica(String id, String storageId, @EvenNull @Nullable String address) {
    }

    public record Disk(
            long logBytes,
            long logBytesMax,
            long stateBytes,
            long stateBytesMax,
            @EvenNull @Nullable Long freeBytes) {
    }

    public record Secrets(
            @EvenNull @Nullable String key,
            long unprotected,
            List<String> missingKeys,
            @EvenNull @Nullable String problem,
            @IfAny List<String> readablePasswords) {
    }

    public record Age(@EvenNull @Nullable Long ageMillis) {
    }

    public record Followers(long count, @EvenNull @Nullable Long lowestRevision, long restartPending) {
    }

    public record Peer(
            String id,
            @EvenNull @Nullable String storageId,
            boolean connected,
            @EvenNull @Nullable Boolean encrypted,
            @EvenNull @Nullable String problem,
            @Inline ProgressView progress) {
    }
}
