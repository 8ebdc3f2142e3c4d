package io.quarkiverse.raftconfig.properties.name;

import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Measures the edit distance between names, to suggest the right name for a mistyped one. */
public final class NameSimilarity {

    /** The most letters in which a name differs from one that is suggested for it. */
    private static final int TYPOS_MAX = 2;
    private static final int LETTERS_PER_TYPO = 4;

    private NameSimilarity() {
    }

    /** One of {@code known} that differs from {@code name} by a typing error, and has no wildcard; null if there is none. */
    public static @Nullable String nearest(String name, Stream<String> known, Predicate<String> mayBeShown) {
        int typos = Math.min(TYPOS_MAX, name.length() / LETTERS_PER_TYPO);
        return known.filter(it -> Math.abs(it.length() - name.length()) <= typos && !it.equals(name) && !it.contains("*"))
                .filter(it -> between(name, it, typos) <= typos && mayBeShown.test(it))
                .min(Comparator.<String> comparingInt(it -> between(name, it, typos)).thenComparing(Comparator.naturalOrder()))
                .orElse(null);
    }

    /**
     * The Levenshtein distance: how many letters to add, remove or replace to turn one into the other.
     *
     * @param limit if the distance is greater, so is the result, but it may be less than the distance
     */
    public static int between(String one, String other, int limit) {
        int[] distances = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            distances[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = distances[0];
            distances[0] = i;
            int least = i;
            for (int j = 1; j <= other.length(); j++) {
                int replaced = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = distances[j];
                distances[j] = Math.min(replaced, Math.min(distances[j], distances[j - 1]) + 1);
                least = Math.min(least, distances[j]);
            }
            if (least > limit) {
                return least;
            }
        }
        return distances[other.length()];
    }
}
