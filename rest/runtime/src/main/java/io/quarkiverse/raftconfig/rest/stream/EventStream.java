package io.quarkiverse.raftconfig.rest.stream;

import java.util.Collections;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.compat.HttpInternals;
import io.quarkiverse.raftconfig.rest.http.StreamIntervals;
import io.quarkiverse.raftconfig.writes.client.WatchCursor;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/**
 * Writes the events of a watch to one client, on the event loop of the connection. It reads the next event only when the write
 * queue of the connection has room, so a slow client uses no more memory than this queue. The stream ends when the watch or
 * the client's token ends. If the queue stays full for too long, the connection is closed.
 */
final class EventStream {
    /** Available events are written together, up to about this size. */
    private static final int BATCH_BYTES = 32 << 10;
    /** Afterwards, other tasks on this event loop can run. */
    private static final int BYTES_AT_ONCE = 2 * BATCH_BYTES;

    private final RoutingContext request;
    private final HttpServerResponse response;
    private final Context context;
    private final WatchCursor watch;
    private final PropertySelection selection;
    private final EventEncoder encoder;

    private final StreamIntervals intervals;
    private final long expiresAtSeconds;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    /** The rest of the event that is being written. */
    private Iterator<Buffer> parts = Collections.emptyIterator();
    private boolean isSnapshot;
    private long timer = -1;
    private long expiry = -1;
    private long hadRoomNanos = System.nanoTime();

    /** @param expiresAtSeconds when the credentials expire, in seconds since 1970, or {@link Long#MAX_VALUE} */
    EventStream(RoutingContext request, Context context, WatchCursor watch, PropertySelection selection, EventEncoder encoder,
            StreamIntervals intervals,
            long expiresAtSeconds) {
        this.request = request;
        this.response = request.response();
        this.context = context;
        this.watch = watch;
        this.selection = selection;
        this.encoder = encoder;
        this.intervals = intervals;
        this.expiresAtSeconds = expiresAtSeconds;
    }

    /** Starts the response. Completes at the end of the stream, and never fails; the caller must then end the response. */
    CompletionStage<Void> begin() {
        if (end.isDone()) {
            return end;
        }
        watch.whenMore(this::wake);
        timer = context.owner().setPeriodic(intervals.bookmark().toMillis(), id -> safely(this::sendBookmark));
        if (expiresAtSeconds != Long.MAX_VALUE) {
            long leftMillis = expiresAtSeconds * 1000 - System.currentTimeMillis();
            expiry = context.owner().setTimer(Math.max(1, leftMillis), id -> closed());
        }
        response.setChunked(true).drainHandler(drained -> safely(this::write));
        response.write(Buffer.buffer());
        safely(this::write);
        return end;
    }

    /** Call this when the connection ends. */
    void closed() {
        watch.close();
        if (timer >= 0) {
            context.owner().cancelTimer(timer);
            context.owner().cancelTimer(expiry);
        }
        end.complete(null);
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            context.runOnContext(awake -> {
                woken.set(false);
                safely(this::write);
            });
        }
    }

    /** Logs errors, because Vert.x would only pass them to its own handler. */
    private void safely(Runnable step) {
        if (end.isDone()) {
            return;
        }
        try {
            step.run();
        } catch (RuntimeException e) {
            RaftConfigLog.LOG.requestFailed(e);
            closeConnection();
        }
    }

    private void write() {
        int written = 0;
        while (hasRoom()) {
            if (written >= BYTES_AT_ONCE) {
                wake();
                return;
            }
            Buffer next = nextBatch();
            if (next == null) {
                if (watch.hasEnded()) {
                    closed();
                }
                return;
            }
            written += next.length();
            response.write(next);
        }
    }

    private boolean hasRoom() {
        if (response.writeQueueFull()) {
            return false;
        }
        hadRoomNanos = System.nanoTime();
        return true;
    }

    private @Nullable Buffer nextBatch() {
        Buffer first = nextEvent();
        if (first == null || first.length() >= BATCH_BYTES) {
            return first;
        }
        Buffer second = nextEvent();
        if (second == null) {
            // The usual case: one change, whose buffer all clients share.
            return first;
        }
        Buffer batch = Buffer.buffer().appendBuffer(first).appendBuffer(second);
        while (batch.length() < BATCH_BYTES) {
            Buffer more = nextEvent();
            if (more == null) {
                break;
            }
            batch.appendBuffer(more);
        }
        return batch;
    }

    private @Nullable Buffer nextEvent() {
        if (parts.hasNext()) {
            return parts.next();
        }
        WatchEvent event = watch.next();
        while (selection.isFiltered() && event instanceof WatchEvent.Change change
                && change.revision().changes().stream().noneMatch(it -> selection.has(it.name()))) {
            event = watch.next();
        }
        isSnapshot = event instanceof WatchEvent.Snapshot;
        return switch (event) {
            case null -> null;
            case WatchEvent.Snapshot(var state) -> {
                parts = encoder.snapshot(state, watch.takeStateOfEvent(), selection, watch.clusterId());
                yield parts.next();
            }
            case WatchEvent.Change(var revision) -> {
                parts = encoder.change(revision, watch.takeStateOfEvent().causeOf(revision.revision()), selection);
                yield parts.next();
            }
            case WatchEvent.Reset(long oldestRevision) -> EventEncoder.reset(oldestRevision);
        };
    }

    /** Sends a bookmark. Closes the connection if the client does not read any more. */
    private void sendBookmark() {
        write();
        if (end.isDone()) {
            return;
        } else if (isSnapshot && parts.hasNext() && watch.isCompacted()) {
            // The snapshot shares its memory with the history only as long as the history keeps its revision.
            closeConnection();
        } else if (hasRoom()) {
            if (!parts.hasNext()) {
                response.write(EventEncoder.bookmark(watch.revision()));
            }
        } else if (System.nanoTime() - hadRoomNanos >= TimeUnit.NANOSECONDS.convert(intervals.stuck())) {
            closeConnection();
        }
    }

    private void closeConnection() {
        HttpInternals.disconnect(request);
        closed();
    }
}
