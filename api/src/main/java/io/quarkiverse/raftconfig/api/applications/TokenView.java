package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** What the store keeps of a token. */
public record TokenView(
        String id,
        String application,
        List<String> profiles,
        boolean readsSharedSecrets,
        long revision,
        String by,
        String at,
        @Nullable String comment) {
}
