package io.quarkiverse.raftconfig.raft.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.Bytes;

/** Appends numbers, strings and byte arrays to a growing array. */
public final class ByteWriter {
    private byte[] bytes;
    private int size;

    public ByteWriter() {
        this(256);
    }

    public ByteWriter(int capacity) {
        bytes = new byte[capacity];
    }

    public int size() {
        return size;
    }

    public ByteWriter u8(int value) {
        ensure(1);
        bytes[size++] = (byte) value;
        return this;
    }

    public ByteWriter i32(int value) {
        ensure(4);
        i32At(size, value);
        size += 4;
        return this;
    }

    public ByteWriter i64(long value) {
        i32((int) (value >>> 32));
        return i32((int) value);
    }

    /** One byte: 1 for true, else 0. */
    public ByteWriter flag(boolean value) {
        return u8(value ? 1 : 0);
    }

    /** A value of several fields. */
    public <T> ByteWriter field(T value, BiConsumer<ByteWriter, T> writer) {
        writer.accept(this, value);
        return this;
    }

    /** Whether there is a value, and the value. */
    public <T> ByteWriter optional(@Nullable T value, BiConsumer<ByteWriter, T> writer) {
        return value == null ? flag(false) : flag(true).field(value, writer);
    }

    /** A count (32 bits), and that many values. */
    public <T> ByteWriter all(Collection<T> values, BiConsumer<ByteWriter, T> writer) {
        i32(values.size());
        values.forEach(value -> writer.accept(this, value));
        return this;
    }

    /** A length (32 bits) and the bytes. */
    public ByteWriter bytes(Bytes value) {
        i32(value.length());
        ensure(value.length());
        value.copyTo(bytes, size);
        size += value.length();
        return this;
    }

    /** A length in bytes (32 bits) and UTF-8. */
    public ByteWriter string(String value) {
        return bytes(Bytes.wrap(value.getBytes(StandardCharsets.UTF_8)));
    }

    /** Overwrites the 32 bits at {@code position}, for lengths and checksums known only at the end. */
    public void i32At(int position, int value) {
        bytes[position] = (byte) (value >>> 24);
        bytes[position + 1] = (byte) (value >>> 16);
        bytes[position + 2] = (byte) (value >>> 8);
        bytes[position + 3] = (byte) value;
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** The array written so far, without a copy and possibly longer than {@link #size}; invalid after the next write. */
    public byte[] array() {
        return bytes;
    }

    private void ensure(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), bytes.length * 2));
        }
    }
}
