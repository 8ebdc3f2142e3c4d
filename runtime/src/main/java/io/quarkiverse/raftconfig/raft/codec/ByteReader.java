package io.quarkiverse.raftconfig.raft.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.Bytes;

/**
 * Reads what {@link ByteWriter} wrote. Every length is checked against the available bytes before anything is allocated, so
 * hostile bytes cost memory in proportion to their size. The only exception is {@link MalformedException}.
 */
public final class ByteReader {
    private final byte[] bytes;
    private final int end;
    private int at;
    private int elementsLeft = Integer.MAX_VALUE;

    public ByteReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    public ByteReader(byte[] bytes, int start, int length) {
        this.bytes = bytes;
        this.at = start;
        this.end = start + length;
    }

    /**
     * From now on, rejects more than {@code elements} in all lists together. An element of four bytes can take ten times as
     * much memory. A slice may have as many as are left.
     */
    public ByteReader limitedTo(int elements) {
        elementsLeft = elements;
        return this;
    }

    public int remaining() {
        return end - at;
    }

    /** Whether another field follows. */
    public boolean hasMore() {
        return at < end;
    }

    public int u8() {
        need(1);
        return bytes[at++] & 0xff;
    }

    public int i32() {
        need(4);
        int value = (bytes[at] & 0xff) << 24 | (bytes[at + 1] & 0xff) << 16 | (bytes[at + 2] & 0xff) << 8
                | (bytes[at + 3] & 0xff);
        at += 4;
        return value;
    }

    public long i64() {
        return (long) i32() << 32 | (i32() & 0xffffffffL);
    }

    /** A term, index, round, attempt or time, which is never negative. */
    public long natural() {
        long value = i64();
        if (value < 0) {
            throw new MalformedException("a number that is negative");
        }
        return value;
    }

    /** The number of elements that follow, each of at least {@code bytesEach} bytes. */
    public int count(int bytesEach) {
        int count = length(bytesEach);
        countElements(count);
        return count;
    }

    void countElements(int count) {
        if (count > elementsLeft) {
            throw new MalformedException("too many elements");
        }
        elementsLeft -= count;
    }

    int length(int bytesEach) {
        int count = i32();
        if (count < 0 || (long) count * bytesEach > remaining()) {
            throw new MalformedException("a count of " + count + " with " + remaining() + " bytes left");
        }
        return count;
    }

    public boolean flag() {
        int flag = u8();
        if (flag > 1) {
            throw new MalformedException("a flag of " + flag);
        }
        return flag == 1;
    }

    /** Null if there is no value. */
    public <T> @Nullable T optional(Function<ByteReader, T> reader) {
        return flag() ? reader.apply(this) : null;
    }

    /** @param bytesEach the fewest bytes of one value */
    public <T> List<T> all(int bytesEach, Function<ByteReader, T> reader) {
        List<T> values = new ArrayList<>();
        for (int left = count(bytesEach); left > 0; left--) {
            values.add(reader.apply(this));
        }
        return values;
    }

    public Bytes bytes() {
        int length = length(1);
        Bytes value = Bytes.copyOf(bytes, at, length);
        at += length;
        return value;
    }

    public String string() {
        return utf8(length(1));
    }

    String utf8(int length) {
        need(length);
        try {
            String value = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, at, length)).toString();
            at += length;
            return value;
        } catch (CharacterCodingException e) {
            throw new MalformedException("a string that is not UTF-8");
        }
    }

    /** Returns a reader for the next {@code length} bytes, without a copy; this one continues after them. */
    public ByteReader slice(int length) {
        if (length < 0) {
            throw new MalformedException("a length of " + length);
        }
        need(length);
        ByteReader slice = new ByteReader(bytes, at, length).limitedTo(elementsLeft);
        at += length;
        return slice;
    }

    void skip(int length) {
        need(length);
        at += length;
    }

    /** Requires the end of the bytes: trailing bytes mean that the format is another one. */
    public void end() {
        if (remaining() != 0) {
            throw new MalformedException(remaining() + " bytes too many");
        }
    }

    private void need(int count) {
        if (remaining() < count) {
            throw new MalformedException("ends early: " + count + " bytes wanted, " + remaining() + " left");
        }
    }
}
