package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/** The response of {@code GET /applications/{application}/tokens}. */
public record TokenList(long revision, List<Entry> tokens, List<String> missingMembers) {

    /**
     * A token and its holders.
     *
     * @param inUse null if that is not known
     */
    public record Entry(
            @Inline TokenView token,
            long instances,
            @Nullable Boolean inUse,
            @IfAny boolean invalid,
            @IfAny boolean ofEarlierSecret) {
    }
}
