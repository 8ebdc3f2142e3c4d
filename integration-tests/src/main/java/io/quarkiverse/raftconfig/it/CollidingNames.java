package io.quarkiverse.raftconfig.it;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Files to import with up to 8,192 names that have the same hash code. */
public final class CollidingNames {
    private CollidingNames() {
    }

    /** One valid property, and {@code count} that refer to a missing one. */
    public static String rejectedProperties(int count) {
        return IntStream.range(0, count).mapToObj(i -> spelled(i, "Aa", "BB") + "=${b}")
                .collect(Collectors.joining("\n", "a=1\n", ""));
    }

    /** In the format {@code env}. */
    public static String variables(int count) {
        return IntStream.range(0, count).mapToObj(i -> spelled(i, "AN", "C0") + "=1").collect(Collectors.joining("\n"));
    }

    /** The bits of {@code number}. The two texts have the same hash code, so all results have one too. */
    private static String spelled(int number, String one, String zero) {
        return IntStream.range(0, 13).mapToObj(bit -> (number >> bit & 1) == 1 ? one : zero).collect(Collectors.joining());
    }
}
