package io.quarkiverse.raftconfig.properties.name;

/**
 * In files that Quarkus reads, {@code $$} and {@code \$} stand for one dollar, because a single one could start an expression.
 * The store has values without these escapes.
 */
public final class DollarEscapes {
    private DollarEscapes() {
    }

    /** The value for a text in a file. Expressions are unchanged; the store rejects them later. */
    public static String unescape(String written) {
        return written.contains("${") ? written : written.replace("\\$", "$$").replace("$$", "$");
    }

    /** The text from which {@link #unescape} returns {@code value}. */
    public static String escape(String value) {
        return unescape(value).equals(value) ? value : value.replace("$", "\\$");
    }
}
