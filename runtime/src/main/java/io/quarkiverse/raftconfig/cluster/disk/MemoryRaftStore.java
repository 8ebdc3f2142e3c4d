package io.quarkiverse.raftconfig.cluster.disk;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.SnapshotSink;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.cluster.ports.StoredSnapshot;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.Recovered;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;
import io.quarkiverse.raftconfig.raft.StorageId;

/**
 * A store that ends with its process. It is the private store of dev mode and tests in an application without MapDB. A member
 * of a real cluster must never use it, because it would forget its vote. Thread-safe.
 */
public final class MemoryRaftStore implements RaftStore {
    private final NodeIdentity identity;
    private final @Nullable FoundingRecord foundingAtOpening;
    private final Map<Position, byte[]> snapshots = new HashMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private @Nullable ClusterId clusterId;
    private @Nullable FoundingRecord founding;
    private boolean hasBeenMember;
    private HardState hardState = HardState.BLANK;
    private SnapshotPoint snapshot = SnapshotPoint.NONE;
    private Position base = Position.ZERO;
    private long commitIndex;
    private @Nullable Recovered recovered;
    private boolean isClosed;

    /** An empty store. */
    public MemoryRaftStore(NodeId nodeId, StorageId storageId) {
        identity = new NodeIdentity(nodeId, storageId, null);
        foundingAtOpening = null;
        recovered = contents();
    }

    private MemoryRaftStore(MemoryRaftStore earlier) {
        identity = new NodeIdentity(earlier.identity.nodeId(), earlier.identity.storageId(), earlier.clusterId);
        foundingAtOpening = earlier.founding;
        snapshots.putAll(earlier.snapshots);
        entries.addAll(earlier.entries);
        clusterId = earlier.clusterId;
        founding = earlier.founding;
        hasBeenMember = earlier.hasBeenMember;
        hardState = earlier.hardState;
        snapshot = earlier.snapshot;
        base = earlier.base;
        commitIndex = earlier.commitIndex;
        recovered = contents();
    }

    /** Closes this store, and returns one for the next start of its node. */
    public synchronized MemoryRaftStore reopen() {
        close();
        return new MemoryRaftStore(this);
    }

    /** What the next start would recover. */
    public synchronized Recovered contents() {
        return new Recovered(hardState, snapshot, base, List.copyOf(entries), commitIndex);
    }

    @Override
    public NodeIdentity identity() {
        return identity;
    }

    @Override
    public @Nullable FoundingRecord founding() {
        return foundingAtOpening;
    }

    @Override
    public synchronized boolean hasBeenMember() {
        return hasBeenMember;
    }

    @Override
    public synchronized Recovered recovered() {
        Recovered handedOver = recovered;
        if (handedOver == null) {
            throw new IllegalStateException("recovered() was called before");
        }
        recovered = null;
        return handedOver;
    }

    @Override
    public synchronized StoredSnapshot readSnapshot(SnapshotPoint point) throws IOException {
        requireOpen();
        byte[] content = snapshots.get(point.last());
        if (content == null) {
            throw new StoreDamagedException("there is no snapshot at " + point.last());
        }
        CRC32C crc = new CRC32C();
        crc.update(content);
        return new StoredSnapshot(content.length, (int) crc.getValue(), new ByteArrayInputStream(content));
    }

    @Override
    public synchronized void persist(StoreWrite write) {
        requireOpen();
        validate(write);
        SnapshotPoint install = write.install();
        if (install != null) {
            entries.clear();
            base = install.last();
            useSnapshot(install);
        }
        if (!write.entries().isEmpty()) {
            entries.subList(countUpTo(write.entries().getFirst().index() - 1), entries.size()).clear();
            entries.addAll(write.entries());
        }
        if (write.hardState() != null) {
            hardState = write.hardState();
        }
        if (write.clusterId() != null) {
            clusterId = write.clusterId();
        }
        if (write.founding() != null) {
            founding = write.founding();
        }
        hasBeenMember |= write.member();
        commitIndex = Math.min(lastIndex(), Math.max(commitIndex, write.commitIndex()));
    }

    private void validate(StoreWrite write) {
        if (write.clusterId() != null && clusterId != null && !write.clusterId().equals(clusterId)) {
            throw new IllegalArgumentException("the cluster id is " + clusterId + " already");
        }
        HardState after = write.hardState();
        if (after != null && (after.term() < hardState.term() || (after.term() == hardState.term()
                && hardState.votedFor() != null && !hardState.votedFor().equals(after.votedFor())))) {
            throw new IllegalArgumentException("term and vote are " + hardState + ", and can't become " + after);
        }
        SnapshotPoint install = write.install();
        if (install != null && (!snapshots.containsKey(install.last()) || install.last().index() <= commitIndex)) {
            throw new IllegalArgumentException(
                    "snapshot " + install.last() + " for a log that is committed up to " + commitIndex);
        }
        if (!write.entries().isEmpty()) {
            Position before = install == null ? positionBefore(write.entries().getFirst().index()) : install.last();
            for (Entry entry : write.entries()) {
                if (entry.index() != before.index() + 1 || entry.term() < before.term()) {
                    throw new IllegalArgumentException("entry " + entry.position() + " after entry " + before);
                }
                before = entry.position();
            }
        }
    }

    private Position positionBefore(long index) {
        if (index <= Math.max(base.index(), snapshot.last().index()) || index > lastIndex() + 1) {
            throw new IllegalArgumentException(
                    "entry " + index + " after a log up to " + lastIndex() + " with a snapshot up to " + snapshot.last());
        }
        return positionAt(index - 1);
    }

    @Override
    public void writeSnapshot(SnapshotPoint point, SnapshotContent content) throws IOException {
        requireOpen();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        content.writeTo(bytes);
        addSnapshot(point, bytes);
    }

    @Override
    public SnapshotSink receiveSnapshot(SnapshotPoint point) {
        requireOpen();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        return new SnapshotSink() {
            @Override
            public void write(byte[] chunk) {
                requireOpen();
                bytes.writeBytes(chunk);
            }

            @Override
            public void finish() {
                addSnapshot(point, bytes);
            }

            @Override
            public void close() {
                // An unfinished snapshot was never added.
            }
        };
    }

    private synchronized void addSnapshot(SnapshotPoint point, ByteArrayOutputStream bytes) {
        requireOpen();
        snapshots.put(point.last(), bytes.toByteArray());
    }

    @Override
    public synchronized Position compact(SnapshotPoint point, Position newBase) {
        requireOpen();
        if (!snapshots.containsKey(point.last()) || !has(point.last()) || !has(newBase)
                || newBase.index() > point.last().index() || point.last().index() < snapshot.last().index()) {
            throw new IllegalArgumentException("snapshot " + point.last() + " and base " + newBase + " for a log from " + base
                    + " to " + lastIndex() + " with a snapshot up to " + snapshot.last());
        }
        entries.subList(0, countUpTo(newBase.index())).clear();
        base = newBase;
        useSnapshot(point);
        return newBase;
    }

    /** The snapshot before it stays readable. */
    private void useSnapshot(SnapshotPoint point) {
        Position previous = snapshot.last();
        if (!point.last().equals(previous)) {
            snapshots.keySet().removeIf(last -> last.index() < point.last().index() && !last.equals(previous));
        }
        snapshot = point;
        commitIndex = Math.max(commitIndex, point.last().index());
    }

    private boolean has(Position position) {
        return position.index() >= base.index() && position.index() <= lastIndex()
                && positionAt(position.index()).equals(position);
    }

    private Position positionAt(long index) {
        return index == base.index() ? base : entries.get(countUpTo(index) - 1).position();
    }

    private int countUpTo(long index) {
        return (int) (index - base.index());
    }

    private long lastIndex() {
        return base.index() + entries.size();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }

    private synchronized void requireOpen() {
        if (isClosed) {
            throw new UncheckedIOException(new IOException("the store is closed"));
        }
    }
}
