package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.io.ByteArrayOutputStream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/**
 * The receiving end of a stream: turns bytes, which may be split anywhere, into messages. It holds at most one frame and one
 * unfinished message. After a {@link MalformedException} it can't be used any more: the next frame can't be found.
 */
final class FrameReader {
    /** Receives each message when it is complete. */
    interface Sink {
        /** @param message is read before this returns; the bytes behind it are used again */
        void message(FrameKind kind, ByteReader message);
    }

    private final Sink sink;
    /** The beginning of an incomplete frame. */
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    /** How many bytes of that frame are needed to go on. */
    private int wanted = FrameFormat.PREFIX_BYTES;
    private @Nullable ByteArrayOutputStream parts;
    private int partsKind;

    FrameReader(Sink sink) {
        this.sink = sink;
    }

    /**
     * Takes ownership of {@code chunk}.
     *
     * @throws MalformedException if these bytes are not frames of the protocol; earlier messages of the chunk were delivered
     */
    void read(byte[] chunk) {
        byte[] bytes = chunk;
        if (held.size() > 0) {
            held.writeBytes(chunk);
            if (held.size() < wanted) {
                return;
            }
            bytes = held.toByteArray();
            held.reset();
        }
        int at = 0;
        wanted = FrameFormat.PREFIX_BYTES;
        while (bytes.length - at >= wanted) {
            int length = length(bytes, at);
            wanted = FrameFormat.PREFIX_BYTES + length;
            if (bytes.length - at >= wanted) {
                frame(bytes, at, length);
                at += wanted;
                wanted = FrameFormat.PREFIX_BYTES;
            }
        }
        held.write(bytes, at, bytes.length - at);
    }

    private static int length(byte[] bytes, int at) {
        int length = FrameFormat.i32(bytes, at);
        int fixed = FrameFormat.HEADER_BYTES - FrameFormat.PREFIX_BYTES;
        if (length < fixed || length > fixed + FrameFormat.PAYLOAD_BYTES_MAX) {
            throw new MalformedException("a frame of " + length + " bytes");
        }
        return length;
    }

    private void frame(byte[] bytes, int start, int length) {
        if (FrameFormat.i32(bytes, start + 4) != FrameFormat.checksum(bytes, start, length)) {
            throw new MalformedException("a frame whose checksum does not match");
        }
        int kind = bytes[start + 8] & 0xff;
        int part = bytes[start + 9] & 0xff;
        int at = start + FrameFormat.HEADER_BYTES;
        int size = length + FrameFormat.PREFIX_BYTES - FrameFormat.HEADER_BYTES;
        switch (part) {
            case FrameFormat.WHOLE -> deliver(kind, new ByteReader(bytes, at, size));
            case FrameFormat.MORE_FOLLOWS -> gather(kind, bytes, at, size);
            case FrameFormat.LAST -> {
                byte[] message = gather(kind, bytes, at, size).toByteArray();
                parts = null;
                deliver(kind, new ByteReader(message));
            }
            default -> throw new MalformedException("a frame that is part " + part);
        }
    }

    private ByteArrayOutputStream gather(int kind, byte[] bytes, int at, int size) {
        if (parts == null) {
            parts = new ByteArrayOutputStream(2 * size);
            partsKind = kind;
        }
        if (kind != partsKind) {
            throw new MalformedException("a part of kind " + kind + " among those of kind " + partsKind);
        }
        if (parts.size() + size > FrameFormat.MESSAGE_BYTES_MAX) {
            throw new MalformedException("a message of more than " + FrameFormat.MESSAGE_BYTES_MAX + " bytes");
        }
        parts.write(bytes, at, size);
        return parts;
    }

    private void deliver(int code, ByteReader message) {
        FrameKind kind = FrameKind.of(code);
        if (kind != null) {
            sink.message(kind, message);
        }
    }
}
