package io.quarkiverse.raftconfig.fleet.trials;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;

/**
 * The instance on this node.
 *
 * @param node its name
 * @param build of its application; {@link ApplicationBuild#UNKNOWN} while that starts
 * @param number random: decides who is among the first
 */
public record LocalInstance(String node, ApplicationBuild build, long number) {
    /** Then it only passes trials on. */
    boolean isStarting() {
        return build.isUnknown();
    }

    /** Whether it is one of ten in this trial. */
    boolean isOneOfTen(long trial) {
        return Long.remainderUnsigned(((number ^ trial) * 0x9E3779B97F4A7C15L) >>> 16, 10) == 0;
    }
}
