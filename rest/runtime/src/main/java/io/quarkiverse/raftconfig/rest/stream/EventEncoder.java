package io.quarkiverse.raftconfig.rest.stream;

import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.vertx.core.buffer.Buffer;

/**
 * Encodes server-sent events (HTML standard). All watches of a prefix share the encoded form of a change, which is cached for
 * a while. Thread-safe.
 */
final class EventEncoder {
    private static final long CACHE_BYTES_MAX = 4 << 20;

    private final NameRules rules;
    private final Map<Cached, Buffer> changes = new LinkedHashMap<>();
    private long bytes;

    private record Cached(long revision, String prefix) {
    }

    EventEncoder(NameRules rules) {
        this.rules = rules;
    }

    /**
     * @param revision with changes to names with the prefix of {@code selection} only
     * @return shared, so it must not be changed
     */
    Buffer change(Revision revision, PropertySelection selection) {
        List<PropertyChange> selected = !selection.isFiltered() ? revision.changes()
                : revision.changes().stream().filter(it -> selection.has(it.name())).toList();
        if (selected.size() < revision.changes().size()) {
            return change(new Revision(revision.revision(), revision.by(), revision.at(), revision.comment(), selected));
        }
        Cached key = new Cached(revision.revision(), selection.prefix());
        synchronized (changes) {
            Buffer cached = changes.get(key);
            if (cached != null) {
                return cached;
            }
        }
        Buffer event = change(revision);
        cache(key, event);
        return event;
    }

    private Buffer change(Revision revision) {
        return event(Long.toString(revision.revision()), "change", PropertyViews.revision(revision, rules));
    }

    private void cache(Cached key, Buffer event) {
        synchronized (changes) {
            if (changes.putIfAbsent(key, event) == null) {
                bytes += event.length();
            }
            Iterator<Buffer> oldest = changes.values().iterator();
            // The newest stays, whatever its size, because other watches are about to need it.
            while (bytes > CACHE_BYTES_MAX && changes.size() > 1) {
                bytes -= oldest.next().length();
                oldest.remove();
            }
        }
    }

    static Buffer bookmark(long revision) {
        return event(Long.toString(revision), "bookmark", Json.object().put("revision", revision));
    }

    /** The empty id clears the last id of a browser, so that it starts with a snapshot when it reconnects. */
    static Buffer reset(long oldestRevision) {
        return event("", "reset", Json.object().put("oldestRevision", oldestRevision));
    }

    private static Buffer event(String id, String type, ObjectNode data) {
        return head(id, type).appendBytes(Json.bytes(data)).appendString("\n\n");
    }

    /** The data must follow in one line. JSON has line breaks only in strings, where they are escaped. */
    private static Buffer head(String id, String type) {
        return Buffer.buffer(("id: " + id + "\nevent: " + type + "\ndata: ").getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes a snapshot in parts, because it may be larger than the write queue of a connection should be. */
    static final class WholeState {
        private static final int PART_BYTES = 32 << 10;

        private final NameRules rules;
        private final Iterator<Property> left;
        private Buffer part;
        private String separator = "";
        private boolean ended;

        /** @param clusterId empty if unknown */
        WholeState(ConfigSnapshot state, PropertySelection selection, String clusterId, NameRules rules) {
            String revision = Long.toString(state.revision());
            this.rules = rules;
            this.left = state.properties().values().stream().filter(it -> selection.has(it.name())).iterator();
            this.part = head(revision, "snapshot").appendString("{\"revision\":" + revision + ",\"clusterId\":"
                    + (clusterId.isEmpty() ? "null" : "\"" + clusterId + "\"") + ",\"properties\":[");
        }

        /** Null after the last part. */
        @Nullable
        Buffer next() {
            if (ended) {
                return null;
            }
            Buffer now = part;
            while (left.hasNext() && now.length() < PART_BYTES) {
                now.appendString(separator).appendBytes(Json.bytes(PropertyViews.property(left.next(), rules)));
                separator = ",";
            }
            if (!left.hasNext()) {
                ended = true;
                return now.appendString("]}\n\n");
            }
            part = Buffer.buffer();
            return now;
        }
    }
}
