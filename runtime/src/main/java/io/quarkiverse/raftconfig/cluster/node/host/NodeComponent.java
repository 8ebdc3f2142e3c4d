package io.quarkiverse.raftconfig.cluster.node.host;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * The base class of a member's components. It gives them access to the {@link SharedNodeServices}. All components live on the
 * loop.
 */
public abstract class NodeComponent {
    protected final SharedNodeServices services;
    protected final ReplicaId self;
    protected final NodeEventLoop loop;
    protected final RaftStore store;
    protected final StoreWriter writer;
    protected final PeerTransport transport;
    protected final CoreHost host;
    protected final EntryApplier applier;
    protected final LogAppender appender;
    protected final StateAwaiter awaiter;
    protected final RequestDeadlines deadlines;
    protected final NodeAvailability availability;

    protected NodeComponent(SharedNodeServices services) {
        this.services = services;
        this.self = services.self();
        this.loop = services.loop();
        this.store = services.store();
        this.writer = services.writer();
        this.transport = services.transport();
        this.host = services.host();
        this.applier = services.applier();
        this.appender = services.appender();
        this.awaiter = services.awaiter();
        this.deadlines = services.deadlines();
        this.availability = services.availability();
    }
}
