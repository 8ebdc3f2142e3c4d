package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

import org.mapdb.IndexTreeLongLongMap;

import io.quarkiverse.raftconfig.cluster.disk.CloseGuardedDisk;
import io.quarkiverse.raftconfig.cluster.disk.DirectoryDisk;
import io.quarkiverse.raftconfig.cluster.disk.Disk;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore.SnapshotContent;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * The data directory of a node that is not running. It is read and checked like at a start, and only
 * {@link #foundNewCluster} changes it. While it is open, no node can start with it.
 */
public final class OfflineStore implements AutoCloseable {
    private final Disk disk;
    private final MapDbRaftStore found;

    private OfflineStore(Disk disk, MapDbRaftStore found) {
        this.disk = disk;
        this.found = found;
    }

    /**
     * Opens a directory without opening any file for writing.
     *
     * @throws io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException if the directory does not contain what was written
     *         to it
     * @throws IllegalStateException if it can't be read, is in use, or contains no data; the message is for an operator
     */
    public static OfflineStore openReadOnly(Path directory) {
        return open(DirectoryDisk.openReadOnly(directory));
    }

    /**
     * Opens a directory in order to change it. Until {@link #foundNewCluster}, only a missing lock file is created.
     *
     * @throws IllegalStateException as {@link #openReadOnly}
     */
    public static OfflineStore openExclusively(Path directory) {
        if (!Files.isDirectory(directory)) {
            // Opening would create a missing directory.
            throw RaftConfigLog.LOG.dataDirectoryUnusable(directory.toString(), "no such directory",
                    new NotDirectoryException(directory.toString()));
        }
        return open(DirectoryDisk.open(directory));
    }

    private static OfflineStore open(Disk disk) {
        try {
            return onDisk(disk);
        } catch (IOException e) {
            throw RaftConfigLog.LOG.dataDirectoryUnusable(disk.path(), e.getClass().getSimpleName() + ": " + e.getMessage(), e);
        }
    }

    static OfflineStore onDisk(Disk disk) throws IOException {
        MapDbRaftStore found = MapDbRaftStore.open(new CloseGuardedDisk(disk, true), Journal.SECTORS, null, () -> {
            throw RaftConfigLog.LOG.noNodesData(disk.path());
        }, () -> {
            throw new AssertionError("no store is made");
        }, Runnable::run);
        return new OfflineStore(disk, found);
    }

    /** What a start would find. Writes to it are lost. */
    public RaftStore found() {
        return found;
    }

    /**
     * Turns the directory into that of {@code first}, the only member of a new cluster {@code clusterId}. The snapshot
     * replaces everything in its log: completely or, after a crash at any point, not at all. The earlier term, vote, log and
     * promises are gone.
     *
     * <pre>
     * write the snapshot, to which nothing refers ─→ one commit: superblock, without the log ─→ delete the older snapshots
     *              the store is as before         │        the store is the new cluster's
     * </pre>
     *
     * @param point later than the whole current log; its membership contains only {@code first}
     * @param content of the snapshot
     * @throws IOException if the disk fails; the directory then contains one or the other, complete
     */
    public void foundNewCluster(ReplicaId first, ClusterId clusterId, SnapshotPoint point, SnapshotContent content)
            throws IOException {
        VolumeRecovery recovery = VolumeRecovery.read(disk, Journal.SECTORS, Runnable::run, empty -> {
            throw new IllegalStateException("there is no store in " + disk.path());
        });
        JournaledVolume volume = recovery.volume();
        try {
            recovery.makeDurable();
            MapDbRecords records = new MapDbRecords(volume, true);
            Superblock before = records.get(MapDbRecords.FIRST, Superblock::read);
            if (point.last().index() <= before.last().index() || point.last().term() <= before.hardState().term()) {
                throw new IllegalArgumentException("a snapshot up to " + point.last() + " in the place of a log up to "
                        + before.last() + ", in term " + before.hardState().term());
            }
            SnapshotFiles snapshots = new SnapshotFiles(disk);
            snapshots.write(point, clusterId, content);
            IndexTreeLongLongMap index = records.map(before.indexRecord());
            for (long i = before.last().index(); i > before.base().index(); i--) {
                records.delete(index.get(i));
                index.remove(i);
            }
            Superblock after = new Superblock(before.indexRecord(), first.node(), first.storage(), clusterId,
                    new HardState(point.last().term(), null), point.last().index(), point.last(), point.last(), point, null,
                    true);
            records.update(MapDbRecords.FIRST, after::write);
            records.commit();
            snapshots.keepOnly(point.last());
            disk.sync();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            volume.close();
        }
    }

    /** Idempotent; another process can use the directory afterwards. */
    @Override
    public void close() {
        found.close();
    }
}
