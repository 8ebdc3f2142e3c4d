package io.quarkiverse.raftconfig.sim;

import java.util.function.LongUnaryOperator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.Recovered;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/** A disk that outlives its processes, and what is known to be on it. */
final class SimDisk {
    private final ReplicaId replica;
    private final Medium medium;
    private final LongUnaryOperator committedHash;
    private DurableLog log = new DurableLog();
    private HardState hardState = HardState.BLANK;
    private FoundingRecord founding = FoundingRecord.NONE;
    /** A write that a crash has interrupted: the next start finds it completely or not at all. */
    private @Nullable StoreWrite perhaps;

    /** @param committedHash the hash of the committed log up to an index, which a snapshot of that index represents */
    SimDisk(ReplicaId replica, Medium medium, LongUnaryOperator committedHash) {
        this.replica = replica;
        this.medium = medium;
        this.committedHash = committedHash;
    }

    ReplicaId replica() {
        return replica;
    }

    Medium medium() {
        return medium;
    }

    /** The log that survives any crash. */
    DurableLog log() {
        return log;
    }

    /** The term and vote that survive any crash. */
    HardState hardState() {
        return hardState;
    }

    /** The founding record that survives any crash. */
    FoundingRecord founding() {
        return founding;
    }

    void durable(StoreWrite write) {
        SnapshotPoint installed = write.install();
        if (installed != null) {
            log.installed(installed.last(), committedHash.applyAsLong(installed.last().index()));
        }
        log.append(write.entries());
        hardState = write.hardState() == null ? hardState : write.hardState();
        founding = write.founding() == null ? founding : write.founding();
    }

    void perhapsDurable(StoreWrite write) {
        perhaps = write;
    }

    /** Checks what a start has read: every acknowledged write, and an interrupted one completely or not at all. */
    void found(Recovered recovered, @Nullable FoundingRecord foundingKept) {
        if (!isFoundAs(recovered)) {
            StoreWrite overtaken = perhaps;
            if (overtaken != null) {
                log = new DurableLog(log);
                durable(overtaken);
            }
            if (overtaken == null || !isFoundAs(recovered)) {
                throw new Violation("Durability", replica + " had stored up to " + log.lastIndex() + "@" + log.lastTerm() + ", "
                        + hardState + ", and finds " + recovered.hardState() + ", " + recovered.base() + " and "
                        + recovered.entries().size() + " entries");
            }
        }
        perhaps = null;
        founding = foundingKept == null ? FoundingRecord.NONE : foundingKept;
        log.compactTo(recovered.base());
    }

    private boolean isFoundAs(Recovered recovered) {
        return recovered.hardState().equals(hardState) && log.isFoundAs(recovered.base(), recovered.entries());
    }
}
