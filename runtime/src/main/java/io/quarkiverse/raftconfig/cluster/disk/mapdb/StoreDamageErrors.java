package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import io.quarkiverse.raftconfig.cluster.disk.Disk;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/** Builds the exceptions that tell an operator which part of the data directory is damaged, and what to do. */
final class StoreDamageErrors {
    private StoreDamageErrors() {
    }

    /** @param what completes "the directory does not hold what was written to it:" */
    static StoreDamagedException in(Disk disk, String what) {
        return new StoreDamagedException(RaftConfigLog.LOG.storeDamaged(disk.path(), what));
    }

    static StoreDamagedException inFile(Disk disk, String name, String what) {
        return in(disk, "the file " + name + ": " + what);
    }
}
