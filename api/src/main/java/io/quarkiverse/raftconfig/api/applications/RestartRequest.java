package io.quarkiverse.raftconfig.api.applications;

import org.jspecify.annotations.Nullable;

/** The body of {@code POST /restarts}. */
public record RestartRequest(
        boolean acceptDowntime,
        @Nullable String deadline,
        @Nullable String next,
        @Nullable Long revision) {
}
