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

import io.quarkiverse.raftconfig.it.CollidingNames;
import io.quarkiverse.raftconfig.it.FileKind;
import io.quarkiverse.raftconfig.it.FileKind.Respect;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;

/**
 * The dry run of an import takes at most twelve times the memory if its file is ten times as large in one respect.
 * The member runs in the thread of the test, so the counters of that thread see all its work, and nothing else.
 * {@code Load import-growth} measures the time.
 */
class ImportGrowthTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final double GROWTH_MAX = 12;
    private static final int ROUNDS_MAX = 20;

    private final Installation installation = new Installation(1, Safeguard.DIRECT,
            Instant.parse("2020-01-01T00:00:00Z"));

    static Stream<Arguments> files() {
        return Stream.of(FileKind.values()).flatMap(kind -> Stream.of(Respect.values()).map(it -> Arguments.of(kind, it)));
    }

    @ParameterizedTest
    @MethodSource("files")
    void allocationGrowsWithTheFile(FileKind kind, Respect respect) {
        assertGrowth(kind + " " + respect,
                factor -> dryRun(kind.format, kind.write(respect.times(factor))));
    }

    @Test
    void eachSkippedNameIsComparedOnlyWithWhatBelongsToIt() {
        assertGrowth("skipped names",
                factor -> dryRun("properties", lines(100 * factor, i -> "a" + i + "=1\n%prod.b" + i + "=${c}\nb" + i + "=1"))
                        .query("skip", "refused"));
    }

    @Test
    void eachProfileOfALineOfParentsLooksOnlyAtItsOwnNames() {
        assertGrowth("parents", factor -> dryRun("properties",
                lines(100 * factor, i -> "%p" + i + ".quarkus.config.profile.parent=p" + (i + 1) + "\n%p" + i + ".a=1"))
                .query("application", "orders").query("profile", "p0").query("skip", "refused"));
    }

    /** Collisions cost comparisons, and no memory. A quadratic search would take a hundred times as long. */
    @Tag("combinations")
    @Test
    void namesWithTheSameHashCodeCauseNoQuadraticSearch() {
        assertGrowth("rejected names, nanoseconds", THREADS::getCurrentThreadCpuTime, 30,
                factor -> dryRun("properties", CollidingNames.rejectedProperties(800 * factor)).query("skip", "refused"));
        assertGrowth("variables, nanoseconds", THREADS::getCurrentThreadCpuTime, 30,
                factor -> dryRun("env", CollidingNames.variables(800 * factor)));
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n"));
    }

    private static Exchange dryRun(String format, String file) {
        return new Exchange("POST", "import").query("format", format).query("dryRun", true).query("timeout", "60s")
                .header("If-Match", "*").body("text/plain", file);
    }

    private void assertGrowth(String what, IntFunction<Exchange> ofFactor) {
        assertGrowth(what + ", bytes", THREADS::getCurrentThreadAllocatedBytes, GROWTH_MAX, ofFactor);
    }

    /** The JIT compiler and other processes only add to a figure, so the least of several rounds counts. */
    private void assertGrowth(String what, LongSupplier counter, double growthMax, IntFunction<Exchange> ofFactor) {
        Exchange small = ofFactor.apply(1);
        Exchange large = ofFactor.apply(10);
        long ofSmall = Long.MAX_VALUE;
        long ofLarge = Long.MAX_VALUE;
        for (int round = 0; round < 2 || (round < ROUNDS_MAX && ofLarge > growthMax * ofSmall); round++) {
            ofLarge = Math.min(ofLarge, cost(counter, large));
            ofSmall = Math.min(ofSmall, cost(counter, small));
        }
        double growth = (double) ofLarge / ofSmall;
        System.out.printf(Locale.ROOT, "%s: %d and %d, %.1f times%n", what, ofSmall, ofLarge, growth);
        assertThat(growth).as(what).isLessThanOrEqualTo(growthMax);
    }

    private long cost(LongSupplier counter, Exchange request) {
        long before = counter.getAsLong();
        Answer answer = installation.send(installation.leader(), request);
        long cost = counter.getAsLong() - before;
        assertThat(answer.status()).as(answer::toString).isEqualTo(200);
        return cost;
    }
}
