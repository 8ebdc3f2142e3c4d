package io.quarkiverse.raftconfig.it.cluster;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Sees to it that no process started here outlives this one, however it ends (but for a {@code kill -9}). */
public final class Orphans {
    private static final Set<Process> STARTED = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> STARTED.forEach(Orphans::kill), "end-replicas"));
    }

    public static Process watch(Process process) {
        STARTED.add(process);
        var _ = process.onExit().thenAccept(STARTED::remove);
        return process;
    }

    /** With its children, which a loop of the shell has. */
    static void kill(Process process) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    private Orphans() {
    }
}
