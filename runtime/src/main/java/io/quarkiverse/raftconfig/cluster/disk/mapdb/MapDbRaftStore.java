package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.mapdb.IndexTreeLongLongMap;

import io.quarkiverse.raftconfig.cluster.disk.CloseGuardedDisk;
import io.quarkiverse.raftconfig.cluster.disk.DirectoryDisk;
import io.quarkiverse.raftconfig.cluster.disk.Disk;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.SnapshotSink;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.cluster.ports.StoredSnapshot;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.Quorum;
import io.quarkiverse.raftconfig.raft.Recovered;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;
import io.quarkiverse.raftconfig.raft.StorageId;
import io.quarkiverse.raftconfig.raft.codec.EntryCodec;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.raft.codec.UnknownFormatException;

/**
 * The durable store: a record per entry, a map from index to record, and one {@link Superblock}. One atomic commit per write
 * changes them all. Opening the store reads and checks everything, and only then repairs or deletes what a crash has left.
 */
public final class MapDbRaftStore implements RaftStore {
    /** The most entries that are dropped at once, so that other writes don't have to wait long. */
    static final int CUT_ENTRIES_MAX = 500;

    private final Disk disk;
    private final JournaledVolume volume;
    private final VolumeCompactionPolicy compactionPolicy = new VolumeCompactionPolicy();
    private MapDbRecords records;
    private IndexTreeLongLongMap index;
    private final SnapshotFiles snapshots;
    private final NodeIdentity identity;
    private final @Nullable FoundingRecord founding;
    private @Nullable Recovered recovered;
    private volatile Superblock superblock;
    private volatile boolean closed;

    private MapDbRaftStore(Disk disk, JournaledVolume volume, MapDbRecords records, Superblock superblock) throws IOException {
        this.disk = disk;
        this.volume = volume;
        this.records = records;
        this.superblock = superblock;
        this.index = records.map(superblock.indexRecord());
        this.snapshots = new SnapshotFiles(disk);
        this.identity = new NodeIdentity(superblock.nodeId(), superblock.storageId(), superblock.clusterId());
        this.founding = superblock.founding();
        this.recovered = new Recovered(superblock.hardState(), superblock.snapshot(), superblock.base(), readLog(),
                superblock.commitIndex());
        verifySnapshots();
    }

    /**
     * Opens the store in {@code directory}, and creates both if they do not exist.
     *
     * @param configured the node id that the operator has set; null if none was
     * @param ofNew returns the node id of a new store: {@code configured}, unless that is null. If it throws, no store is
     *        created
     * @param fileThread writes new images of the store; the same thread that calls {@link #writeSnapshot}
     * @throws io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException if the directory does not contain what was written
     *         to it
     * @throws IllegalStateException if the directory can't be used, is in use, or belongs to another node; the message is
     *         for an operator
     */
    public static MapDbRaftStore open(Path directory, @Nullable NodeId configured, Supplier<NodeId> ofNew,
            Executor fileThread) {
        Disk disk = DirectoryDisk.open(directory);
        try {
            return open(disk, Journal.SECTORS, configured, ofNew, MapDbRaftStore::randomStorageId, fileThread);
        } catch (IOException e) {
            throw RaftConfigLog.LOG.dataDirectoryUnusable(disk.path(), String.valueOf(e.getMessage()), e);
        }
    }

    static MapDbRaftStore open(Disk directory, int journalSectors, @Nullable NodeId configured, Supplier<NodeId> ofNew,
            Supplier<StorageId> storageId, Executor fileThread) throws IOException {
        Disk disk = new CloseGuardedDisk(directory, false);
        JournaledVolume volume = null;
        try {
            VolumeRecovery recovery = VolumeRecovery.read(disk, journalSectors, fileThread,
                    empty -> format(empty, ofNew.get(), storageId.get()));
            volume = recovery.volume();
            MapDbRecords records = new MapDbRecords(volume, true);
            Superblock superblock = records.get(MapDbRecords.FIRST, Superblock::read);
            if (configured != null && !configured.equals(superblock.nodeId())) {
                throw RaftConfigLog.LOG.dataDirectoryOfOtherNode(disk.path(), superblock.nodeId().value(), configured.value());
            }
            MapDbRaftStore store = new MapDbRaftStore(disk, volume, records, superblock);
            recovery.makeDurable();
            store.snapshots.keepOnly(superblock.snapshot().last());
            return store;
        } catch (MalformedException e) {
            close(volume, disk);
            String what = String.valueOf(e.getMessage());
            throw e instanceof UnknownFormatException ? RaftConfigLog.LOG.storeFormatUnknown(disk.path(), what)
                    : StoreDamageErrors.in(disk, what);
        } catch (IOException | RuntimeException | Error e) {
            close(volume, disk);
            throw e;
        }
    }

    private static void close(@Nullable JournaledVolume volume, Disk disk) throws IOException {
        try (disk) {
            if (volume != null) {
                volume.close();
            }
        }
    }

    private static void format(JournaledVolume empty, NodeId nodeId, StorageId storageId) {
        MapDbRecords records = new MapDbRecords(empty, false);
        long number = records.put(out -> out.u8(0));
        long index = records.newMap();
        records.update(number, Superblock.ofEmptyStore(index, nodeId, storageId)::write);
    }

    private static StorageId randomStorageId() {
        SecureRandom random = new SecureRandom();
        return new StorageId(random.nextLong(), random.nextLong());
    }

    private List<Entry> readLog() {
        Superblock now = superblock;
        List<Entry> entries = new ArrayList<>();
        Position before = now.base();
        for (long i = before.index() + 1; i <= now.last().index(); i++) {
            Entry entry = read(i);
            if (entry.index() != i || entry.term() < before.term()) {
                throw new MalformedException("entry " + entry.position() + " is stored after " + before);
            }
            before = entry.position();
            entries.add(entry);
        }
        if (!before.equals(now.last()) || now.snapshot().last().index() < now.base().index()
                || !positionIs(now.snapshot().last(), entries) || now.commitIndex() < now.snapshot().last().index()
                || now.commitIndex() > now.last().index()) {
            throw new MalformedException("the log from " + now.base() + " to " + before + " is said to end at " + now.last()
                    + ", to be committed up to " + now.commitIndex() + " and to have a snapshot up to "
                    + now.snapshot().last());
        }
        return entries;
    }

    private boolean positionIs(Position position, List<Entry> entries) {
        Position base = superblock.base();
        long at = position.index() - base.index();
        return at == 0 ? position.equals(base) : at <= entries.size() && entries.get((int) at - 1).position().equals(position);
    }

    private void verifySnapshots() throws IOException {
        if (!superblock.snapshot().equals(SnapshotPoint.NONE)) {
            verifySnapshot(superblock.snapshot());
        }
        if (superblock.clusterId() == null) {
            snapshots.requireNoneOfACluster();
        }
        for (SnapshotPoint unrecorded : snapshots.newerThan(superblock.snapshot().last())) {
            if (wasStoredHere(unrecorded) && !has(unrecorded.last())) {
                throw StoreDamageErrors.in(disk, "the log lacks entry " + unrecorded.last().index() + ", but the file "
                        + SnapshotFiles.name(unrecorded.last()) + " shows that this node has stored it");
            }
        }
    }

    /**
     * A snapshot has only committed entries, so they were durable here if the others are not a majority. A joint membership
     * proves nothing, because its entries may be committed under the next one (§6).
     */
    private boolean wasStoredHere(SnapshotPoint point) {
        Membership membership = point.membership();
        ReplicaId self = identity.replica();
        return !membership.isJoint() && membership.isVoter(self)
                && !Quorum.hasMajority(membership, voter -> !voter.equals(self));
    }

    private Entry read(long i) {
        long number = index.get(i);
        if (number == 0) {
            throw new MalformedException("entry " + i + " is missing");
        }
        return records.get(number, EntryCodec::read);
    }

    @Override
    public NodeIdentity identity() {
        return identity;
    }

    @Override
    public @Nullable FoundingRecord founding() {
        return founding;
    }

    @Override
    public boolean hasBeenMember() {
        return superblock.member();
    }

    @Override
    public synchronized Recovered recovered() {
        if (recovered == null) {
            throw new IllegalStateException("recovered() was called before: the store does not keep the log");
        }
        Recovered handedOver = recovered;
        recovered = null;
        return handedOver;
    }

    @Override
    public StoredSnapshot readSnapshot(SnapshotPoint point) throws IOException {
        refuseIfClosed();
        return snapshots.read(point, superblock.clusterId());
    }

    @Override
    public void persist(StoreWrite write) {
        refuseIfClosed();
        Position previous = superblock.snapshot().last();
        Superblock next = validated(write);
        orCloseForGood(() -> {
            if (write.install() != null) {
                delete(superblock.base().index() + 1, superblock.last().index());
            } else if (!write.entries().isEmpty()) {
                delete(write.entries().getFirst().index(), superblock.last().index());
            }
            for (Entry entry : write.entries()) {
                index.put(entry.index(), records.put(out -> EntryCodec.write(out, entry)));
            }
            commit(next);
            if (write.install() != null) {
                snapshots.deleteOld(next.snapshot().last(), previous);
            }
            return next;
        });
    }

    private Superblock validated(StoreWrite write) {
        Superblock now = installed(superblock, write.install());
        HardState hardState = write.hardState() != null ? write.hardState() : now.hardState();
        refuseToForget(now.hardState(), hardState);
        ClusterId clusterId = write.clusterId() != null ? write.clusterId() : now.clusterId();
        if (now.clusterId() != null && !now.clusterId().equals(clusterId)) {
            throw new IllegalArgumentException("the cluster id is " + now.clusterId() + " already, not " + clusterId);
        }
        Position last = now.last();
        if (!write.entries().isEmpty()) {
            last = positionBefore(now, write.entries().getFirst().index());
            for (Entry entry : write.entries()) {
                if (entry.index() != last.index() + 1 || entry.term() < last.term()) {
                    throw new IllegalArgumentException("entry " + entry.position() + " after " + last);
                }
                last = entry.position();
            }
        }
        long commitIndex = Math.min(last.index(), Math.max(now.commitIndex(), write.commitIndex()));
        return new Superblock(now.indexRecord(), now.nodeId(), now.storageId(), clusterId, hardState, commitIndex, now.base(),
                last, now.snapshot(), write.founding() != null ? write.founding() : now.founding(),
                now.member() || write.member());
    }

    /** Terms never fall, and a vote never changes within its term (§5.2). */
    private static void refuseToForget(HardState before, HardState after) {
        ReplicaId vote = before.votedFor();
        if (after.term() < before.term() || (after.term() == before.term() && vote != null && !vote.equals(after.votedFor()))) {
            throw new IllegalArgumentException("term and vote are " + before + ", and can't become " + after);
        }
    }

    /** The superblock after {@code point}, if not null, has become the newest snapshot with no entries after it. */
    private Superblock installed(Superblock before, @Nullable SnapshotPoint point) {
        if (point == null) {
            return before;
        }
        boolean written = orCloseForGood(() -> snapshots.exists(point.last()));
        if (!written || point.last().index() <= before.commitIndex()) {
            throw new IllegalArgumentException("snapshot " + point.last() + " for a log from " + before.base() + " to "
                    + before.last() + " that is committed up to " + before.commitIndex());
        }
        return before.withLog(point.last(), point.last()).withSnapshot(point);
    }

    private Position positionBefore(Superblock now, long first) {
        if (first <= now.snapshot().last().index() || first > now.last().index() + 1) {
            throw new IllegalArgumentException("entry " + first + " in a log from " + now.base() + " to " + now.last()
                    + " with a snapshot up to " + now.snapshot().last());
        }
        return positionAt(now, first - 1);
    }

    private Position positionAt(Superblock now, long i) {
        if (i == now.base().index()) {
            return now.base();
        }
        return i == now.last().index() ? now.last() : read(i).position();
    }

    private boolean has(Position position) {
        Superblock now = superblock;
        return position.index() >= now.base().index() && position.index() <= now.last().index()
                && positionAt(now, position.index()).equals(position);
    }

    @Override
    public void writeSnapshot(SnapshotPoint point, SnapshotContent content) throws IOException {
        refuseIfClosed();
        snapshots.write(point, superblock.clusterId(), content);
    }

    @Override
    public SnapshotSink receiveSnapshot(SnapshotPoint point) throws IOException {
        refuseIfClosed();
        return snapshots.receive(point, superblock.clusterId());
    }

    @Override
    public void requirePresent() throws IOException {
        volume.requirePresent();
        disk.open(VolumeImage.FILE).close();
        Position snapshot = superblock.snapshot().last();
        if (snapshot.index() > 0) {
            disk.open(SnapshotFiles.name(snapshot)).close();
        }
    }

    @Override
    public void forgetBefore(SnapshotPoint point) {
        refuseIfClosed();
        orCloseForGood(() -> {
            snapshots.deleteOld(point.last(), point.last());
            writeAnew();
            volume.eraseJournal();
            return point;
        });
    }

    @Override
    public Position compact(SnapshotPoint point, Position base) {
        refuseIfClosed();
        Superblock before = superblock;
        boolean written = orCloseForGood(() -> snapshots.exists(point.last()));
        if (!written || !has(point.last()) || !has(base) || base.index() > point.last().index()
                || point.last().index() < before.snapshot().last().index()) {
            throw new IllegalArgumentException("snapshot " + point.last() + " and base " + base + " for a log from "
                    + before.base() + " to " + before.last() + " with a snapshot up to " + before.snapshot().last());
        }
        return orCloseForGood(() -> {
            Superblock next = before.withSnapshot(point);
            compactionPolicy.noteUsed(records.usedBytes());
            long first = before.base().index() + 1;
            long last = Math.min(base.index(), first + CUT_ENTRIES_MAX - 1);
            if (first <= last) {
                next = next.withLog(positionAt(before, last), before.last());
                delete(first, last);
            }
            commit(next);
            if (!point.equals(before.snapshot())) {
                snapshots.deleteOld(point.last(), before.snapshot().last());
            }
            if (next.base().equals(base) && compactionPolicy.isBeyondUse(records.volumeBytes())) {
                writeAnew();
            }
            return next.base();
        });
    }

    /** Copies the store to a volume without free space; cheap just after a cut. */
    private void writeAnew() throws IOException {
        JournaledVolume lean = new JournaledVolume(disk, List.of(), Runnable::run);
        MapDbRecords copies = new MapDbRecords(lean, false);
        Superblock now = superblock;
        long first = copies.put(now::write);
        long map = copies.newMap();
        if (first != MapDbRecords.FIRST || map != now.indexRecord()) {
            throw new IllegalStateException(
                    "records " + first + " and " + map + " in the place of " + MapDbRecords.FIRST + " and "
                            + now.indexRecord());
        }
        IndexTreeLongLongMap copied = copies.map(map);
        for (long i = now.base().index() + 1; i <= now.last().index(); i++) {
            Entry entry = read(i);
            copied.put(i, copies.put(out -> EntryCodec.write(out, entry)));
        }
        copies.commit();
        volume.replaceWith(lean.slices());
        records = new MapDbRecords(volume, true);
        index = records.map(map);
        compactionPolicy.restart();
    }

    private void delete(long first, long last) {
        for (long i = last; i >= first; i--) {
            records.delete(index.get(i));
            index.remove(i);
        }
    }

    private void commit(Superblock next) {
        if (!next.equals(superblock)) {
            records.update(MapDbRecords.FIRST, next::write);
        }
        records.commit();
        superblock = next;
    }

    private interface Work<T> {
        T work() throws IOException;
    }

    /** After any failure it is unknown what the disk or the memory contains: the store is closed. */
    private <T> T orCloseForGood(Work<T> work) {
        try {
            return work.work();
        } catch (IOException e) {
            closeAfter(e);
            throw new UncheckedIOException(e);
        } catch (RuntimeException | Error e) {
            closeAfter(e);
            throw e;
        }
    }

    private void closeAfter(Throwable failure) {
        try {
            close();
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            close(volume, disk);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void refuseIfClosed() {
        if (closed) {
            throw new UncheckedIOException(new IOException("the store in " + disk.path() + " is closed"));
        }
    }
}
