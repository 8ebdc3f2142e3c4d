package io.quarkiverse.raftconfig.raft.codec;

import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.Bytes;

/**
 * Writes a record as numbered fields, so that a later version can add or drop one. {@link FieldReader} reads them, and
 * {@code docs/formats.md} has the bytes. The numbers of a record go from 1 to 127, and must ascend. Zero, false, null and an
 * empty list take no bytes.
 */
public final class FieldWriter {
    /** The lowest bit of the byte that begins a field. The other bits are the number of the field. */
    static final int NUMBER = 0;
    static final int BYTES = 1;

    static final int FIELD_MAX = 127;

    private final ByteWriter out;
    private int lastField;

    public FieldWriter(ByteWriter out) {
        this.out = out;
    }

    /** Takes one byte for each seven bits, and ten if it is negative. */
    public FieldWriter number(int field, long value) {
        begin(field);
        if (value != 0) {
            out.u8(field << 1 | NUMBER);
            long rest = value;
            for (; rest >>> 7 != 0; rest >>>= 7) {
                out.u8((int) rest | 0x80);
            }
            out.u8((int) rest);
        }
        return this;
    }

    public FieldWriter flag(int field, boolean value) {
        return number(field, value ? 1 : 0);
    }

    /** @param all by their codes, so a new one goes to the end */
    public <E> FieldWriter constant(int field, E value, List<E> all) {
        return number(field, all.indexOf(value));
    }

    public FieldWriter bytes(int field, @Nullable Bytes value) {
        begin(field);
        if (value != null) {
            out.u8(field << 1 | BYTES).bytes(value);
        }
        return this;
    }

    public FieldWriter text(int field, @Nullable String value) {
        begin(field);
        if (value != null) {
            out.u8(field << 1 | BYTES).string(value);
        }
        return this;
    }

    public FieldWriter texts(int field, Collection<String> values) {
        begin(field);
        for (String value : values) {
            out.u8(field << 1 | BYTES).string(value);
        }
        return this;
    }

    /** A record inside of this one. Its numbers begin at 1 again. */
    public <T> FieldWriter record(int field, @Nullable T value, BiConsumer<FieldWriter, T> writer) {
        begin(field);
        if (value != null) {
            nest(field, value, writer);
        }
        return this;
    }

    public <T> FieldWriter records(int field, Collection<T> values, BiConsumer<FieldWriter, T> writer) {
        begin(field);
        for (T value : values) {
            nest(field, value, writer);
        }
        return this;
    }

    private <T> void nest(int field, T value, BiConsumer<FieldWriter, T> writer) {
        int start = out.u8(field << 1 | BYTES).i32(0).size();
        lastField = 0;
        writer.accept(this, value);
        lastField = field;
        out.i32At(start - Integer.BYTES, out.size() - start);
    }

    private void begin(int field) {
        lastField = requireAfter(lastField, field);
    }

    /** A field that is out of order would be lost without a sign. */
    static int requireAfter(int lastField, int field) {
        if (field <= lastField || field > FIELD_MAX) {
            throw new IllegalStateException("field " + field + " after field " + lastField);
        }
        return field;
    }
}
