package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.ArrayDeque;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;

/**
 * The sending end of a stream. Messages of one turn of the loop are sent in one write. Messages that the peer does not
 * accept yet wait here, up to a limit; beyond it, they are dropped.
 * <p>
 * There are two lanes. Short and urgent messages (heartbeats, votes, acknowledgements) overtake long ones (entries), so that
 * a backlog of entries never makes a leader look dead.
 */
final class SendQueue {
    enum Lane {
        URGENT,
        BULK
    }

    /** Bytes handed to HTTP/2 and not sent yet. Nothing can overtake them, so there are few. */
    private static final int HANDED_BYTES_MAX = 256 << 10;
    private static final int WRITE_BYTES_MAX = 128 << 10;
    /** A limit of its own, so that waiting entries leave room for heartbeats. */
    private static final long URGENT_BYTES_MAX = 1 << 20;

    private final VertxLoop loop;
    private final Runnable onWrite;
    private final Waiting urgent;
    private final Waiting bulk;
    private @Nullable WriteStream<Buffer> stream;
    private long handedBytes;
    private boolean flushDue;
    private boolean closed;

    /** @param onWrite runs whenever messages are handed to HTTP/2 */
    SendQueue(TransportContext transportContext, Runnable onWrite) {
        this.loop = transportContext.loop;
        this.onWrite = onWrite;
        this.urgent = new Waiting(URGENT_BYTES_MAX);
        this.bulk = new Waiting(transportContext.settings.waitingBytesMax());
    }

    /** Sends the messages that were offered before, and all later ones, on {@code stream}. */
    void attach(WriteStream<Buffer> stream) {
        this.stream = stream;
        flushSoon();
    }

    /**
     * Sends the message at the end of this turn of the loop, or as soon as the peer accepts it.
     *
     * @return false if the message was dropped, because the peer is too slow or the stream is closed
     */
    boolean offer(FrameKind kind, ByteWriter message, Lane lane) {
        // Only one message can be sent in parts at a time, so long messages have one lane.
        boolean overtakes = lane == Lane.URGENT && message.size() <= FrameFormat.PAYLOAD_BYTES_MAX;
        if (closed || !(overtakes ? urgent : bulk).offer(kind, message)) {
            return false;
        }
        flushSoon();
        return true;
    }

    long waitingBytes() {
        return urgent.bytes + bulk.bytes;
    }

    /** Drops the waiting messages and all later ones. */
    void close() {
        closed = true;
        stream = null;
        urgent.clear();
        bulk.clear();
    }

    private void flushSoon() {
        if (!flushDue && stream != null && waitingBytes() > 0) {
            flushDue = true;
            loop.execute(this::flush);
        }
    }

    private void flush() {
        flushDue = false;
        while (stream != null && waitingBytes() > 0 && handedBytes < HANDED_BYTES_MAX) {
            Buffer buffer = Buffer.buffer((int) Math.min(waitingBytes(), WRITE_BYTES_MAX + FrameFormat.FRAME_BYTES_MAX));
            urgent.moveTo(buffer);
            bulk.moveTo(buffer);
            int length = buffer.length();
            handedBytes += length;
            onWrite.run();
            // A write fails only if its stream does, which the connection notices itself.
            stream.write(buffer).onComplete(written -> {
                handedBytes -= length;
                flushSoon();
            });
        }
    }

    /** The frames of one lane, in order. */
    private static final class Waiting {
        private final Queue<byte[]> frames = new ArrayDeque<>();
        private final long bytesMax;
        private long bytes;

        Waiting(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        boolean offer(FrameKind kind, ByteWriter message) {
            // A single message is always accepted, however long: otherwise it would never be sent.
            if (bytes > 0 && bytes + message.size() > bytesMax) {
                return false;
            }
            bytes += FrameFormat.add(frames, kind, message.array(), message.size());
            return true;
        }

        void moveTo(Buffer buffer) {
            while (buffer.length() < WRITE_BYTES_MAX) {
                byte[] frame = frames.poll();
                if (frame == null) {
                    return;
                }
                bytes -= frame.length;
                buffer.appendBytes(frame);
            }
        }

        void clear() {
            frames.clear();
            bytes = 0;
        }
    }
}
