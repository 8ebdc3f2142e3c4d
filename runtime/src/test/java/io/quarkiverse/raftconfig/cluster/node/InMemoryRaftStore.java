package io.quarkiverse.raftconfig.cluster.node;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.MemoryRaftStore;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.SnapshotSink;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.cluster.ports.StoredSnapshot;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.Recovered;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;
import io.quarkiverse.raftconfig.raft.StorageId;

/**
 * A {@link MemoryRaftStore} with faults, on a {@link Disk} that outlives it. To crash a node, forget its store and
 * {@link Disk#open} another: the old one refuses from then on, and what it had persisted is there.
 */
public final class InMemoryRaftStore implements RaftStore {
    /** How the file of a snapshot fails to be read. */
    enum Rot {
        /** The second half does not match its checksum. */
        FLIPPED_BIT,
        /** The size and the checksum are zero, which only the end of the content reveals. */
        ZEROED_END,
        BAD_SECTOR;

        StoredSnapshot of(StoredSnapshot sound) throws IOException {
            InputStream failing = new InputStream() {
                @Override
                public int read(byte[] target, int start, int count) throws IOException {
                    return read();
                }

                @Override
                public int read() throws IOException {
                    if (Rot.this == BAD_SECTOR) {
                        throw new IOException("Input/output error");
                    }
                    throw new StoreDamagedException("it does not match its checksum");
                }
            };
            byte[] content = sound.content().readAllBytes();
            InputStream readable = new ByteArrayInputStream(content, 0, content.length / (this == ZEROED_END ? 1 : 2));
            InputStream all = new SequenceInputStream(readable, failing);
            return this == ZEROED_END ? new StoredSnapshot(0, 0, all) : new StoredSnapshot(sound.sizeBytes(), sound.crc(), all);
        }
    }

    /** What survives a crash. Not shared by two open stores: opening takes it away from the one before. */
    public static final class Disk {
        private final Map<Position, Entry> replacedEntries = new ConcurrentHashMap<>();
        /** By written snapshot, whether a test has replaced it. */
        private final Map<Position, Boolean> snapshots = new ConcurrentHashMap<>();
        /** By snapshot, what has happened to its file since it was written. */
        private final Map<Position, Rot> rotten = new ConcurrentHashMap<>();
        private volatile @Nullable Rot ofNewSnapshots;
        private volatile MemoryRaftStore store;

        public Disk(NodeId nodeId, StorageId storageId) {
            store = new MemoryRaftStore(nodeId, storageId);
        }

        public synchronized InMemoryRaftStore open() {
            store = store.reopen();
            return new InMemoryRaftStore(this, store);
        }

        /** Another disk with the same log. The node of this one must be down. */
        synchronized Disk copy() {
            Disk copy = new Disk(store.identity().nodeId(), store.identity().storageId());
            copy.store = store.reopen();
            return copy;
        }

        /** The log as persisted. */
        public List<Entry> entries() {
            return withReplaced(store.contents().entries());
        }

        private List<Entry> withReplaced(List<Entry> entries) {
            return entries.stream().map(it -> replacedEntries.getOrDefault(it.position(), it)).toList();
        }

        /** Lets the node of this disk apply another command at {@code index} than all others. */
        public void replaceCommand(long index, Command command) {
            Position position = entries().stream().filter(it -> it.index() == index).findFirst().orElseThrow().position();
            replacedEntries.put(position, new Entry(position, new Payload.Command(Bytes.wrap(CommandCodec.encode(command)))));
        }

        /** What a later version would have written in place of each snapshot. */
        public void replaceSnapshots() {
            snapshots.replaceAll((last, wasReplaced) -> true);
        }

        /** Damages the snapshots that exist now. */
        void rotSnapshots(Rot rot) {
            snapshots.keySet().forEach(last -> rotten.put(last, rot));
        }

        /** Damages each snapshot that is written from now on. */
        void rotNewSnapshots(Rot rot) {
            ofNewSnapshots = rot;
        }

        private void snapshotWritten(Position last) {
            snapshots.put(last, false);
            rotten.compute(last, (same, before) -> ofNewSnapshots);
        }

        /** Term and vote as persisted. */
        public HardState hardState() {
            return store.contents().hardState();
        }
    }

    private final Disk disk;
    private final MemoryRaftStore store;
    private final Set<SnapshotSink> begun = ConcurrentHashMap.newKeySet();
    private volatile Consumer<StoreWrite> beforePersist = write -> {
    };
    private volatile boolean snapshotsRefused;

    private InMemoryRaftStore(Disk disk, MemoryRaftStore store) {
        this.disk = disk;
        this.store = store;
    }

    /**
     * Calls {@code hook} on the store thread before a write becomes durable. It may wait, to play a slow disk, or throw an
     * {@link UncheckedIOException}, to play a broken one: the write is lost and the store closed for good.
     */
    public void beforePersist(Consumer<StoreWrite> hook) {
        this.beforePersist = hook;
    }

    /** Every write from now on is refused, as by a disk with an I/O error. */
    public void breakDisk() {
        beforePersist(write -> {
            throw new UncheckedIOException(new IOException("Input/output error"));
        });
    }

    /** Every snapshot file from now on is refused, as by a full disk. */
    public void refuseSnapshots() {
        snapshotsRefused = true;
    }

    /** How many snapshots of leaders are begun, and neither whole nor given up. */
    public int snapshotsBegun() {
        return begun.size();
    }

    @Override
    public NodeIdentity identity() {
        return store.identity();
    }

    @Override
    public @Nullable FoundingRecord founding() {
        return store.founding();
    }

    @Override
    public boolean hasBeenMember() {
        return store.hasBeenMember();
    }

    @Override
    public Recovered recovered() {
        Recovered found = store.recovered();
        return new Recovered(found.hardState(), found.snapshot(), found.base(), disk.withReplaced(found.entries()),
                found.commitIndex());
    }

    @Override
    public StoredSnapshot readSnapshot(SnapshotPoint point) throws IOException {
        StoredSnapshot written = store.readSnapshot(point);
        Rot rot = disk.rotten.get(point.last());
        if (rot != null) {
            return rot.of(written);
        } else if (!disk.snapshots.getOrDefault(point.last(), false)) {
            return written;
        }
        byte[] later = written.content().readAllBytes();
        later[0] = 99;
        CRC32C crc = new CRC32C();
        crc.update(later);
        return new StoredSnapshot(later.length, (int) crc.getValue(), new ByteArrayInputStream(later));
    }

    @Override
    public void persist(StoreWrite write) {
        try {
            beforePersist.accept(write);
        } catch (UncheckedIOException e) {
            close();
            throw e;
        }
        store.persist(write);
    }

    @Override
    public void writeSnapshot(SnapshotPoint point, SnapshotContent content) throws IOException {
        requireSpace();
        store.writeSnapshot(point, content);
        disk.snapshotWritten(point.last());
    }

    @Override
    public SnapshotSink receiveSnapshot(SnapshotPoint point) {
        SnapshotSink received = store.receiveSnapshot(point);
        var sink = new SnapshotSink() {
            @Override
            public void write(byte[] chunk) throws IOException {
                requireSpace();
                received.write(chunk);
            }

            @Override
            public void finish() throws IOException {
                received.finish();
                disk.snapshotWritten(point.last());
                begun.remove(this);
            }

            @Override
            public void close() {
                begun.remove(this);
            }
        };
        begun.add(sink);
        return sink;
    }

    private void requireSpace() throws IOException {
        if (snapshotsRefused) {
            throw new IOException("No space left on device");
        }
    }

    @Override
    public Position compact(SnapshotPoint point, Position base) {
        return store.compact(point, base);
    }

    @Override
    public void close() {
        store.close();
    }
}
