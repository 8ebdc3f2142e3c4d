package io.quarkiverse.raftconfig.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;

/**
 * When the properties of an export were last written or removed. If the store does not show that, or if they have changed since
 * the export, it is the revision of the export.
 *
 * @param bySource the revisions, by the source of their import. Other writes have the empty source
 */
record LastChanges(Map<String, Long> bySource) {
    /** Enough to get past the proposals and plans after the last change. */
    private static final int REVISIONS_MAX = 20;

    /** @param exported the revision of the export */
    static LastChanges read(CommandContext context, boolean isLocal, @Nullable String prefix, long exported) {
        LastChanges unknown = new LastChanges(Map.of("", exported));
        Json history = context.store().tryToRead(request(context, "revisions", isLocal, prefix).with("limit", REVISIONS_MAX));
        // Only the history shows a removal.
        List<Json> newest = history.list("revisions").stream().filter(it -> !it.list("changes").isEmpty()).limit(1).toList();
        if (history.number("revision", -1) < exported || (newest.isEmpty() && history.has("next"))) {
            return unknown;
        }
        Json stored;
        try {
            stored = context.readPages(request(context, "properties", isLocal, prefix), "properties", Integer.MAX_VALUE);
        } catch (CommandFailure e) {
            return unknown;
        }
        Map<String, Long> bySource = new HashMap<>();
        for (Json revision : newest) {
            Json cause = revision.at("cause");
            bySource.put((cause.has("of") ? cause.at("of") : cause).text("source"), revision.number("revision", exported));
        }
        stored.list("properties")
                .forEach(it -> bySource.merge(it.text("importedFrom"), it.number("revision", exported), Math::max));
        boolean isOfOtherState = stored.number("revision", -1) < exported
                || bySource.values().stream().anyMatch(it -> it > exported);
        return isOfOtherState ? unknown : new LastChanges(bySource);
    }

    private static Request request(CommandContext context, String path, boolean isLocal, @Nullable String prefix) {
        return context.request("GET", path).with("prefix", prefix).with("consistency", isLocal ? "local" : null);
    }

    /** 0 if there is none. */
    long revision() {
        return bySource.values().stream().max(Long::compare).orElse(0L);
    }

    /** As {@link #revision}, without the imports of {@code source}, which are never drift for its file. */
    long revisionExcept(String source) {
        return bySource.entrySet().stream().filter(it -> !it.getKey().equals(source)).mapToLong(Map.Entry::getValue).max()
                .orElse(0);
    }
}
