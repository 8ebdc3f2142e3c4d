package io.quarkiverse.raftconfig.cluster.node.snapshot;

import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import io.quarkiverse.raftconfig.cluster.node.host.CoreHost;
import io.quarkiverse.raftconfig.cluster.node.host.FileThread;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.node.host.StateAwaiter;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.ports.StoredSnapshot;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.raft.Effects;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.RaftCore;
import io.quarkiverse.raftconfig.raft.Recovered;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * Everything that a node does with snapshots: {@link SnapshotTaker} takes them, {@link SnapshotSender} sends them to peers,
 * {@link SnapshotReceiver} receives them from a leader, and {@link StateDivergenceCheck} replaces a wrong state by one. Lives
 * on the loop.
 */
public final class NodeSnapshots extends NodeComponent implements CoreHost.SnapshotEffects {
    private final StateAwaiter orders;
    private final FileThread files;
    private final SnapshotTaker taker;
    private final SnapshotSender sender;
    private final SnapshotReceiver receiver;
    private final StateDivergenceCheck divergenceCheck;
    private final Runnable onRepair;

    /**
     * @param executor for snapshot files
     * @param onRepair runs when a wrong state was replaced
     */
    public NodeSnapshots(SharedNodeServices services, Executor executor, Recovered recovered, Runnable onRepair) {
        super(services);
        this.orders = new StateAwaiter(services.deadlines());
        this.onRepair = onRepair;
        this.files = new FileThread(executor, services.loop(), this::failed);
        this.taker = new SnapshotTaker(services, files, recovered);
        this.sender = new SnapshotSender(services, files, taker);
        this.receiver = new SnapshotReceiver(services, files, this::repair);
        this.divergenceCheck = new StateDivergenceCheck(services, taker, sender);
    }

    /**
     * The state that the newest snapshot of {@code store} holds, or the empty one.
     *
     * @throws StoreDamagedException if the snapshot can't be read
     */
    public static ConfigState stateAtStart(RaftStore store, Recovered recovered) {
        SnapshotPoint point = recovered.snapshot();
        if (point.equals(SnapshotPoint.NONE)) {
            return new ConfigState();
        }
        try (StoredSnapshot stored = store.readSnapshot(point)) {
            return ConfigState.read(stored.content());
        } catch (IOException | MalformedStateException e) {
            throw new StoreDamagedException("The snapshot at index " + point.last().index() + " of node "
                    + store.identity().nodeId() + " can't be read: " + e.getClass().getSimpleName()
                    + ". Start the version that wrote it. Don't use an older copy of the data directory in a cluster: with it "
                    + "this node could vote twice.", e);
        }
    }

    public SnapshotPoint newest() {
        return taker.newest();
    }

    /** Returns the last entry that the newest snapshot covers, once it covers all that is applied now. */
    public CompletionStage<Position> take(long deadlineMillis) {
        long index = applier.lastApplied().index();
        taker.order();
        return orders.until(() -> newest().last().index() >= index, deadlineMillis).thenApply(reason -> {
            if (reason != null) {
                throw new RequestFailedException(RequestFailure.OUTCOME_UNKNOWN, reason);
            }
            return newest().last();
        });
    }

    @Override
    public void install(SnapshotPoint point) {
        applier.install(point, receiver.state(point));
        taker.installed(point);
        RaftConfigLog.LOG.snapshotInstalled(self.node().value(), point.last().index(), point.last().term());
    }

    @Override
    public void carryOut(Effects effects) {
        RaftCore core = host.core();
        receiver.keepUpWith(core.commitIndex());
        if (effects.compactTo() != null) {
            taker.cutTo(effects.compactTo());
        }
        taker.takeIfDue();
        sender.keepUpWith(core.role() == Role.LEADER, core.term(), taker.coreBase());
        for (Effects.SendSnapshot snapshot : effects.sendSnapshots()) {
            sender.send(snapshot.to(), core.term(), snapshot.point(), taker.coreBase());
        }
    }

    /** To be called with every step. */
    public void compareStateIfDue() {
        divergenceCheck.compareIfDue();
    }

    /** Completes the requests whose snapshot is taken. To be called with every step, after the status is written. */
    public void completeRequests() {
        orders.checkConditions();
    }

    /** Fails all requests for a snapshot. */
    public void endWaits(String reason) {
        orders.endAll(reason);
    }

    /** A member that comes back is compared too. */
    public void peersChanged() {
        divergenceCheck.peersChanged();
    }

    public CompletionStage<PeerResponse> receive(ReplicaId from, PeerRequest.InstallSnapshot chunk) {
        return receiver.take(from, chunk);
    }

    public CompletionStage<PeerResponse> answer(PeerRequest.CompareState question) {
        return divergenceCheck.answer(question);
    }

    public void halt(String reason) {
        endWaits(reason);
        sender.halt();
        receiver.halt();
        files.halt();
    }

    /** A store that is closed in the middle of a snapshot, because the node stops, has not failed. */
    private void failed(Throwable cause) {
        if (!availability.isStopping()) {
            availability.storeFailed(cause);
        }
    }

    private void repair(SnapshotPoint point, ConfigState right, long sizeBytes) {
        applier.install(point, right);
        RaftCore core = host.core();
        applier.apply(core.entriesAfter(point.last().index()).stream().filter(it -> it.index() <= core.commitIndex()).toList());
        taker.fileWritten(point, sizeBytes, applier.appliedBytes());
        divergenceCheck.repaired();
        onRepair.run();
    }
}
