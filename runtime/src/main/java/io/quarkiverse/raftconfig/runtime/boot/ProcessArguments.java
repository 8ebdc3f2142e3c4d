package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/** The arguments that the main method has passed to Quarkus. A native executable has them too. */
public final class ProcessArguments {

    /** Null in dev mode and in tests. Quarkus knows the arguments only when the application starts. */
    private static volatile @Nullable Supplier<String[]> commandLine;

    private ProcessArguments() {
    }

    public static void readFrom(Supplier<String[]> arguments) {
        commandLine = arguments;
    }

    public static List<String> get() {
        Supplier<String[]> given = commandLine;
        try {
            return given == null ? List.of() : List.of(given.get());
        } catch (RuntimeException e) {
            // A main method of the application has passed null to Quarkus.
            return List.of();
        }
    }
}
