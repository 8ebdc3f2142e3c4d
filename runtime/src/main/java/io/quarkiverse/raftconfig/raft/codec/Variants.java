package io.quarkiverse.raftconfig.raft.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The bytes of all records of a sealed interface: each has a code, and its fields in order. {@code docs/formats.md} lists them.
 * <p>
 * A message has a version (8 bits) before the code, and the length of its fields (32 bits) behind it. The version is 1 for each
 * type, and rises when fields are appended. An older build ignores these fields, and all messages of a type that it does not
 * know.
 *
 * @param <T> the interface
 * @param <C> what is needed to read a record besides its bytes
 */
public final class Variants<T, C> {
    private static final int VERSION = 1;

    private final List<Variant<T, C>> all = new ArrayList<>();

    private record Variant<T, C>(int code, Predicate<T> holds, BiConsumer<ByteWriter, T> writer,
            BiFunction<ByteReader, C, ? extends @Nullable T> reader) {
    }

    public <R extends T> Variants<T, C> add(int code, Class<R> type, BiConsumer<ByteWriter, R> writer,
            Function<ByteReader, R> reader) {
        return add(code, type, writer, (in, context) -> reader.apply(in));
    }

    /** @param reader may return null for a record that only a later version knows */
    public <R extends T> Variants<T, C> add(int code, Class<R> type, BiConsumer<ByteWriter, R> writer,
            BiFunction<ByteReader, C, ? extends @Nullable R> reader) {
        return add(code, type, it -> true, writer, reader);
    }

    /** @param holds which records of the type have this code */
    public <R extends T> Variants<T, C> add(int code, Class<R> type, Predicate<R> holds, BiConsumer<ByteWriter, R> writer,
            BiFunction<ByteReader, C, ? extends @Nullable R> reader) {
        all.add(new Variant<>(code, it -> type.isInstance(it) && holds.test(type.cast(it)),
                (out, it) -> writer.accept(out, type.cast(it)), reader));
        return this;
    }

    /** For a record that is a field of another. */
    public void write(ByteWriter out, T record) {
        Variant<T, C> variant = of(record);
        variant.writer.accept(out.u8(variant.code), record);
    }

    /** As {@link #write(ByteWriter, Object)}. */
    public T read(ByteReader in, C context) {
        int code = in.u8();
        T record = read(code, in, context);
        if (record == null) {
            throw new MalformedException("no such record: " + code);
        }
        return record;
    }

    public void writeMessage(ByteWriter out, T message) {
        writeMessage(out, VERSION, message);
    }

    /** @param version higher than 1 if the message has fields that were appended */
    public void writeMessage(ByteWriter out, int version, T message) {
        Variant<T, C> variant = of(message);
        int begin = out.u8(version).u8(variant.code).i32(0).size();
        variant.writer.accept(out, message);
        out.i32At(begin - Integer.BYTES, out.size() - begin);
    }

    /**
     * Reads one message; {@code in} then continues after it. Null if this build does not know its type.
     *
     * @param context by the version of the message
     */
    public @Nullable T readMessage(ByteReader in, IntFunction<C> context) {
        int version = in.u8();
        if (version < VERSION) {
            throw new MalformedException("a message of format version " + version);
        }
        int code = in.u8();
        ByteReader fields = in.slice(in.i32());
        T message = read(code, fields, context.apply(version));
        if (message != null && version == VERSION) {
            fields.end();
        }
        return message;
    }

    private Variant<T, C> of(T record) {
        return all.stream().filter(it -> it.holds.test(record)).findFirst()
                .orElseThrow(() -> new AssertionError("unhandled record: " + record.getClass()));
    }

    private @Nullable T read(int code, ByteReader in, C context) {
        for (Variant<T, C> variant : all) {
            if (variant.code == code) {
                return variant.reader.apply(in, context);
            }
        }
        return null;
    }
}
