package io.quarkiverse.raftconfig.properties.bytes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link StateWriter} wrote, and nothing else: a number in more groups than it needs, a string that is not UTF-8
 * or a length beyond the end is a {@link MalformedStateException}. It never allocates more memory than it has received bytes.
 * If the stream fails, it throws an {@link UncheckedIOException}.
 */
public final class StateReader {
    private final InputStream in;

    public StateReader(InputStream in) {
        this.in = in;
    }

    /**
     * @param what a singular noun with its article
     * @throws MalformedStateException if {@code bytes} are anything else, or more than that
     */
    public static <T> T read(String what, byte[] bytes, Function<StateReader, T> reader) {
        return read(what, new ArraySlice(bytes), reader);
    }

    /** As the other method, for the rest of a stream. */
    public static <T> T read(String what, InputStream bytes, Function<StateReader, T> reader) {
        try {
            StateReader in = new StateReader(bytes);
            T content = reader.apply(in);
            in.end();
            return content;
        } catch (IllegalArgumentException e) {
            throw new MalformedStateException("not " + what, e);
        }
    }

    public int u8() {
        int value = next();
        if (value < 0) {
            throw new MalformedStateException("the bytes end too early");
        }
        return value;
    }

    private int next() {
        try {
            return in.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * @return one of {@code oldest} to {@code newest}
     * @throws MalformedStateException if it is another
     */
    public int version(String what, int oldest, int newest) {
        int version = u8();
        if (version < oldest || version > newest) {
            throw new MalformedStateException(what + " of format version " + version + ": this build reads version "
                    + (oldest == newest ? "" : oldest + " to ") + newest
                    + ". A later build has written it: run that one, or a newer one");
        }
        return version;
    }

    public long number() {
        long value = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            int group = u8();
            value |= (long) (group & 0x7F) << shift;
            if ((group & 0x80) == 0) {
                if (group == 0 && shift > 0) {
                    throw new MalformedStateException("a number is longer than it needs to be");
                }
                return value;
            }
        }
        throw new MalformedStateException("a number is too large");
    }

    /** An index or a revision. The limit leaves room for all that will follow. Part of the format. */
    public long place() {
        long value = number();
        if (value > Long.MAX_VALUE / 2) {
            throw new MalformedStateException("an index or a revision is too large: " + value);
        }
        return value;
    }

    public int count() {
        long value = number();
        if (value > Integer.MAX_VALUE) {
            throw new MalformedStateException("a count is too large: " + value);
        }
        return (int) value;
    }

    public byte[] bytes() {
        int length = count();
        try {
            byte[] bytes = in.readNBytes(length);
            if (bytes.length < length) {
                throw new MalformedStateException("the bytes end too early");
            }
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String string() {
        byte[] bytes = bytes();
        if (bytes.length == 0) {
            // Not a new string each time: a state remembers very many commands, and most have no caller's name.
            return "";
        }
        String value = new String(bytes, StandardCharsets.UTF_8);
        // Java replaces each malformed sequence with this character. A valid text may have it too.
        if (value.indexOf('\uFFFD') >= 0 && !Arrays.equals(value.getBytes(StandardCharsets.UTF_8), bytes)) {
            throw new MalformedStateException("a string is not UTF-8");
        }
        return value;
    }

    @Nullable
    public String nullable() {
        return flag() ? string() : null;
    }

    public <T> List<T> all(Function<StateReader, T> reader) {
        return all(Integer.MAX_VALUE, reader);
    }

    public <T> List<T> all(int countMax, Function<StateReader, T> reader) {
        int count = count();
        if (count > countMax) {
            throw new MalformedStateException("a list of " + count + " elements; at most " + countMax + " are allowed");
        }
        List<T> values = new ArrayList<>(Math.min(count, 1024));
        for (int i = 0; i < count; i++) {
            values.add(reader.apply(this));
        }
        return values;
    }

    public boolean flag() {
        int tag = u8();
        if (tag > 1) {
            throw new MalformedStateException("a boolean of " + tag);
        }
        return tag == 1;
    }

    /** @throws MalformedStateException if there is more */
    public void end() {
        if (next() >= 0) {
            throw new MalformedStateException("bytes follow the end");
        }
    }
}
