package io.quarkiverse.raftconfig.api.cluster;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.Inline;

/**
 * The response of {@code GET /members}.
 *
 * @param progress only in the response to a change that is not done yet
 */
public record MembersView(
        @Inline Membership latest,
        boolean changing,
        Membership committed,
        @Nullable String progress) {

    public record Membership(long index, boolean joint, List<Member> members) {
    }

    public record Member(
            String id,
            String storageId,
            @EvenNull @Nullable String address,
            boolean voter,
            @Nullable Boolean oldVoter,
            @Nullable Boolean connected,
            @Inline @Nullable ProgressView progress) {
    }
}
