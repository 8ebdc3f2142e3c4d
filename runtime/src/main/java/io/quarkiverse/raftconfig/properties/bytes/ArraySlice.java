package io.quarkiverse.raftconfig.properties.bytes;

import java.io.ByteArrayInputStream;
import java.util.Arrays;

/**
 * Reads a part of an array. A command may be wrapped three times and have many megabytes, and each member decodes it on its
 * loop. So a wrapped command is read where it is, without a copy.
 */
public final class ArraySlice extends ByteArrayInputStream {

    public ArraySlice(byte[] bytes) {
        super(bytes);
    }

    private ArraySlice(byte[] bytes, int start, int length) {
        super(bytes, start, length);
    }

    /** Returns the next byte without reading it, or -1 at the end. */
    public int peek() {
        return pos < count ? buf[pos] & 0xFF : -1;
    }

    /** Skips the next {@code length} bytes, and returns a slice that reads them. */
    public ArraySlice take(int length) {
        if (length > available()) {
            throw new MalformedStateException("the bytes end too early");
        }
        pos += length;
        return new ArraySlice(buf, pos - length, length);
    }

    /** The inherited method would copy a long text twice. */
    @Override
    public byte[] readNBytes(int length) {
        int start = pos;
        pos += Math.min(length, available());
        return Arrays.copyOfRange(buf, start, pos);
    }
}
