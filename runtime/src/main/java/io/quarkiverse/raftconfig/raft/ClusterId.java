package io.quarkiverse.raftconfig.raft;

import java.util.HexFormat;
import java.util.Locale;

/** Identifies a cluster: 128 random bits from its founder. Nodes of different clusters reject each other. */
public record ClusterId(long high, long low) {
    /** @param text as {@link #toString} returns it */
    public static ClusterId parse(String text) {
        return new ClusterId(HexFormat.fromHexDigitsToLong(text, 0, 16), HexFormat.fromHexDigitsToLong(text, 16, 32));
    }

    /** 32 hexadecimal digits. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%016x%016x", high, low);
    }
}
