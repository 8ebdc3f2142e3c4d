package io.quarkiverse.raftconfig.api.writes;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.Inline;

/** A change by others that an import would overwrite. */
public record DriftView(
        String name,
        String kind,
        @Inline @Nullable Author author,
        @Inline @Nullable Deployment deployment) {

    public record Author(long revision, String by, String at, @EvenNull @Nullable String comment) {
    }

    public record Deployment(String application, String source) {
    }
}
