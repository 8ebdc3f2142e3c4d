package io.quarkiverse.raftconfig.benchmarks;

import java.io.PrintStream;
import java.util.Locale;
import java.util.function.IntFunction;

import io.quarkiverse.raftconfig.it.CollidingNames;
import io.quarkiverse.raftconfig.it.FileKind;
import io.quarkiverse.raftconfig.it.FileKind.Respect;
import io.quarkiverse.raftconfig.it.FileKind.Shape;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** How much longer the dry run of an import takes if its file is ten times as large in one respect. */
record ImportGrowth(Replica member, int rounds, PrintStream out) {
    void measure() {
        out.println("aim: ten times the file takes at most 12 times as long");
        for (FileKind kind : FileKind.values()) {
            for (Respect respect : Respect.values()) {
                // The store rejects a flag with more than 32 levels, so that file has half the depth.
                boolean isDeepFlag = kind == FileKind.FLAGD && respect == Respect.DEEP;
                compare(kind + " " + respect, "format=" + kind.format,
                        factor -> kind.write(isDeepFlag ? new Shape(20, 1, 2 * factor, 1, 0) : respect.times(factor)));
            }
        }
        compare("colliding rejected names", "format=properties&skip=refused",
                factor -> CollidingNames.rejectedProperties(800 * factor));
        compare("colliding variables", "format=env", factor -> CollidingNames.variables(800 * factor));
    }

    /** The JIT compiler and other processes only add to a time, so the least of all rounds counts. */
    private void compare(String what, String query, IntFunction<String> fileOfFactor) {
        long smallNanos = Long.MAX_VALUE;
        long largeNanos = Long.MAX_VALUE;
        for (int round = 0; round < rounds; round++) {
            largeNanos = Math.min(largeNanos, dryRunNanos(query, fileOfFactor.apply(10)));
            smallNanos = Math.min(smallNanos, dryRunNanos(query, fileOfFactor.apply(1)));
        }
        out.printf(Locale.ROOT, "%-26s %7.1f ms %7.1f ms %5.1f times%n", what, smallNanos / 1e6, largeNanos / 1e6,
                (double) largeNanos / smallNanos);
    }

    private long dryRunNanos(String query, String file) {
        long begun = System.nanoTime();
        ReadyMadeStore.ask(member, "POST", "import?dryRun=true&timeout=60s&" + query, file,
                "If-Match", "*", "Content-Type", "text/plain");
        return System.nanoTime() - begun;
    }
}
