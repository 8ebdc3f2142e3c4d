package io.quarkiverse.raftconfig.properties.bytes;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Writes numbers from 0 to {@link Long#MAX_VALUE} in as few groups of seven bits as possible, the lowest first, with the eighth
 * bit set if more follow. Writes strings in UTF-8, after their length in bytes. If the stream fails, it throws an
 * {@link UncheckedIOException}.
 */
public final class StateWriter {
    /** Enough for a command that writes one short value. */
    private static final int USUAL_BYTES = 256;

    private final OutputStream out;

    public StateWriter(OutputStream out) {
        this.out = out;
    }

    public static byte[] toBytes(Consumer<StateWriter> content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(USUAL_BYTES);
        content.accept(new StateWriter(bytes));
        return bytes.toByteArray();
    }

    public StateWriter u8(int value) {
        try {
            out.write(value);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public StateWriter flag(boolean value) {
        return u8(value ? 1 : 0);
    }

    public StateWriter number(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("a number must not be negative: " + value);
        }
        long rest = value;
        while (rest > 0x7F) {
            u8((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        return u8((int) rest);
    }

    /** Without their length: a reader finds their end by their content. */
    public StateWriter plain(byte[] value) {
        try {
            out.write(value);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With their length before them. */
    public StateWriter bytes(byte[] value) {
        return number(value.length).plain(value);
    }

    public StateWriter string(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Whether there is a string, and the string. */
    public StateWriter nullable(@Nullable String value) {
        return optional(value, StateWriter::string);
    }

    /** A value of several fields. */
    public <T> StateWriter field(T value, BiConsumer<StateWriter, T> writer) {
        writer.accept(this, value);
        return this;
    }

    /** Whether there is a value, and the value. */
    public <T> StateWriter optional(@Nullable T value, BiConsumer<StateWriter, T> writer) {
        return value == null ? flag(false) : flag(true).field(value, writer);
    }

    /** Their number, and each of them. */
    public <T> StateWriter all(Collection<T> values, BiConsumer<StateWriter, T> writer) {
        number(values.size());
        values.forEach(value -> writer.accept(this, value));
        return this;
    }
}
