package io.quarkiverse.raftconfig.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.CauseView;
import io.quarkiverse.raftconfig.api.properties.PropertyPage;
import io.quarkiverse.raftconfig.api.properties.RevisionPage;
import io.quarkiverse.raftconfig.api.properties.RevisionView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;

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
        RevisionPage history = context.store()
                .tryToRead(request(context, "revisions", isLocal, prefix).with("limit", REVISIONS_MAX), RevisionPage.class);
        if (history == null || history.revision() < exported) {
            return unknown;
        }
        // Only the history shows a removal.
        List<RevisionView> newest = history.revisions().stream().filter(it -> !it.changes().isEmpty()).limit(1).toList();
        if (newest.isEmpty() && history.next() != null) {
            return unknown;
        }
        PropertyPage stored;
        try {
            stored = context.readPages(request(context, "properties", isLocal, prefix), PropertyPage.class, Integer.MAX_VALUE)
                    .value();
        } catch (CommandFailure e) {
            return unknown;
        }
        Map<String, Long> bySource = new HashMap<>();
        for (RevisionView revision : newest) {
            CauseView cause = revision.head().cause();
            bySource.put(ValueFormat.orEmpty(Objects.requireNonNullElse(cause.of(), cause).source()),
                    revision.head().revision());
        }
        stored.properties().forEach(it -> bySource.merge(it.importedFrom(), it.revision(), Math::max));
        boolean isOfOtherState = stored.revision() < exported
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
