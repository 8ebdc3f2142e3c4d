package io.quarkiverse.raftconfig.raft.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.Bytes;

/**
 * Reads what {@link FieldWriter} wrote, in the order of the numbers. It skips the fields for which nobody asks, and a missing
 * one is zero, false or empty. Hostile bytes cost memory in proportion to their size, and cause only a
 * {@link MalformedException}.
 */
public final class FieldReader {
    private static final int END = (FieldWriter.FIELD_MAX + 1) << 1;

    private final ByteReader in;
    /** How many bytes follow the record that is being read. */
    private int bytesAfter;
    /** The first byte of the next field, or {@link #END}. */
    private int next;
    private int lastField;

    /** Takes all remaining bytes. Each element of a list or map counts towards {@link ByteReader#limitedTo}. */
    public FieldReader(ByteReader in) {
        this.in = in;
        advance();
    }

    /** The number of the next field, for a record that has one of several. Higher than 127 if there is none. */
    public int nextField() {
        return next >> 1;
    }

    public long number(int field) {
        if (!find(field, FieldWriter.NUMBER)) {
            return 0;
        }
        long value = varint();
        advance();
        return value;
    }

    /** A number that is never negative. */
    public long natural(int field) {
        return upTo(field, Long.MAX_VALUE);
    }

    /** A number that is never negative, and fits into an {@code int}. */
    public int count(int field) {
        return (int) upTo(field, Integer.MAX_VALUE);
    }

    public boolean flag(int field) {
        return upTo(field, 1) == 1;
    }

    /** @param all by their codes; a missing field means the first */
    public <E> E constant(int field, List<E> all) {
        return all.get((int) upTo(field, all.size() - 1L));
    }

    private long upTo(int field, long max) {
        long value = number(field);
        if (value < 0 || value > max) {
            throw new MalformedException("the number " + value + " in field " + field);
        }
        return value;
    }

    public Bytes bytes(int field) {
        return Objects.requireNonNullElse(optionalBytes(field), Bytes.EMPTY);
    }

    public @Nullable Bytes optionalBytes(int field) {
        if (!find(field, FieldWriter.BYTES)) {
            return null;
        }
        Bytes value = in.bytes();
        advance();
        return value;
    }

    public String text(int field) {
        return Objects.requireNonNullElse(optionalText(field), "");
    }

    public @Nullable String optionalText(int field) {
        return find(field, FieldWriter.BYTES) ? string() : null;
    }

    public List<String> texts(int field) {
        return all(field, FieldReader::string);
    }

    /** A missing record is read like one without fields. */
    public <T> T record(int field, Function<FieldReader, T> reader) {
        return find(field, FieldWriter.BYTES) ? nested(reader) : reader.apply(new FieldReader(new ByteReader(new byte[0])));
    }

    public <T> @Nullable T optionalRecord(int field, Function<FieldReader, @Nullable T> reader) {
        return find(field, FieldWriter.BYTES) ? nested(reader) : null;
    }

    public <T> List<T> records(int field, Function<FieldReader, T> reader) {
        return all(field, _ -> nested(reader));
    }

    /** Reads records that each have a key, and then a value. */
    public <K extends Comparable<K>, V> SortedMap<K, V> map(int field, Function<FieldReader, K> key,
            Function<FieldReader, V> value) {
        SortedMap<K, V> map = new TreeMap<>();
        records(field, entry -> Map.entry(key.apply(entry), value.apply(entry)))
                .forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return map;
    }

    private <T> List<T> all(int field, Function<FieldReader, T> element) {
        if (!find(field, FieldWriter.BYTES)) {
            return List.of();
        }
        List<T> values = new ArrayList<>();
        while (next == (field << 1 | FieldWriter.BYTES)) {
            in.countElements(1);
            values.add(element.apply(this));
        }
        return List.copyOf(values);
    }

    private String string() {
        String value = in.string();
        advance();
        return value;
    }

    private <T extends @Nullable Object> T nested(Function<FieldReader, T> reader) {
        int field = lastField;
        int afterOuter = bytesAfter;
        int length = in.length(1);
        bytesAfter = in.remaining() - length;
        lastField = 0;
        advance();
        T value = reader.apply(this);
        in.skip(in.remaining() - bytesAfter);
        bytesAfter = afterOuter;
        lastField = field;
        advance();
        return value;
    }

    /** Skips the fields before {@code field}, and returns whether that is the next one. */
    private boolean find(int field, int kind) {
        lastField = FieldWriter.requireAfter(lastField, field);
        while (nextField() < field) {
            if ((next & 1) == FieldWriter.BYTES) {
                in.skip(in.length(1));
            } else {
                varint();
            }
            advance();
        }
        if (nextField() == field && (next & 1) != kind) {
            throw new MalformedException("field " + field + " of another kind");
        }
        return nextField() == field;
    }

    private void advance() {
        if (in.remaining() < bytesAfter) {
            throw new MalformedException("a field that is longer than its record");
        }
        next = in.remaining() == bytesAfter ? END : in.u8();
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int part = in.u8();
            value |= (long) (part & 0x7f) << shift;
            if (part < 0x80) {
                return value;
            }
        }
        throw new MalformedException("a number of more than ten bytes");
    }
}
