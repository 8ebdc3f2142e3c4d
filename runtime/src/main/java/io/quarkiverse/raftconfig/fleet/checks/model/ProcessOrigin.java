package io.quarkiverse.raftconfig.fleet.checks.model;

/**
 * Where a process comes from. It connects a process that has ended with the one that its supervisor starts next.
 *
 * @param slot a checksum of what a supervisor keeps from start to start: host, directory, arguments and a given node name
 * @param release a checksum of the code. Unlike an {@link ApplicationBuild}, it also differs if the same properties are
 *        declared
 */
public record ProcessOrigin(long slot, long release, Role role) {

    /** What a process has shown to be. It can only move down this list. */
    public enum Role {
        /** It has a {@code QuarkusApplication} whose {@code run} method has not begun, so it may become either. */
        UNDECIDED,
        /** It has {@code quarkus.init-and-exit}, or its {@code run} method has not waited for the exit so far. */
        JOB,
        REPLICA
    }

    public boolean isReplica() {
        return role == Role.REPLICA;
    }

    public ProcessOrigin asReplica() {
        return new ProcessOrigin(slot, release, Role.REPLICA);
    }
}
