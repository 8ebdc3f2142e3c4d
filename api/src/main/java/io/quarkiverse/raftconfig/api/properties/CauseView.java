package io.quarkiverse.raftconfig.api.properties;

import org.jspecify.annotations.Nullable;

/** The operation that has made a revision. */
public record CauseView(
        String kind,
        @Nullable Long revision,
        @Nullable String source,
        @Nullable String commit,
        @Nullable Long count,
        @Nullable String application,
        @Nullable String proposer,
        @Nullable String reason,
        @Nullable String accepted,
        @Nullable CauseView of) {
}
