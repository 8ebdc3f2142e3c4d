package io.quarkiverse.raftconfig.rest.stream;

import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.RevisionView;
import io.quarkiverse.raftconfig.api.properties.WatchEvents;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.secrets.HiddenValues;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.vertx.core.buffer.Buffer;

/**
 * Encodes server-sent events (HTML standard). A hundred watches must not encode the same text a hundred times,
 * so a small event is cached for a while, and so is each element of a large one. Thread-safe.
 */
final class EventEncoder {
    private static final long CACHE_BYTES_MAX = 4 << 20;
    private static final long ENTRY_BYTES = 300;
    /** Each connection keeps a copy of what its client has not read yet, so a larger change is encoded in parts. */
    private static final long SHARED_BYTES_MAX = 128 << 10;

    private final Supplier<HiddenValues> hidden;
    private final Map<String, Buffer> cache = new LinkedHashMap<>();
    private long bytes;

    EventEncoder(Supplier<HiddenValues> hidden) {
        this.hidden = hidden;
    }

    /**
     * The event for a revision, in one part or in several. The parts may be shared, so they must not be changed.
     *
     * @param revision with changes to names with the prefix of {@code selection} only
     */
    Iterator<Buffer> change(Revision revision, Cause cause, PropertySelection selection) {
        List<PropertyChange> selected = !selection.isFiltered() ? revision.changes()
                : revision.changes().stream().filter(it -> selection.has(it.name())).toList();
        if (selected.size() < revision.changes().size() || isLarge(selected)) {
            Set<String> revealed = cause.revealed();
            return new Parts<>(opening(revision.revision(), "change", view(revision, cause, List.of())), selected.iterator(),
                    it -> element("change" + masks(List.of(it)), revision.revision(), it.name(),
                            () -> PropertyViews.change(it, hidden.get(), revealed.contains(it.name()))));
        }
        return List.of(cached("event" + masks(selected) + " " + revision.revision() + " " + selection.prefix(),
                () -> event(Long.toString(revision.revision()), "change",
                        view(revision, cause, PropertyViews.changes(revision, cause, hidden.get())))))
                .iterator();
    }

    private static RevisionView view(Revision revision, Cause cause, List<ChangeView> changes) {
        return new RevisionView(PropertyViews.head(revision, cause), changes, false, null, List.of());
    }

    /** The event up to the first element of the list with which its data ends. That list is empty in {@code data}. */
    private static Buffer opening(long revision, String type, Record data) {
        byte[] json = Json.bytes(data);
        return head(Long.toString(revision), type).appendBytes(json, 0, json.length - "]}".length());
    }

    /** A part of the key in the cache, because a value that was sent to one watch may be hidden from a later one. */
    private String masks(List<PropertyChange> changes) {
        return changes.stream().map(it -> mask(it.before()) + mask(it.after())).collect(Collectors.joining());
    }

    private String mask(@Nullable Property property) {
        return hidden.get().include(property) ? "-" : "+";
    }

    private boolean isLarge(List<PropertyChange> changes) {
        long bytes = 0;
        for (Iterator<PropertyChange> left = changes.iterator(); left.hasNext() && bytes <= SHARED_BYTES_MAX;) {
            bytes += PropertyViews.sizeBytes(List.of(left.next()), hidden.get());
        }
        return bytes > SHARED_BYTES_MAX;
    }

    /** An element of a list, with the comma before it. */
    private Buffer element(String kind, long revision, String name, Supplier<Record> view) {
        return cached(kind + " " + revision + " " + name, () -> {
            byte[] json = Json.bytes(view.get());
            return Buffer.buffer(1 + json.length).appendByte((byte) ',').appendBytes(json);
        });
    }

    private Buffer cached(String key, Supplier<Buffer> encode) {
        synchronized (cache) {
            Buffer cached = cache.get(key);
            if (cached != null) {
                return cached;
            }
        }
        Buffer encoded = encode.get();
        synchronized (cache) {
            if (cache.putIfAbsent(key, encoded) == null) {
                bytes += ENTRY_BYTES + encoded.length();
            }
            for (Iterator<Buffer> oldest = cache.values().iterator(); bytes > CACHE_BYTES_MAX; oldest.remove()) {
                bytes -= ENTRY_BYTES + oldest.next().length();
            }
        }
        return encoded;
    }

    static Buffer bookmark(long revision) {
        return event(Long.toString(revision), "bookmark", new WatchEvents.Bookmark(revision));
    }

    /** The empty id clears the last id of a browser, so that it starts with a snapshot when it reconnects. */
    static Buffer reset(long oldestRevision) {
        return event("", "reset", new WatchEvents.Reset(oldestRevision));
    }

    private static Buffer event(String id, String type, Record data) {
        return head(id, type).appendBytes(Json.bytes(data)).appendString("\n\n");
    }

    /** The data must follow in one line. JSON has line breaks only in strings, where they are escaped. */
    private static Buffer head(String id, String type) {
        return Buffer.buffer(("id: " + id + "\nevent: " + type + "\ndata: ").getBytes(StandardCharsets.UTF_8));
    }

    /** @param clusterId empty if unknown */
    Iterator<Buffer> snapshot(ConfigSnapshot snapshot, ClientVisibleState state, PropertySelection selection,
            String clusterId) {
        return new Parts<>(
                opening(snapshot.revision(), "snapshot",
                        new WatchEvents.Snapshot(snapshot.revision(), clusterId.isEmpty() ? null : clusterId, List.of())),
                snapshot.properties().values().stream().filter(it -> selection.has(it.name())).iterator(),
                it -> element("property" + mask(it), it.revision(), it.name(),
                        () -> PropertyViews.stored(it, state, hidden.get())));
    }

    /** Encodes an event that ends with a list. It may be larger than the write queue of a connection should be. */
    private static final class Parts<T> implements Iterator<Buffer> {
        private static final int PART_BYTES = 32 << 10;

        private final Iterator<T> left;
        private final Function<T, Buffer> encode;
        private Buffer part;
        private boolean isFirst = true;
        private boolean ended;

        /**
         * @param beginning the event up to the first element of its list
         * @param encode returns an element with the comma before it
         */
        Parts(Buffer beginning, Iterator<T> elements, Function<T, Buffer> encode) {
            this.part = beginning;
            this.left = elements;
            this.encode = encode;
        }

        @Override
        public boolean hasNext() {
            return !ended;
        }

        @Override
        public Buffer next() {
            Buffer now = part;
            while (left.hasNext() && now.length() < PART_BYTES) {
                Buffer element = encode.apply(left.next());
                if (now.length() == 0 && element.length() >= PART_BYTES) {
                    // Returns the cached buffer itself, because a copy for each watch would keep the garbage collector busy.
                    return element;
                }
                now.appendBuffer(isFirst ? element.slice(1, element.length()) : element);
                isFirst = false;
            }
            ended = !left.hasNext();
            part = Buffer.buffer();
            return ended ? now.appendString("]}\n\n") : now;
        }
    }
}
