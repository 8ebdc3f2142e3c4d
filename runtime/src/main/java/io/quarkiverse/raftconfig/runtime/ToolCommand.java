package io.quarkiverse.raftconfig.runtime;

import java.util.List;

import io.quarkiverse.raftconfig.runtime.boot.ProcessArguments;
import io.quarkiverse.raftconfig.runtime.boot.ReleaseCheck;
import io.quarkiverse.raftconfig.tool.RaftConfigTool;

/**
 * Runs the offline tool in place of the application, because a native executable has only one main method:
 * {@code ./shop-runner raft-config-tool verify DATA-DIR}.
 */
final class ToolCommand {

    private static final String NAME = "raft-config-tool";

    /** The check of a release builds the configuration a second time. */
    private static final ScopedValue<Boolean> RUNNING = ScopedValue.newInstance();

    private ToolCommand() {
    }

    static boolean isRunning() {
        return RUNNING.isBound();
    }

    /** To be called before the configuration is read: the tool needs no settings, and no node may open the directory. */
    static void runIfGiven() {
        List<String> arguments = ProcessArguments.get();
        if (!arguments.isEmpty() && arguments.getFirst().equals(NAME)) {
            String[] ofTool = arguments.stream().skip(1).toArray(String[]::new);
            int code = ScopedValue.where(RUNNING, true).call(() -> RaftConfigTool.run(ofTool, ReleaseCheck::of));
            // With exit, the shutdown hook of Quarkus would wait for the end of this start.
            Runtime.getRuntime().halt(code);
        } else if (arguments.contains(NAME) || List.of(System.getProperty("sun.java.command", "").split(" ")).contains(NAME)) {
            // A start would join the cluster and migrate the database, in a pipeline that only wants a check.
            Runtime.getRuntime().halt(RaftConfigTool.rejectMisplaced(NAME));
        }
    }
}
