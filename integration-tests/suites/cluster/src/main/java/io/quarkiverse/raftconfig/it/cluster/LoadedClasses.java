package io.quarkiverse.raftconfig.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** How many classes a JVM has loaded. Unlike times, it is the same on each machine. */
public final class LoadedClasses {
    private static final int PARTS = 3;

    private LoadedClasses() {
    }

    /** The option with which a JVM writes each class that it loads to {@code log}. */
    public static String option(Path log) {
        return "-Xlog:class+load:file=" + log.toAbsolutePath() + ":none:filecount=0";
    }

    /** By the first three parts of their packages. Classes that the JVM makes for a lambda count as those of its package. */
    public static SortedMap<String, Integer> byPackage(Path log) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        try (Stream<String> lines = Files.lines(log)) {
            lines.filter(it -> it.contains(" source: ")).map(it -> packageOf(it.substring(0, it.indexOf(' '))))
                    .forEach(name -> counts.merge(name, 1, Integer::sum));
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + log, e);
        }
        return counts;
    }

    private static String packageOf(String type) {
        int end = -1;
        for (int part = 0; part < PARTS && type.indexOf('.', end + 1) >= 0; part++) {
            end = type.indexOf('.', end + 1);
        }
        return type.substring(0, Math.max(0, end));
    }
}
