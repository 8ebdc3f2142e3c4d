package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.runtime.configuration.MemorySize;

/** Collects the invalid settings, so that one message lists them all. A check returns whether the value is valid. */
final class SettingProblems {
    static final String SIZES = "such as 65536, 64K or 1M";
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private final SortedMap<String, String> byKey = new TreeMap<>();

    void add(String name, String value, String allowed) {
        add(name, "is \"" + printable(value) + "\"; allowed: " + allowed);
    }

    /** Without the value, which may be a secret. */
    void add(String name, String text) {
        byKey.merge(key(name), key(name) + " " + text + ".", (one, other) -> one + "\n  - " + other);
    }

    boolean range(String name, int value, int min, int max) {
        if (value >= min && value <= max) {
            return true;
        }
        add(name, String.valueOf(value), max == Integer.MAX_VALUE ? "a number of at least " + min
                : "a number from " + min + " to " + max);
        return false;
    }

    boolean range(String name, Duration value, Duration min, Duration max) {
        if (value.compareTo(min) >= 0 && value.compareTo(max) <= 0) {
            return true;
        }
        add(name, text(value), "a duration from " + text(min) + " to " + text(max) + ", such as "
                + (min.toMillis() < 500 ? "500ms or 2s" : "30s or 10m"));
        return false;
    }

    boolean size(String name, MemorySize value, long max, String maxText) {
        BigInteger bytes = value.asBigInteger();
        if (bytes.signum() > 0 && bytes.compareTo(BigInteger.valueOf(max)) <= 0) {
            return true;
        }
        add(name, bytes + " bytes", "a size from 1 byte to " + maxText + ", " + SIZES);
        return false;
    }

    /** Escapes control characters: with them, a value could forge log lines. */
    static String printable(String value) {
        return CONTROL.matcher(value.substring(0, Math.min(value.length(), 200)))
                .replaceAll(it -> String.format(Locale.ROOT, "\\\\u%04x", (int) it.group().charAt(0)));
    }

    static String text(Duration duration) {
        return duration.toMillis() % 1000 == 0 && !duration.isZero() ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
    }

    void addUnknown(String setting) {
        byKey.put(setting, "There is no such setting: " + setting + ".");
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    boolean has(String name) {
        return byKey.containsKey(key(name));
    }

    ConfigurationException exception(String advice) {
        return new ConfigurationException("The settings of quarkus.raft-config can't be used:\n  - "
                + String.join("\n  - ", byKey.values()) + advice, new TreeSet<>(byKey.keySet()));
    }
}
