package io.quarkiverse.raftconfig.cluster.node.host;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** A part of a node, with what most of them use of {@link HostParts}. All parts live on the loop. */
public abstract class NodePart {
    protected final HostParts parts;
    protected final ReplicaId self;
    protected final NodeEventLoop loop;
    protected final RaftStore store;
    protected final StoreWriter writer;
    protected final PeerTransport transport;
    protected final CoreHost host;
    protected final EntryApplier applier;
    protected final LogAppender appender;
    protected final StateWaits waits;
    protected final RequestDeadlines deadlines;
    protected final NodeAvailability availability;

    protected NodePart(HostParts parts) {
        this.parts = parts;
        this.self = parts.self();
        this.loop = parts.loop();
        this.store = parts.store();
        this.writer = parts.writer();
        this.transport = parts.transport();
        this.host = parts.host();
        this.applier = parts.applier();
        this.appender = parts.appender();
        this.waits = parts.waits();
        this.deadlines = parts.deadlines();
        this.availability = parts.availability();
    }
}
