package io.quarkiverse.raftconfig.writes;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * What somebody else has done to a property that an import from an {@link ImportSource} would change.
 *
 * @param author null if the kind is {@link Kind#UNKNOWN}
 */
public record ImportDrift(String name, Kind kind, @Nullable Author author) {

    public enum Kind {
        WRITTEN,
        REMOVED,
        /** It has a temporary value, or a change that begins later. The import would cancel the plan. */
        PLANNED,
        /** It is new in the file, or it was removed in a revision that the history no longer has. */
        UNKNOWN
    }

    /**
     * Who has done it, and why.
     *
     * @param at for a plan, when it is due
     */
    public record Author(long revision, String by, Instant at, @Nullable String comment) {
    }

    boolean isAbsent() {
        return kind == Kind.REMOVED || kind == Kind.UNKNOWN;
    }
}
