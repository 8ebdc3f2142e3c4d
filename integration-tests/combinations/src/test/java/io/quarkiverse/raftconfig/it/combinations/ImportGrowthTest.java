package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import com.sun.management.ThreadMXBean;

import io.quarkiverse.raftconfig.it.FileKind;
import io.quarkiverse.raftconfig.it.FileKind.Shape;
import io.quarkiverse.raftconfig.it.combinations.Combination.Level;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;

/**
 * The dry run of an import takes at most twelve times the memory and the time if its file is ten times as large in one respect.
 * The member runs in the thread of the test, so the counters of that thread see all its work, and nothing else.
 */
class ImportGrowthTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final double GROWTH_MAX = 12;
    private static final int ROUNDS_MAX = 20;

    private final Installation installation = new Installation(1, Safeguard.DIRECT, Level.NEWEST,
            Instant.parse("2020-01-01T00:00:00Z"));

    /** The respects in which a file can be large. */
    enum Respect {
        MANY_NAMES,
        LONG_NAMES,
        DEEP,
        LONG_VALUES,
        MANY_COMMENTS;

        Shape times(int factor) {
            return switch (this) {
                case MANY_NAMES -> new Shape(100 * factor, 1, 0, 1, 0);
                case LONG_NAMES -> new Shape(100, 23 * factor, 0, 1, 0);
                case DEEP -> new Shape(20, 1, 4 * factor, 1, 0);
                case LONG_VALUES -> new Shape(5, 1, 0, 6_000 * factor, 0);
                case MANY_COMMENTS -> new Shape(1, 1, 0, 1, 5_000 * factor);
            };
        }
    }

    static Stream<Arguments> files() {
        return Stream.of(FileKind.values()).flatMap(kind -> Stream.of(Respect.values()).map(it -> Arguments.of(kind, it)));
    }

    @ParameterizedTest
    @MethodSource("files")
    void allocationGrowsWithTheFile(FileKind kind, Respect respect) {
        assertGrowth(kind + " " + respect + ", bytes", THREADS::getCurrentThreadAllocatedBytes,
                factor -> dryRun(kind.format, kind.write(respect.times(factor))));
    }

    @Tag("combinations")
    @ParameterizedTest
    @MethodSource("files")
    void timeGrowsWithTheFile(FileKind kind, Respect respect) {
        assertGrowth(kind + " " + respect + ", nanoseconds", THREADS::getCurrentThreadCpuTime,
                factor -> dryRun(kind.format, kind.write(respect.times(factor))));
    }

    @Test
    void eachSkippedNameIsComparedOnlyWithWhatBelongsToIt() {
        assertGrowth("skipped names, bytes", THREADS::getCurrentThreadAllocatedBytes,
                factor -> dryRun("properties", lines(100 * factor, i -> "a" + i + "=1\n%prod.b" + i + "=${c}\nb" + i + "=1"))
                        .query("skip", "refused"));
    }

    @Test
    void eachProfileOfALineOfParentsLooksOnlyAtItsOwnNames() {
        assertGrowth("parents, bytes", THREADS::getCurrentThreadAllocatedBytes, factor -> dryRun("properties",
                lines(100 * factor, i -> "%p" + i + ".quarkus.config.profile.parent=p" + (i + 1) + "\n%p" + i + ".a=1"))
                .query("application", "orders").query("profile", "p0").query("skip", "refused"));
    }

    @Tag("combinations")
    @Test
    void namesWithTheSameHashCodeTakeNoLonger() {
        assertGrowth("rejected names, nanoseconds", THREADS::getCurrentThreadCpuTime,
                factor -> dryRun("properties", "a=1\n" + lines(800 * factor, i -> spelled(i, "Aa", "BB") + "=${b}")).query(
                        "skip",
                        "refused"));
        assertGrowth("variables, nanoseconds", THREADS::getCurrentThreadCpuTime,
                factor -> dryRun("env", lines(800 * factor, i -> spelled(i, "AN", "C0") + "=1")));
    }

    /** The bits of {@code number}. The two texts have the same hash code, so all results have one too. */
    private static String spelled(int number, String one, String zero) {
        return IntStream.range(0, 13).mapToObj(bit -> (number >> bit & 1) == 1 ? one : zero).collect(Collectors.joining());
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n"));
    }

    private static Exchange dryRun(String format, String file) {
        return new Exchange("POST", "import").query("format", format).query("dryRun", true).query("timeout", "60s")
                .header("If-Match", "*").body("text/plain", file);
    }

    /** The JIT compiler and other processes only add to a figure, so the least of several rounds counts. */
    private void assertGrowth(String what, LongSupplier counter, IntFunction<Exchange> ofFactor) {
        Exchange small = ofFactor.apply(1);
        Exchange large = ofFactor.apply(10);
        long ofSmall = Long.MAX_VALUE;
        long ofLarge = Long.MAX_VALUE;
        for (int round = 0; round < 2 || (round < ROUNDS_MAX && ofLarge > GROWTH_MAX * ofSmall); round++) {
            ofLarge = Math.min(ofLarge, cost(counter, large));
            ofSmall = Math.min(ofSmall, cost(counter, small));
        }
        double growth = (double) ofLarge / ofSmall;
        System.out.printf(Locale.ROOT, "%s: %d and %d, %.1f times%n", what, ofSmall, ofLarge, growth);
        assertThat(growth).as(what).isLessThanOrEqualTo(GROWTH_MAX);
    }

    private long cost(LongSupplier counter, Exchange request) {
        long before = counter.getAsLong();
        Answer answer = installation.send(installation.leader(), request);
        long cost = counter.getAsLong() - before;
        assertThat(answer.status()).as(answer::toString).isEqualTo(200);
        return cost;
    }
}
