package io.quarkiverse.raftconfig.api.cluster;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;

/** How much of the log a member has. Only the leader knows that. */
public record ProgressView(
        @EvenNull @Nullable Long matchIndex,
        @EvenNull @Nullable Long lag,
        @EvenNull @Nullable CatchUp catchUp) {

    public record CatchUp(long round, long entriesBehind) {
    }
}
