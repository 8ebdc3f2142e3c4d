package io.quarkiverse.raftconfig.it.cluster.faults;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** Something that the documentation promises to users, which {@link WrongClocksIT} checks while faults come and go. */
interface Promise {
    /**
     * Sends one more request. It may fail, or its outcome may be unknown.
     *
     * @param replica may not answer
     */
    void use(Replica replica);

    /**
     * Waits until all that was requested since the last call has come to its end, and fails if it is not what was promised.
     *
     * @param cluster has a leader, and all replicas are ready
     * @param wereAllDown whether a fault has ended all processes at once since the last call
     */
    void check(Cluster cluster, boolean wereAllDown);
}
