package io.quarkiverse.raftconfig.sim;

/** Limits a bug to some nodes, as if they ran another build: the buggy source calls {@link #runsHere}. */
public final class AnotherBuild {
    private static final ThreadLocal<Boolean> RUNS = ThreadLocal.withInitial(() -> false);

    private AnotherBuild() {
    }

    /** Whether the current code belongs to such a node. */
    public static boolean runsHere() {
        return RUNS.get();
    }

    /** @param isAnotherBuild whether {@code task} belongs to such a node */
    public static void runs(boolean isAnotherBuild, Runnable task) {
        boolean before = RUNS.get();
        RUNS.set(isAnotherBuild);
        try {
            task.run();
        } finally {
            RUNS.set(before);
        }
    }
}
