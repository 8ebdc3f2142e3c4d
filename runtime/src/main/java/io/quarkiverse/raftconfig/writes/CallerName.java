package io.quarkiverse.raftconfig.writes;

import io.quarkiverse.raftconfig.WriteOptions;

/** The names of callers that are stored with changes. */
public final class CallerName {
    private CallerName() {
    }

    /** Replaces control characters in {@code name} and shortens it, so that it can be logged and listed. */
    public static String of(String name) {
        StringBuilder shown = new StringBuilder();
        name.codePoints().limit(WriteOptions.BY_LENGTH_MAX)
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? '?' : c)
                .forEach(c -> {
                    if (shown.length() + Character.charCount(c) <= WriteOptions.BY_LENGTH_MAX) {
                        shown.appendCodePoint(c);
                    }
                });
        return shown.toString();
    }
}
