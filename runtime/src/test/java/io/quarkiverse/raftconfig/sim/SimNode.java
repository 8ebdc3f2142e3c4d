package io.quarkiverse.raftconfig.sim;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** A node across all its processes. */
final class SimNode {
    private final int number;
    private final NodeId id;
    private final SimOptions settings;
    private final SimClock clock;
    private SimDisk disk;
    private @Nullable Life life;
    private Doom doom = Doom.NONE;
    private double diskSlowness = 1;
    private long diskDelayMicros;
    private long diskHungUntilMicros;
    private boolean wiped;

    /** A crash that waits for an event. */
    enum Doom {
        NONE,
        IN_COMMIT,
        AFTER_COMMIT,
        IN_COMPACTION,
        AFTER_SEND,
        AS_LEADER,
        IN_CHANGE
    }

    /** What a crash destroys. */
    static final class Life {
        final SimLoop loop;
        final SimExecutors lanes;
        final SimStore store;
        final RaftNode node;
        MemberStatus status;
        PublishedState state;

        Life(SimLoop loop, SimExecutors lanes, SimStore store, RaftNode node) {
            this.loop = loop;
            this.lanes = lanes;
            this.store = store;
            this.node = node;
            this.status = node.status();
            this.state = node.state();
        }
    }

    /** @param settings of this node, for all its processes */
    SimNode(int number, SimOptions settings, SimClock clock, SimDisk disk) {
        this.number = number;
        this.settings = settings;
        this.id = disk.replica().node();
        this.clock = clock;
        this.disk = disk;
    }

    int number() {
        return number;
    }

    NodeId id() {
        return id;
    }

    SimOptions settings() {
        return settings;
    }

    SimClock clock() {
        return clock;
    }

    SimDisk disk() {
        return disk;
    }

    ReplicaId replica() {
        return disk.replica();
    }

    /** Replaces the disk by an empty one. */
    void wiped(SimDisk empty) {
        disk = empty;
        wiped = true;
    }

    boolean isWiped() {
        return wiped;
    }

    @Nullable
    Life life() {
        return life;
    }

    void life(@Nullable Life now) {
        life = now;
    }

    Life requireLife() {
        if (life == null) {
            throw new IllegalStateException(id + " does not run");
        }
        return life;
    }

    boolean isUp() {
        return life != null;
    }

    Doom doom() {
        return doom;
    }

    void doom(Doom next) {
        doom = next;
    }

    void diskSlowness(double factor) {
        diskSlowness = factor;
    }

    double diskSlowness() {
        return diskSlowness;
    }

    /** Each commit takes so much longer. */
    void diskDelay(long micros) {
        diskDelayMicros = micros;
    }

    long diskDelayMicros() {
        return diskDelayMicros;
    }

    void diskHungUntil(long micros) {
        diskHungUntilMicros = micros;
    }

    long diskHungUntilMicros() {
        return diskHungUntilMicros;
    }

    @Override
    public String toString() {
        return id.value();
    }
}
