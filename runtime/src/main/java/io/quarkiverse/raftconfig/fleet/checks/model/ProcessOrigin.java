package io.quarkiverse.raftconfig.fleet.checks.model;

/**
 * Where a process comes from. It connects a process that has ended with the one that its supervisor starts next.
 *
 * @param slot a checksum of what a supervisor keeps from start to start: host, directory, arguments and a given node name
 * @param release a checksum of the code. Unlike an {@link ApplicationBuild}, it also differs if the same properties are
 *        declared
 * @param isJob whether the process has not shown to be a replica, by waiting for its exit
 */
public record ProcessOrigin(long slot, long release, boolean isJob) {

    public ProcessOrigin asReplica() {
        return new ProcessOrigin(slot, release, false);
    }
}
