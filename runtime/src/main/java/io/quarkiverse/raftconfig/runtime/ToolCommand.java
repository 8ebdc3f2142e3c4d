package io.quarkiverse.raftconfig.runtime;

import java.util.Arrays;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.tool.RaftConfigTool;

/**
 * Runs the offline tool in place of the application, because a native executable has only one main method:
 * {@code ./shop-runner raft-config-tool verify DATA-DIR}.
 */
final class ToolCommand {

    private static final String NAME = "raft-config-tool";

    /** Null in dev mode and in tests. Quarkus knows the arguments only when the application starts. */
    private static volatile @Nullable Supplier<String[]> commandLine;

    private ToolCommand() {
    }

    static void readFrom(Supplier<String[]> arguments) {
        commandLine = arguments;
    }

    /** To be called before the configuration is read: the tool needs no settings, and no node may open the directory. */
    static void runIfGiven() {
        String[] arguments = arguments();
        if (arguments.length > 0 && arguments[0].equals(NAME)) {
            int code = RaftConfigTool.run(Arrays.copyOfRange(arguments, 1, arguments.length));
            // With exit, the shutdown hook of Quarkus would wait for the end of this start.
            Runtime.getRuntime().halt(code);
        }
    }

    private static String[] arguments() {
        Supplier<String[]> given = commandLine;
        try {
            return given == null ? new String[0] : given.get();
        } catch (RuntimeException e) {
            // A main method of the application has passed null to Quarkus.
            return new String[0];
        }
    }
}
