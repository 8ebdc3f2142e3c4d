package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.Page;
import io.quarkiverse.raftconfig.api.json.IfAny;

/** The response of {@code GET /revisions}. */
public record RevisionPage(
        long revision,
        long oldestRevision,
        List<RevisionView> revisions,
        @IfAny List<Long> tried,
        @Nullable String next) implements Page<RevisionView> {

    @Override
    public List<RevisionView> entries() {
        return revisions;
    }
}
